// The command line retries a write whose response was lost, while its idempotency key is valid.

import { FakeService } from "@quorate/server/fixtures";
import { expect, onTestFinished, test, vi } from "vitest";
import { isCall, run } from "../support/run.ts";

/** Adds to a counter, and loses the responses to the first `losses` attempts after `silenceMs`. */
async function addWithLosses(service: FakeService, losses: number, silenceMs = 0) {
  const realNow = performance.now.bind(performance);
  let skippedMs = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => realNow() + skippedMs);
  onTestFinished(() => clock.mockRestore());
  let attempts = 0;
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    const response = await service.handle(new Request(url, init));
    if (!isCall(init)) return response;
    attempts += 1;
    if (attempts > losses) return response;
    skippedMs += silenceMs;
    throw Object.assign(new TypeError("fetch failed"), { code: "ECONNRESET" });
  };
  const argv = ["counter", "add", "hits", "--timeout-ms", "600000", "-o", "json"];
  const ended = await run(argv, { "127.0.0.1:8101": service }, { fetch });
  return { ...ended, attempts };
}

test("a write whose response was lost is retried, and takes effect once", async () => {
  const { exitCode, stdout } = await addWithLosses(new FakeService(), 1);
  expect(exitCode).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ value: 1, replayed: true });
});

test.each([
  { keyWindowMs: 40_000, silenceMs: 12_000 },
  { keyWindowMs: 400_000, silenceMs: 150_000 },
])("retries end with 4 at half of a window of $keyWindowMs ms", async (given) => {
  const service = new FakeService({ stateLimits: { keyWindowMs: given.keyWindowMs } });
  expect(await addWithLosses(service, Infinity, given.silenceMs)).toMatchObject({
    attempts: 2,
    exitCode: 4,
    stderr: expect.stringContaining("stateLimits.keyWindowMs"),
  });
});

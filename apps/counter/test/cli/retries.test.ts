// How the command line repeats a write whose outcome it does not know.

import { expect, onTestFinished, test, vi } from "vitest";
import { FakeService } from "../http/fake-node.ts";
import { run } from "./run.ts";

/** Adds to a counter. The first responses are lost, each after `silenceMs`. */
async function addWithLosses(service: FakeService, losses: number, silenceMs: number) {
  let nowMs = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const marks: (string | null)[] = [];
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    const request = new Request(url, init);
    const response = await service.handle(request);
    if (request.method !== "POST") return response;
    marks.push(request.headers.get("raft-retry"));
    if (marks.length > losses) return response;
    nowMs += silenceMs;
    throw Object.assign(new TypeError("fetch failed"), { code: "ECONNRESET" });
  };
  const argv = ["counter", "add", "hits", "--timeout-ms", "600000"];
  return { marks, ...(await run(argv, { "127.0.0.1:8101": service }, { fetch })) };
}

test("an attempt after a lost response is marked as a retry, and takes effect once", async () => {
  expect(await addWithLosses(new FakeService(), 1, 10)).toMatchObject({
    marks: [null, "true"],
    exitCode: 0,
    stdout: "1\n",
  });
});

test.each([
  { keyWindowMs: 4000, silenceMs: 1500 },
  { keyWindowMs: 400_000, silenceMs: 150_000 },
])("retries end at half of a window of $keyWindowMs ms", async ({ keyWindowMs, silenceMs }) => {
  const service = new FakeService({ stateLimits: { keyWindowMs } });
  expect(await addWithLosses(service, 99, silenceMs)).toMatchObject({
    marks: [null, "true"],
    exitCode: 4,
    stderr: expect.stringContaining("limits.keyWindowMs"),
  });
});

// The command line repeats a write whose response was lost, while its idempotency key is valid.

import { expect, test } from "vitest";
import { FakeService } from "../http/fake-node.ts";
import { isCall, run } from "./run.ts";

/** Adds to a counter, and loses the responses to the first `losses` attempts. */
async function addWithLosses(service: FakeService, losses: number) {
  let attempts = 0;
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    const response = await service.handle(new Request(url, init));
    if (!isCall(init)) return response;
    attempts += 1;
    if (attempts > losses) return response;
    throw Object.assign(new TypeError("fetch failed"), { code: "ECONNRESET" });
  };
  const argv = ["counter", "add", "hits", "--timeout-ms", "600000", "-o", "json"];
  return run(argv, { "127.0.0.1:8101": service }, { fetch });
}

test("a write whose response was lost is repeated, and takes effect once", async () => {
  const { exitCode, stdout } = await addWithLosses(new FakeService(), 1);
  expect(exitCode).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ value: 1, replayed: true });
});

test("retries end with 4 before the nodes forget the key, long before --timeout-ms", async () => {
  const service = new FakeService({ stateLimits: { keyWindowMs: 1000 } });
  expect(await addWithLosses(service, Infinity)).toMatchObject({
    exitCode: 4,
    stderr: expect.stringContaining("limits.keyWindowMs"),
  });
});

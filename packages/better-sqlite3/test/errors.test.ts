// An error keeps the facts that callers act on when it crosses from the node's thread.
import { QuorateError } from "@quorate/contracts";
import { retryIfLost } from "@quorate/sqlite";
import { expect, test, vi } from "vitest";
import { errorOf } from "../src/errors.ts";
import { failureOf } from "../src/failures.ts";

test.each([
  { retryable: true, runs: 2 },
  { retryable: false, runs: 1 },
])("a lost transaction with retryable $retryable runs $runs times", async ({ retryable, runs }) => {
  const lost = new QuorateError({ code: "QUORATE_TRANSACTION_LOST", message: "lost", retryable });
  const run = vi.fn<() => Promise<never>>(() => Promise.reject(errorOf(failureOf(lost))));

  await expect(retryIfLost(run, { retries: 1 })).rejects.toThrow("lost");

  expect(run).toHaveBeenCalledTimes(runs);
});

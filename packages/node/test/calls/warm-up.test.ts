// The calls with which a follower prepares to lead.
import { expect, test, vi } from "vitest";
import type { TimeLimit } from "../../src/calls/leader/time-limit.ts";
import { warmUp } from "../../src/calls/warm-up.ts";

test("runs calls and retries on a state of its own each time", async () => {
  const onRetry = vi.fn<() => void>();
  const timeLimit: TimeLimit = (run) => {
    onRetry();
    return run();
  };
  expect(await warmUp(timeLimit)).toEqual({ count: 32 });
  expect(await warmUp(timeLimit)).toEqual({ count: 32 });
  expect(onRetry).toHaveBeenCalledTimes(32);
});

// The calls with which a follower prepares to lead.
import { systemClock } from "@quorate/contracts";
import { expect, onTestFinished, test, vi } from "vitest";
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

test("sets only timers that lie ahead, and leaves none behind", async () => {
  const timers = new Set<() => void>();
  const schedule = vi.spyOn(systemClock, "schedule").mockImplementation((_atMs, callback) => {
    timers.add(callback);
    return () => void timers.delete(callback);
  });
  onTestFinished(() => schedule.mockRestore());
  const startMs = systemClock.now();
  await warmUp((run) => run());
  await new Promise<void>((resolve) => systemClock.defer(resolve));
  expect(schedule).toHaveBeenCalled();
  for (const [atMs] of schedule.mock.calls) expect(atMs).toBeGreaterThan(startMs);
  expect(timers.size).toBe(0);
});

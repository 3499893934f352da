// The timeouts of retried attempts, and the error that their caller gets.
import { QuorateError, systemClock } from "@quorate/contracts";
import { TimeSlicer } from "@quorate/contracts/internal";
import { VirtualClock } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { expect, test } from "vitest";
import { LeaderChanges } from "../src/leader-changes.ts";
import { retry } from "../src/retry.ts";

const options = {
  clock: systemClock,
  isOpen: () => true,
  leaderChanges: new LeaderChanges(),
  slicer: new TimeSlicer(systemClock),
};

function failure(outcome: "none" | "unknown", retryable: boolean): QuorateError {
  return new QuorateError({
    code: "QUORATE_TEST",
    message: "no",
    hint: "none",
    outcome,
    retryable,
  });
}

function attempts(...errors: readonly QuorateError[]): () => Promise<string> {
  const left = [...errors];
  return () => {
    const error = left.shift();
    return error === undefined ? Promise.resolve("done") : Promise.reject(error);
  };
}

test("an attempt is retried while its errors are retryable", async () => {
  expect(await retry(options, attempts(failure("none", true), failure("unknown", true)))).toBe(
    "done",
  );
  expect(await rejectionOf(retry(options, attempts(failure("none", false))))).toMatchObject({
    outcome: "none",
  });
});

test("the outcome is unknown if any attempt may have taken effect", async () => {
  const error = await rejectionOf(
    retry(options, attempts(failure("unknown", true), failure("none", false))),
  );
  expect(error).toMatchObject({ outcome: "unknown" });
});

test("an attempt after a stall beyond the deadline has no negative timeout", async () => {
  const readings = [0];
  const clock = { ...systemClock, now: () => readings.pop() ?? 60_000 };
  expect(await retry({ ...options, clock }, async ({ timeoutMs }) => timeoutMs)).toBe(0);
});

/** Returns the timeouts of eight failed attempts. Each fails after `share` of its timeout. */
async function timeoutsOfAttempts(share: number): Promise<readonly number[]> {
  const clock = new VirtualClock();
  const timeouts: number[] = [];
  const attempt = async ({ timeoutMs = 0 }) => {
    timeouts.push(timeoutMs);
    await options.leaderChanges.pause(clock, share * timeoutMs);
    throw failure("none", timeouts.length < 8);
  };
  const ended = rejectionOf(retry({ ...options, clock, timeoutMs: Infinity }, attempt));
  await clock.run(50_000);
  await ended;
  return timeouts;
}

test("rejections do not extend the timeout of an attempt", async () => {
  expect(new Set(await timeoutsOfAttempts(0))).toEqual(new Set([500]));
});

test("timeouts double the timeout of an attempt, up to a limit", async () => {
  expect(await timeoutsOfAttempts(1)).toEqual([500, 1000, 2000, 4000, 8000, 8000, 8000, 8000]);
});

test("an abort ends the pause between two attempts", async () => {
  const clock = new VirtualClock();
  const controller = new AbortController();
  const reject = () => Promise.reject(failure("unknown", true));
  const ended = rejectionOf(retry({ ...options, clock, signal: controller.signal }, reject));
  await clock.run(100);
  controller.abort();
  expect(await ended).toMatchObject({ code: "QUORATE_ABORTED", outcome: "unknown" });
});

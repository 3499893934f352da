// How many retries a leader starts together, and what their callers learn.
import { describe, expect, test } from "vitest";
import { busy } from "@quorate/raft/internal";
import { clearingStart, PoisonGuard } from "../../../src/calls/poison-guard/poison-guard.ts";
import { callOf, RecordedSubmission } from "../../support/leader-parts.ts";

function add(guard: PoisonGuard, { count, atMs }: { count: number; atMs: number }): void {
  for (let added = 0; added < count; added += 1) guard.add(new RecordedSubmission(), atMs);
}

/** Commits the start of batch 1, and returns the number of calls that may then run. */
function confirm(guard: PoisonGuard): number {
  guard.onConfirmed(1);
  let count = 0;
  while (guard.takeStarted() !== undefined) count += 1;
  return count;
}

function startAndConfirm(guard: PoisonGuard, nowMs: number): number {
  guard.startNext(1, nowMs, () => true);
  return confirm(guard);
}

describe("the number of retries that start together", () => {
  test.each([
    [0, 1],
    [49, 1],
    [50, 2],
    [100, 4],
  ])("after %i ms of waiting is %i", (waitedMs, expected) => {
    const guard = new PoisonGuard();
    add(guard, { count: 8, atMs: 1000 });
    expect(startAndConfirm(guard, 1000 + waitedMs)).toBe(expected);
  });

  test("keeps growing if further retries arrive while one waits", () => {
    const guard = new PoisonGuard();
    add(guard, { count: 1, atMs: 1000 });
    add(guard, { count: 8, atMs: 1100 });
    expect(startAndConfirm(guard, 1100)).toBe(4);
  });

  test("keeps growing if further retries arrive while a start is not committed", () => {
    const guard = new PoisonGuard();
    add(guard, { count: 1, atMs: 1000 });
    guard.startNext(1, 1000, () => true);
    add(guard, { count: 8, atMs: 1100 });
    confirm(guard);
    expect(startAndConfirm(guard, 1100)).toBe(4);
  });

  test("is one again after all retries have run", () => {
    const guard = new PoisonGuard();
    add(guard, { count: 1, atMs: 1000 });
    startAndConfirm(guard, 1000);
    add(guard, { count: 8, atMs: 1100 });
    expect(startAndConfirm(guard, 1100)).toBe(1);
  });
});

test("a retry may run only when the batch with its start is committed", () => {
  const guard = new PoisonGuard();
  add(guard, { count: 1, atMs: 0 });
  guard.startNext(2, 0, () => true);
  guard.onConfirmed(1);
  expect(guard).toMatchObject({ isStarting: true, hasStarted: false });
  guard.onConfirmed(2);
  expect(guard).toMatchObject({ isStarting: true, hasStarted: true });
});

test("a retry that completes instead of starting does not delay later retries", () => {
  const guard = new PoisonGuard();
  add(guard, { count: 1, atMs: 0 });
  guard.startNext(1, 0, () => false);
  expect(guard.isStarting).toBe(false);
});

test.each([
  ["pending", 0],
  ["committed", 1],
])("an undo gets all retries in their order if the first start is %s", (_state, confirmed) => {
  const guard = new PoisonGuard();
  const submissions = [1, 2].map((byte) => new RecordedSubmission(callOf(byte)));
  for (const submission of submissions) guard.add(submission, 0);
  guard.startNext(1, 0, () => true);
  guard.onConfirmed(confirmed);
  expect(guard.takeAll()).toEqual(submissions);
  expect(guard).toMatchObject({ isStarting: false, sizeBytes: 0 });
});

test("the error of a retry counts one more cleared start than its request", () => {
  const submission = new RecordedSubmission(callOf(1, { clearedStarts: 2 }));
  clearingStart(submission).onFailure(busy("calls"));
  expect(submission.errors).toMatchObject([
    { code: "QUORATE_BUSY", details: { clearedStarts: 3 } },
  ]);
});

test("the caller of a retry can give up", () => {
  const submission = new RecordedSubmission();
  const retry = clearingStart(submission);
  submission.isCancelled = true;
  expect(retry.isCancelled).toBe(true);
});

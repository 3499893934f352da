// How many retries a leader starts together, and what their callers learn.
import { describe, expect, test } from "vitest";
import { busy } from "@quorate/raft/internal";
import { reportingSurvival, Retries } from "../../../src/calls/leader/retries.ts";
import { callOf, RecordedSubmission } from "../../support/leader-parts.ts";

function add(retries: Retries, { count, atMs }: { count: number; atMs: number }): void {
  for (let added = 0; added < count; added += 1) retries.add(new RecordedSubmission(), atMs);
}

/** Commits the start of batch 1, and returns the number of calls that may then run. */
function confirm(retries: Retries): number {
  retries.onConfirmed(1);
  let count = 0;
  while (retries.takeStarted() !== undefined) count += 1;
  return count;
}

function startAndConfirm(retries: Retries, nowMs: number): number {
  retries.startNext(1, nowMs, () => true);
  return confirm(retries);
}

describe("the number of retries that start together", () => {
  test.each([
    [0, 1],
    [49, 1],
    [50, 2],
    [100, 4],
  ])("after %i ms of waiting is %i", (waitedMs, expected) => {
    const retries = new Retries();
    add(retries, { count: 8, atMs: 1000 });
    expect(startAndConfirm(retries, 1000 + waitedMs)).toBe(expected);
  });

  test("keeps growing if further retries arrive while one waits", () => {
    const retries = new Retries();
    add(retries, { count: 1, atMs: 1000 });
    add(retries, { count: 8, atMs: 1100 });
    expect(startAndConfirm(retries, 1100)).toBe(4);
  });

  test("keeps growing if further retries arrive while a start is not committed", () => {
    const retries = new Retries();
    add(retries, { count: 1, atMs: 1000 });
    retries.startNext(1, 1000, () => true);
    add(retries, { count: 8, atMs: 1100 });
    confirm(retries);
    expect(startAndConfirm(retries, 1100)).toBe(4);
  });

  test("is one again after all retries have run", () => {
    const retries = new Retries();
    add(retries, { count: 1, atMs: 1000 });
    startAndConfirm(retries, 1000);
    add(retries, { count: 8, atMs: 1100 });
    expect(startAndConfirm(retries, 1100)).toBe(1);
  });
});

test("a retry may run only when the batch with its start is committed", () => {
  const retries = new Retries();
  add(retries, { count: 1, atMs: 0 });
  retries.startNext(2, 0, () => true);
  retries.onConfirmed(1);
  expect(retries).toMatchObject({ isStarting: true, hasStarted: false });
  retries.onConfirmed(2);
  expect(retries).toMatchObject({ isStarting: true, hasStarted: true });
});

test("a retry that is answered instead of started does not delay later retries", () => {
  const retries = new Retries();
  add(retries, { count: 1, atMs: 0 });
  retries.startNext(1, 0, () => false);
  expect(retries.isStarting).toBe(false);
});

test.each([
  ["pending", 0],
  ["committed", 1],
])("an undo gets all retries in their order if the first start is %s", (_state, confirmed) => {
  const retries = new Retries();
  const submissions = [1, 2].map((byte) => new RecordedSubmission(callOf(byte)));
  for (const submission of submissions) retries.add(submission, 0);
  retries.startNext(1, 0, () => true);
  retries.onConfirmed(confirmed);
  expect(retries.takeAll()).toEqual(submissions);
  expect(retries).toMatchObject({ isStarting: false, sizeBytes: 0 });
});

test("the error of a retry counts one more survival than its request", () => {
  const submission = new RecordedSubmission(callOf(1, { survivals: 2 }));
  reportingSurvival(submission).onFailure(busy("calls"));
  expect(submission.errors).toMatchObject([{ code: "QUORATE_BUSY", details: { survivals: 3 } }]);
});

test("the caller of a retry can give up", () => {
  const submission = new RecordedSubmission();
  const retry = reportingSurvival(submission);
  submission.isAbandoned = true;
  expect(retry.isAbandoned).toBe(true);
});

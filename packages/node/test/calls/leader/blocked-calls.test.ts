// The calls that wait on a leader for an engine.
import { expect, test } from "vitest";
import { BlockedCalls } from "../../../src/calls/leader/blocked-calls.ts";
import { callOf, RecordedEngine, RecordedSubmission } from "../../support/leader-parts.ts";

const engines = [new RecordedEngine(), new RecordedEngine()];
const requestId = { session: 1, secret: "s", sequence: 1, acknowledgedBelow: 1 };

test("a call counts until it is taken", () => {
  const blocked = new BlockedCalls(engines);
  blocked.add(new RecordedSubmission());
  blocked.add(new RecordedSubmission());
  expect([blocked.size, blocked.sizeBytes]).toEqual([2, 1026]);
  blocked.take();
  expect([blocked.size, blocked.sizeBytes]).toEqual([1, 513]);
});

test("a later attempt takes over the waiting request, and the earlier attempt ends", () => {
  const blocked = new BlockedCalls(engines);
  const earlier = new RecordedSubmission(callOf(1, { requestId }));
  const later = new RecordedSubmission(callOf(1, { requestId, isRetry: true }));
  blocked.add(earlier);
  blocked.add(later);

  later.isCancelled = true;
  const taken = blocked.take();

  expect(taken?.request).toBe(earlier.request);
  expect(taken?.isCancelled).toBe(true);
  expect(earlier.errors.map(({ message }) => message)).toEqual([
    expect.stringMatching(/superseded.* outcome is unknown/),
  ]);
});

test("a removed call frees its room, and never runs", () => {
  const blocked = new BlockedCalls(engines);
  const call = new RecordedSubmission();
  blocked.add(call);
  expect([blocked.remove(call), blocked.remove(call)]).toEqual([true, false]);
  expect([blocked.take(), blocked.sizeBytes]).toEqual([undefined, 0]);
});

test("a sweep frees the room of cancelled calls, at most every 10 ms", () => {
  const blocked = new BlockedCalls(engines);
  const call = new RecordedSubmission();
  blocked.add(call);
  blocked.sweep(0);
  call.isCancelled = true;
  blocked.sweep(9);
  expect([blocked.size, blocked.sizeBytes]).toEqual([0, 513]);
  blocked.sweep(10);
  expect([blocked.take(), blocked.sizeBytes]).toEqual([undefined, 0]);
});

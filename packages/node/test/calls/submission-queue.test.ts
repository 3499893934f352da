// The queue of a leader: its order, and the memory that it reports.
import { expect, test } from "vitest";
import { sizeOf, type Submission, SubmissionQueue } from "../../src/calls/submission.ts";
import { task } from "../support/scripted-caller.ts";

function submissionOf(request: Submission["request"]): Submission {
  return { request, isAbandoned: false, onResult() {}, onFailure() {} };
}

function callOf(sizeBytes: number): Submission {
  return submissionOf({ ...task, body: new Uint8Array(sizeBytes) });
}

/** Returns a queue with bodies of 1 to 5 bytes, which have entered it in all possible ways. */
function filled(): SubmissionQueue {
  const queue = new SubmissionQueue();
  for (const sizeBytes of [0, 3]) queue.add(callOf(sizeBytes));
  queue.take();
  for (const sizeBytes of [4, 5]) queue.add(callOf(sizeBytes));
  queue.putBack([callOf(1), callOf(2)]);
  return queue;
}

const sizesInOrder = [513, 514, 515, 516, 517];

test("a submission takes 512 bytes and its body", () => {
  expect([callOf(10), submissionOf({ type: "openSession" })].map(sizeOf)).toEqual([522, 512]);
});

test("submissions leave in the order of their arrival, after those that were put back", () => {
  const queue = filled();
  expect([queue.size, queue.sizeBytes]).toEqual([5, 5 * 512 + 15]);
  const taken = Array.from({ length: 6 }, () => queue.take());
  expect(taken.map((each) => each && sizeOf(each))).toEqual([...sizesInOrder, undefined]);
  expect([queue.size, queue.sizeBytes]).toEqual([0, 0]);
});

test("taking all submissions keeps their order, and empties the queue", () => {
  const queue = filled();
  expect(queue.takeAll().map(sizeOf)).toEqual(sizesInOrder);
  expect([queue.size, queue.sizeBytes]).toEqual([0, 0]);
});

// Tests which reads count towards the pending read limit, and when they need a new heartbeat round.
import { expect, test } from "vitest";
import { ForwardedReads, ReadQueue } from "../../src/state/read-queues.ts";

/** Returns a queue with one read covered by round 1, and another waiting for the next round. */
function duringRound(): ReadQueue {
  const queue = new ReadQueue();
  queue.add({ readId: 1 });
  queue.startRound(5, 0);
  queue.add({ readId: 2 });
  return queue;
}

test("a leader counts both the reads in the current round and those waiting for the next", () => {
  expect(duringRound().size).toBe(2);
});

test("reads that arrive during a round don't start another until it finishes", () => {
  const queue = duringRound();
  expect(queue.needsRound).toBe(false);
  queue.confirmUpTo(1);
  expect(queue.needsRound).toBe(true);
});

test("a follower counts both the reads in its pending request and those still waiting", () => {
  const reads = new ForwardedReads();
  reads.request = { requestId: 1, readIds: [1, 2], askedAt: 0, sentAt: 0 };
  reads.waiting.push(3);
  expect(reads.size).toBe(3);
});

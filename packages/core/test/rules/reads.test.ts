// Requests for a read index, one input at a time: their numbers, repetitions and time limits.
import { describe, expect, test } from "vitest";
import type { Message } from "../../src/index.ts";
import { type LoneServer } from "../support/lone-server.ts";
import { following, heartbeat, leading, step } from "./situations.ts";

/** With this source of randomness, the first request has the number 1. */
const random = () => 0;
const request = { type: "readIndexRequest", from: "n1", to: "n2", term: 1, requestId: 1 } as const;
const response = {
  type: "readIndexResponse",
  from: "n2",
  term: 1,
  requestId: 1,
  index: 0,
} as const;

/** Forwards a read at `now`, and returns the messages of that turn. */
function read(server: LoneServer, now: number): readonly Message[] {
  server.now = now;
  server.raft.readIndex({ forward: true });
  return server.raft.ready(now).messages;
}

describe("a follower", () => {
  test("numbers its requests in ascending order, and ignores a repeated response", () => {
    const server = following({ random });
    expect(read(server, 0)).toEqual([request]);
    server.tell(response);
    expect(step(server, response)).toEqual({ handled: false, reason: "staleResponse" });
    expect(read(server, 0)).toEqual([{ ...request, requestId: 2 }]);
  });

  test("repeats its request at most once in a heartbeat interval", () => {
    const server = following({ random });
    read(server, 100);
    server.now = 149;
    expect(server.tell({ ...heartbeat, round: 0 })).toEqual([]);
    server.now = 150;
    expect(server.tell({ ...heartbeat, round: 0 })).toEqual([request]);
  });

  test("does not repeat its request after the heartbeat of another leader", () => {
    const server = following({ random });
    read(server, 0);
    server.now = 50;
    expect(server.tell({ ...heartbeat, from: "n3", term: 2, round: 0 })).toEqual([]);
  });

  test.each([
    [50, 600],
    [150, 700],
  ])("with heartbeats every %i ms gives up a read after %i ms", (nextWithinMs, limitMs) => {
    const server = following();
    server.tell({ ...heartbeat, nextWithinMs });
    read(server, 100);
    expect(server.raft.ready(100 + limitMs - 1).rejectedReads).toEqual([]);
    expect(server.raft.ready(100 + limitMs)).toMatchObject({
      rejectedReads: [{ readId: 1, reason: "unanswered" }],
      messages: [],
    });
  });

  test("waits twice as long as a slow response took", () => {
    const server = following({ random });
    read(server, 100);
    server.now = 500;
    server.tell(response);
    read(server, 500);
    expect(server.raft.ready(1_299).rejectedReads).toEqual([]);
    expect(server.raft.ready(1_300).rejectedReads).toEqual([{ readId: 2, reason: "unanswered" }]);
  });
});

test("a request counts as handled at a busy leader, and as stale at a follower", () => {
  const busy = leading({ limits: { maxPendingReads: 1 } });
  busy.raft.readIndex();
  const fromPeer = { ...request, from: "n3" };
  expect(step(busy, fromPeer)).toEqual({ handled: true });
  expect(step(following(), fromPeer)).toEqual({ handled: false, reason: "staleResponse" });
});

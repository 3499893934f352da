// Single-input tests for ReadIndex requests, covering request IDs, timeouts and the effect on the
// commit index.
import { describe, expect, test } from "vitest";
import type { Message } from "../../src/index.ts";
import { bytes, type LoneServer, logOf } from "../support/lone-server.ts";
import {
  acknowledgement,
  append,
  appendsTo,
  elected,
  following,
  heartbeat,
  leading,
  step,
  threeVoters,
  tickAfter,
} from "./situations.ts";

/** Request IDs start at a random value. Always returning 0 makes the first ID 1. */
const random = () => 0;
const request = { type: "readIndexRequest", from: "n1", to: "n2", term: 1, requestId: 1 } as const;
const response = {
  type: "readIndexResponse",
  from: "n2",
  term: 1,
  requestId: 1,
  index: 0,
} as const;

/** Forwards a read to the leader at time `now` and returns the resulting messages. */
function read(server: LoneServer, now: number): readonly Message[] {
  server.now = now;
  server.raft.readIndex({ forward: true });
  return server.raft.ready(now).messages;
}

describe("a follower", () => {
  test("uses increasing request IDs and ignores a duplicate response", () => {
    const server = following({ random });
    expect(read(server, 0)).toEqual([request]);
    server.tell(response);
    expect(step(server, response)).toEqual({ handled: false, reason: "staleResponse" });
    expect(read(server, 0)).toEqual([{ ...request, requestId: 2 }]);
  });

  test("resends its request at most once per heartbeat interval", () => {
    const server = following({ random });
    read(server, 100);
    server.now = 149;
    expect(server.tell({ ...heartbeat, round: 0 })).toEqual([]);
    server.now = 150;
    expect(server.tell({ ...heartbeat, round: 0 })).toEqual([request]);
  });

  test("doesn't resend its request after a heartbeat from a different leader", () => {
    const server = following({ random });
    read(server, 0);
    server.now = 50;
    expect(server.tell({ ...heartbeat, from: "n3", term: 2, round: 0 })).toEqual([]);
  });

  test.each([
    [50, 600],
    [150, 700],
  ])("with a %i ms heartbeat interval times out a read after %i ms", (nextWithinMs, limitMs) => {
    const server = following();
    server.tell({ ...heartbeat, nextWithinMs });
    read(server, 100);
    expect(server.raft.ready(100 + limitMs - 1).rejectedReads).toEqual([]);
    expect(server.raft.ready(100 + limitMs)).toMatchObject({
      rejectedReads: [{ readId: 1, reason: "noResponse" }],
      messages: [],
    });
  });

  test("extends its timeout to twice the latency of a slow response", () => {
    const server = following({ random });
    read(server, 100);
    server.now = 500;
    server.tell(response);
    read(server, 500);
    expect(server.raft.ready(1_299).rejectedReads).toEqual([]);
    expect(server.raft.ready(1_300).rejectedReads).toEqual([{ readId: 2, reason: "noResponse" }]);
  });
});

describe("a read index response", () => {
  test("commits entries up to that index without a separate commit notification", () => {
    const server = following({ random });
    server.tell({ ...append, entries: logOf(1, 1, 1) });
    read(server, 0);
    server.tell({ ...response, index: 2 });
    expect(server.applied).toEqual(logOf(1, 1));
  });

  test("also commits entries that arrive later", () => {
    const server = following({ random });
    server.tell({ ...append, entries: logOf(1) });
    read(server, 0);
    server.tell({ ...response, index: 2 });
    expect(server.applied).toEqual(logOf(1));
    server.tell({ ...append, entries: logOf(1, 1, 1) });
    expect(server.applied).toEqual(logOf(1, 1));
  });

  test("doesn't commit entries from an earlier leader", () => {
    const server = following({ random, log: logOf(1, 1), term: 1 });
    server.tell({ ...heartbeat, term: 2 });
    read(server, 0);
    server.tell({ ...response, term: 2, index: 2 });
    expect(server.raft.status().commitIndex).toBe(0);
  });
});

describe("a leader", () => {
  const fromPeer = { ...request, from: "n3" };
  const round = [{ type: "heartbeatRequest" }, { type: "heartbeatRequest" }];

  test("doesn't serve requests until it has committed an entry in its term", () => {
    expect(elected().tell(fromPeer)).toEqual([]);
  });

  test("only treats a request as confirmation if it's from the voter's recorded store", () => {
    const records = [{ id: "n3", incarnation: "recorded" }];
    const server = elected({ configuration: { ...threeVoters, records }, log: logOf(1), term: 1 });
    server.tell(acknowledgement(server, "n2"));
    expect(server.tell({ ...fromPeer, term: 2 }, "recorded")).toMatchObject([{ index: 2 }]);
    expect(server.tell({ ...fromPeer, term: 2 }, "new")).toMatchObject(round);
  });

  test("doesn't confirm its own read with a follower's request, which could be older", () => {
    const server = leading();
    server.raft.readIndex();
    server.messages();
    step(server, fromPeer);
    expect(server.ready().confirmedReads).toEqual([]);
  });

  test("that's idle wakes up when a request arrives", () => {
    const server = idle();
    server.tell(fromPeer);
    expect(server.raft.nextDeadline()).toBe(server.now);
  });

  test("that's idle starts only one heartbeat round for its own read", () => {
    const server = idle();
    server.raft.readIndex();
    expect([...server.messages(), ...server.wait(49)]).toMatchObject(round);
  });

  test.each([
    ["entries", leading],
    ["probe", withProbeInFlight],
  ])(
    "retries its lost %s once per heartbeat interval, however many reads it serves",
    (_, start) => {
      const server = start();
      readInEveryMs(server, 1);
      server.raft.propose(bytes("x"));
      server.messages();
      expect(appendsTo("n2", readInEveryMs(server, 48))).toEqual([]);
      expect(appendsTo("n2", readInEveryMs(server, 1))).toMatchObject([{ entries: [] }]);
      expect(appendsTo("n2", readInEveryMs(server, 100))).toHaveLength(2);
    },
  );
});

function idle(): LoneServer {
  const server = leading({ timing: { adaptive: true } });
  tickAfter(server, 600);
  server.messages();
  return server;
}

function withProbeInFlight(): LoneServer {
  const server = elected();
  server.tell(acknowledgement(server, "n3"));
  return server;
}

/**
 * Issues one read every millisecond for `ms` milliseconds, with n2 acknowledging each heartbeat
 * immediately. Returns all the messages that the leader sent.
 */
function readInEveryMs(server: LoneServer, ms: number): readonly Message[] {
  const sent: Message[] = [];
  for (let passedMs = 0; passedMs < ms; passedMs += 1) {
    server.raft.readIndex();
    const requests = server.wait(1);
    const round = requests.find((message) => message.type === "heartbeatRequest")?.round ?? 0;
    sent.push(
      ...requests,
      ...server.tell({ type: "heartbeatResponse", from: "n2", term: 1, round }),
    );
  }
  return sent;
}

test("a request is reported as handled by a busy leader, but as stale by a follower", () => {
  const busy = leading({ limits: { maxPendingReads: 1 } });
  busy.raft.readIndex();
  const fromPeer = { ...request, from: "n3" };
  expect(step(busy, fromPeer)).toEqual({ handled: true });
  expect(step(following(), fromPeer)).toEqual({ handled: false, reason: "staleResponse" });
});

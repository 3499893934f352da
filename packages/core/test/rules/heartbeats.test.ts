// Single-input tests for heartbeats: what they contain, and how the leader reacts to the responses.
import { describe, expect, test } from "vitest";
import { bytes, logOf } from "../support/lone-server.ts";
import {
  acknowledgement,
  append,
  elected,
  following,
  heartbeat,
  leading,
  step,
  takeEvents,
  tickAfter,
} from "./situations.ts";

const response = { type: "heartbeatResponse", from: "n2", term: 1, round: 1 } as const;

test("a heartbeat response only includes the write latency if the disk is slow", () => {
  const server = following();
  const plain = { ...response, from: "n1", to: "n2" };
  expect(server.tell(heartbeat)).toStrictEqual([plain]);
  for (const entries of [logOf(1), logOf(1, 1), logOf(1, 1, 1)]) {
    step(server, { ...append, entries });
    const sequence = server.ready().write?.sequence ?? 0;
    server.now += 60;
    server.raft.persisted(sequence, server.now);
  }
  expect(server.tell(heartbeat).at(-1)).toStrictEqual({ ...plain, slowWriteMs: 60 });
});

describe("a leader", () => {
  test("ignores a response to a round it hasn't started", () => {
    const result = step(leading(), { ...response, round: 2 });
    expect(result).toEqual({ handled: false, reason: "malformed" });
  });

  test("that's idle starts a heartbeat round for a read without waiting for a tick", () => {
    const server = leading({ timing: { adaptive: true }, protection: { checkQuorum: false } });
    tickAfter(server, 600);
    server.ready();
    server.raft.readIndex();
    expect(server.messages()).toMatchObject([
      { type: "heartbeatRequest", to: "n2", round: 3 },
      { type: "heartbeatRequest", to: "n3", round: 3 },
    ]);
  });

  test("that's asked to probe its peers repeats each probe until that peer responds", () => {
    const server = leading();
    const probe = { type: "appendRequest", entries: [] };
    server.raft.probePeers(server.now);
    expect(server.messages()).toMatchObject([
      { ...probe, to: "n2" },
      { ...probe, to: "n3" },
    ]);
    const nextRound = (round: number) => {
      tickAfter(server, 50);
      server.ready();
      return server.tell({ ...response, round });
    };
    expect(nextRound(2)).toMatchObject([{ ...probe, to: "n2" }]);
    server.tell(acknowledgement(server, "n2"));
    expect(nextRound(3)).toEqual([]);
  });

  test("ignores a disconnect from a server that isn't a member", () => {
    const { raft, now } = leading();
    const before = raft.status();
    raft.reportDisconnect("n9", now);
    expect(raft.status()).toEqual(before);
  });

  test("that's idle wakes up when a lagging peer responds", () => {
    const server = elected({ timing: { adaptive: true } });
    server.tell(acknowledgement(server, "n2"));
    tickAfter(server, 600);
    server.tell({ ...response, from: "n3", round: 2 });
    expect(server.raft.nextDeadline()).toBe(server.now);
  });

  test("that's idle can sleep longer than its election timeout if it's the only voter", () => {
    const timing = { adaptive: true, electionTimeoutMs: [150, 160] } as const;
    const server = leading({ members: ["n1"], timing });
    for (let beat = 0; beat < 11; beat++) tickAfter(server, 50);
    expect(server.raft.nextDeadline()).toBe(server.now + 250);
  });

  test("extends its timeouts after late responses, but not after duplicates", () => {
    const members = ["n1", "n2", "n3", "n4", "n5"];
    const server = elected({ members, timing: { adaptive: true } });
    server.now += 40;
    for (const from of members.slice(1)) server.tell({ ...response, from });
    tickAfter(server, 10);
    server.tell({ ...response, round: 2 });
    server.now += 40;
    server.tell({ ...response, round: 2 });
    expect(server.raft.status().contactTimeoutMs).toBe(300);
    server.tell({ ...response, from: "n3", round: 2 });
    expect(server.raft.status().contactTimeoutMs).toBe(470);
  });

  test("that loses its quorum reports how long the majority was silent", () => {
    const server = leading();
    server.now += 20;
    server.tell(response);
    tickAfter(server, 310);
    const detail = expect.stringMatching(/majority .*for 310 ms/);
    expect(takeEvents(server, "steppedDown")).toEqual([
      { type: "steppedDown", term: 1, reason: "quorumLost", detail },
    ]);
  });

  test("that steps down with a stalled disk reports how long the stall lasted", () => {
    const server = leading({ protection: { checkQuorum: false } });
    server.raft.propose(bytes("x"));
    server.ready();
    tickAfter(server, 1_000);
    const detail = expect.stringContaining("write for 1000 ms");
    expect(takeEvents(server, "steppedDown")).toEqual([
      { type: "steppedDown", term: 1, reason: "diskStalled", detail },
    ]);
  });
});

test("a follower that's asked to probe its peers sends nothing", () => {
  const server = following();
  server.raft.probePeers(0);
  expect(server.messages()).toEqual([]);
});

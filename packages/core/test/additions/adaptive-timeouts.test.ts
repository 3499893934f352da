// Tests which delays extend the election timeout, and in which roles. The random election timeout
// is fixed at 225 ms.
import { describe, expect, test } from "vitest";
import { PeerSilence } from "../../src/additions/adaptive-timeouts.ts";
import { Raft } from "../../src/index.ts";
import { heartbeat } from "../rules/situations.ts";
import { bareServer } from "../support/bare-server.ts";
import { electByHand, logOf, LoneServer, restoredFrom } from "../support/lone-server.ts";
import { expire, timeoutOf } from "../support/lone-timer.ts";

const timing = { adaptive: true };
const emptyLog = { lastLogIndex: 0, lastLogTerm: 0 };
const preVote = { type: "preVoteRequest", from: "n3", term: 1, campaignTerm: 2 } as const;

/**
 * Returns a follower of n2 that has received heartbeats at the given intervals. Every heartbeat
 * announced `nextWithinMs`.
 */
function follower(gapsMs: readonly number[] = [], nextWithinMs = 50): LoneServer {
  const server = new LoneServer({ timing, log: logOf(1), term: 1 });
  for (const gapMs of [0, ...gapsMs]) {
    server.now += gapMs;
    server.tell({ ...heartbeat, nextWithinMs });
  }
  return server;
}

describe("the extension", () => {
  type Delay = readonly [ms: number, endedAt: number];

  function extensionAt(now: number, delays: readonly Delay[], adaptive = true): number {
    const server = bareServer({ timing: { adaptive } });
    for (const [ms, endedAt] of delays) {
      server.now = endedAt;
      server.adaptive.onDelay(server, ms);
    }
    server.now = now;
    return server.extensionMs;
  }

  const delay = (ms: number, endedAt: number): Delay => [ms, endedAt];
  const twoDelays = [delay(100, 1000), delay(100, 2000)];

  test("makes the minimum timeout eight times the second longest delay", () => {
    const delays = [delay(100, 1000), delay(200, 2000), delay(30, 3000), delay(50, 4000)];
    expect(extensionAt(4000, delays)).toBe(8 * 100 - 150);
  });

  test("is 0 with fixed timing", () => {
    expect(extensionAt(2000, twoDelays, false)).toBe(0);
  });

  test("ends ten seconds after the earlier of two delays", () => {
    expect(extensionAt(10_999, twoDelays)).toBe(650);
    expect(extensionAt(11_000, twoDelays)).toBe(0);
  });

  test("counts two delays as one if they overlap, but not if they only touch", () => {
    expect(extensionAt(1099, [delay(100, 1000), delay(100, 1099)])).toBe(0);
    expect(extensionAt(1100, [delay(100, 1000), delay(100, 1100)])).toBe(650);
  });

  test("uses the longer of two delays that overlap", () => {
    expect(extensionAt(2010, [delay(200, 1000), delay(100, 2000), delay(50, 2010)])).toBe(650);
  });

  test("is not prolonged by a delay that the usual timeout covers", () => {
    const delays = [delay(100, 1000), delay(10, 1005), delay(100, 2000)];
    expect(extensionAt(11_000, delays)).toBe(0);
  });

  test.each([
    [14, 250],
    [15, 0],
  ])("remembers sixteen delays: after %i long and 2 short ones, %i ms remain", (count, ms) => {
    const long = Array.from({ length: count }, (_, position) => delay(100, 100 * position));
    expect(extensionAt(12_000, [...long, delay(50, 5000), delay(50, 6000)])).toBe(ms);
  });

  test("does not apply to a pre-candidate", () => {
    const server = follower([150, 150]);
    expire(server);
    expect(server.raft.status().role).toBe("preCandidate");
    expect(timeoutOf(server)).toBe(225);
  });

  test("does not grow with the time between two leaders", () => {
    const server = follower();
    for (const term of [2, 3]) {
      server.now += 200;
      server.tell({ ...heartbeat, term });
    }
    expect(timeoutOf(server)).toBe(225);
  });

  test("of a leader grows if a majority responds late twice", () => {
    const server = new LoneServer({ timing });
    server.elect();
    for (const round of [1, 2]) {
      server.now += 40;
      server.tell({ type: "heartbeatResponse", from: "n2", term: 1, round });
      server.wait(10);
    }
    expect(server.raft.status().contactTimeoutMs).toBe(300 + 8 * 40 - 150);
  });
});

describe("the time that a leader announces", () => {
  test("is not a delay", () => {
    expect(follower([250, 250], 250).raft.status().contactTimeoutMs).toBe(300 + 200);
  });

  test("ends with the leader's term", () => {
    const server = follower([], 250);
    const log = { lastLogIndex: 1, lastLogTerm: 1 };
    server.tell({ type: "voteRequest", from: "n3", term: 2, ...log, isTransfer: true });
    expect(timeoutOf(server)).toBe(225);
  });

  test("does not extend the timeouts of its successor", () => {
    const { raft } = follower([], 250);
    electByHand(raft, raft.nextDeadline());
    expect(raft.status()).toMatchObject({ role: "leader", contactTimeoutMs: 300 });
  });

  test("remains when a candidate whose log is behind ends the extension", () => {
    const server = follower([400, 400], 250);
    server.now += 350;
    server.tell({ ...preVote, ...emptyLog });
    expect(timeoutOf(server)).toBe(300 + 200 - 350);
  });
});

test("a candidate whose log is behind does not start the timer before the first tick", () => {
  const configuration = { voters: ["n1", "n2", "n3"], learners: [] };
  const options = { id: "n1", configuration, random: () => 0.5 };
  const raft = new Raft(options, restoredFrom(logOf(1), 1));
  raft.ready(0);
  raft.step({ ...preVote, to: "n1", ...emptyLog }, 150);
  expect(raft.ready().messages).toMatchObject([{ reason: "logBehind" }]);
  expect(raft.nextDeadline()).toBe(150);
});

describe("a late election timer", () => {
  test.each([
    [50, "preCandidate"],
    [51, "follower"],
  ])("shows a pause only beyond one heartbeat: %i ms late, the server is a %s", (lateMs, role) => {
    const server = follower();
    expire(server, lateMs);
    expect(server.raft.status().role).toBe(role);
  });

  test("starts an election if there is no leader to wait for", () => {
    const server = new LoneServer({ timing });
    expire(server, 1000);
    expect(server.raft.status().role).toBe("preCandidate");
  });
});

describe("a closed connection to the leader", () => {
  function nextElection(server: LoneServer) {
    expire(server);
    return server.ready().events.find(({ type }) => type === "electionStarted");
  }

  test("is named as the cause of the first election only", () => {
    const server = follower();
    server.raft.reportDisconnect("n2", 0);
    expect(nextElection(server)).toHaveProperty("isDisconnected", true);
    expect(nextElection(server)).not.toHaveProperty("isDisconnected");
  });

  test("is not named as the cause if the leader only fell silent", () => {
    const event = { type: "electionStarted", term: 2, preVote: true, waitedMs: 225 };
    expect(nextElection(follower())).toEqual(event);
  });

  test.each([
    ["n1", 10],
    ["n3", 60],
  ])("leaves %s two heartbeats, and n2 waits %i ms more for its turn", (leaderId, staggerMs) => {
    const server = new LoneServer({ id: "n2", timing });
    server.tell({ ...heartbeat, from: leaderId });
    server.now = 140;
    server.raft.reportDisconnect(leaderId, server.now);
    expect(timeoutOf(server)).toBe(2 * 50 + staggerMs);
  });
});

test.each([true, false])("a response is awaited only if adaptive is on: %s", (adaptive) => {
  const silence = new PeerSilence();
  silence.onHeartbeatSent(bareServer({ timing: { adaptive } }));
  expect(silence.isAwaited).toBe(adaptive);
  silence.onResponse();
  expect(silence.isAwaited).toBe(false);
});

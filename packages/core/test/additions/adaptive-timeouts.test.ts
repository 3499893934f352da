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

describe("the timeout extension", () => {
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

  test("raises the minimum timeout to eight times the second-longest delay", () => {
    const delays = [delay(100, 1000), delay(200, 2000), delay(30, 3000), delay(50, 4000)];
    expect(extensionAt(4000, delays)).toBe(8 * 100 - 150);
  });

  test("is 0 when timing is fixed", () => {
    expect(extensionAt(2000, twoDelays, false)).toBe(0);
  });

  test("expires ten seconds after the earlier of two delays", () => {
    expect(extensionAt(10_999, twoDelays)).toBe(650);
    expect(extensionAt(11_000, twoDelays)).toBe(0);
  });

  test("counts two delays as one if they overlap, but not if they're back to back", () => {
    expect(extensionAt(1099, [delay(100, 1000), delay(100, 1099)])).toBe(0);
    expect(extensionAt(1100, [delay(100, 1000), delay(100, 1100)])).toBe(650);
  });

  test("uses the longer of two overlapping delays", () => {
    expect(extensionAt(2010, [delay(200, 1000), delay(100, 2000), delay(50, 2010)])).toBe(650);
  });

  test("isn't prolonged by a delay that fits within the normal timeout", () => {
    const delays = [delay(100, 1000), delay(10, 1005), delay(100, 2000)];
    expect(extensionAt(11_000, delays)).toBe(0);
  });

  test.each([
    [14, 250],
    [15, 0],
  ])("remembers sixteen delays: after %i long and 2 short ones, it is %i ms", (count, ms) => {
    const long = Array.from({ length: count }, (_, position) => delay(100, 100 * position));
    expect(extensionAt(12_000, [...long, delay(50, 5000), delay(50, 6000)])).toBe(ms);
  });

  test("doesn't apply to a pre-candidate", () => {
    const server = follower([150, 150]);
    expire(server);
    expect(server.raft.status().role).toBe("preCandidate");
    expect(timeoutOf(server)).toBe(225);
  });

  test("doesn't count the gap between two leaders as a delay", () => {
    const server = follower();
    for (const term of [2, 3]) {
      server.now += 200;
      server.tell({ ...heartbeat, term });
    }
    expect(timeoutOf(server)).toBe(225);
  });

  test("grows on a leader if a majority responds late twice", () => {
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

describe("the heartbeat interval that a leader announces", () => {
  test("doesn't count as a delay", () => {
    expect(follower([250, 250], 250).raft.status().contactTimeoutMs).toBe(300 + 200);
  });

  test("stops applying when the leader's term ends", () => {
    const server = follower([], 250);
    const log = { lastLogIndex: 1, lastLogTerm: 1 };
    server.tell({ type: "voteRequest", from: "n3", term: 2, ...log, isTransfer: true });
    expect(timeoutOf(server)).toBe(225);
  });

  test("doesn't extend the next leader's timeouts", () => {
    const { raft } = follower([], 250);
    electByHand(raft, raft.nextDeadline());
    expect(raft.status()).toMatchObject({ role: "leader", contactTimeoutMs: 300 });
  });

  test("still applies after a candidate with an outdated log cancels the extension", () => {
    const server = follower([400, 400], 250);
    server.now += 350;
    server.tell({ ...preVote, ...emptyLog });
    expect(timeoutOf(server)).toBe(300 + 200 - 350);
  });
});

test("a candidate with an outdated log doesn't start a voter's timer before the first tick", () => {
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
  ])("implies a pause if over a heartbeat late: at %i ms, the server is a %s", (lateMs, role) => {
    const server = follower();
    expire(server, lateMs);
    expect(server.raft.status().role).toBe(role);
  });

  test("starts an election if there's no leader to wait for", () => {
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

  test("is reported as the cause of the first election only", () => {
    const server = follower();
    server.raft.reportDisconnect("n2", 0);
    expect(nextElection(server)).toHaveProperty("isDisconnected", true);
    expect(nextElection(server)).not.toHaveProperty("isDisconnected");
  });

  test("isn't reported as the cause if the leader merely stopped sending", () => {
    const event = { type: "electionStarted", term: 2, preVote: true, waitedMs: 225 };
    expect(nextElection(follower())).toEqual(event);
  });

  test.each([
    ["n1", 10],
    ["n3", 60],
  ])("gives %s two heartbeats to return, and n2 staggers by %i ms more", (leaderId, staggerMs) => {
    const server = new LoneServer({ id: "n2", timing });
    server.tell({ ...heartbeat, from: leaderId });
    server.now = 140;
    server.raft.reportDisconnect(leaderId, server.now);
    expect(timeoutOf(server)).toBe(2 * 50 + staggerMs);
  });
});

test.each([true, false])(
  "a leader only waits for a response if timing is adaptive: %s",
  (adaptive) => {
    const silence = new PeerSilence();
    silence.onHeartbeatSent(bareServer({ timing: { adaptive } }));
    expect(silence.isAwaited).toBe(adaptive);
    silence.onResponse();
    expect(silence.isAwaited).toBe(false);
  },
);

// Tests the methods that the driver calls, including calls made at the wrong time or with invalid
// arguments.
import { describe, expect, test } from "vitest";
import { InvariantViolation, type Raft } from "../src/index.ts";
import {
  append,
  elected,
  following,
  heartbeat,
  leading,
  step,
  takeEvents,
  threeVoters,
  tickAfter,
} from "./rules/situations.ts";
import { bytes, entryOf, logOf, LoneServer } from "./support/lone-server.ts";

const adaptive = { timing: { adaptive: true } };
const twoVoters = { voters: ["n1", "n2"], learners: [] };

test.each<[string, string, (raft: Raft) => unknown]>([
  // @ts-expect-error -- A JavaScript caller can pass anything.
  ["Uint8Array, but got string", "encode the command", (raft) => raft.propose("x")],
  ["`now` must be a finite number, but got NaN", "monotonic", (raft) => raft.tick(Number.NaN)],
  ["pause duration: -1", "non-negative", (raft) => raft.expectPause(-1, 0)],
  [
    "doesn't have any voters",
    "at least one",
    (raft) => raft.setInitialVoters({ voters: [], learners: [] }),
  ],
  ["the log is not empty", "proposeConfiguration", (raft) => raft.setInitialVoters(twoVoters)],
])("an invalid call throws an error with a cause and a hint: %s", (message, hint, call) => {
  expect(() => call(leading().raft)).toThrow(
    expect.objectContaining({
      code: "QUORATE_OPTIONS_INVALID",
      message: expect.stringContaining(message),
      hint: expect.stringContaining(hint),
    }),
  );
});

test.each<[string, () => LoneServer, (raft: Raft) => void]>([
  ["reportCommitted on a leader", leading, (raft) => raft.reportCommitted({ index: 9, term: 1 })],
  ["expectPause(0) on a follower", following, (raft) => raft.expectPause(0, 0)],
  ["checkPeers on a follower", following, (raft) => raft.checkPeers(0)],
  ["campaign on a leader", leading, (raft) => raft.campaign()],
  ["campaign on a non-voter", () => following({ members: ["n2"] }), (raft) => raft.campaign()],
])("%s does nothing", (_, start, call) => {
  const { raft } = start();
  const observe = () => [raft.status(), raft.nextDeadline(), raft.ready()];
  const before = observe();
  call(raft);
  expect(observe()).toEqual(before);
});

test.each([
  [1, 1],
  [3, 2],
])("after two entries are handed out, applied(%i) sets lastApplied to %i", (index, lastApplied) => {
  const server = following();
  const { raft } = server;
  step(server, { ...append, entries: logOf(1, 1, 1), leaderCommit: 2 });
  raft.persisted(raft.ready().write?.sequence ?? 0);
  raft.ready();
  raft.applied(index);
  expect(raft.status().lastApplied).toBe(lastApplied);
});

test("entries from a log read that was never requested aren't applied", () => {
  const server = new LoneServer({ log: logOf(1, 1), term: 1 });
  step(server, { ...heartbeat, commitIndex: 1 });
  server.raft.logRead(7, logOf(1, 1));
  server.messages();
  expect(server.applied).toEqual([entryOf(1, 1)]);
});

test("a log read that returned nothing is requested again", () => {
  const server = new LoneServer({ log: logOf(1), term: 1 });
  step(server, { ...heartbeat, commitIndex: 1 });
  server.raft.ready();
  server.raft.logRead(1, []);
  expect(server.raft.ready().logReads).toMatchObject([{ logReadId: 2, firstIndex: 1 }]);
});

test("checkPeers makes an idle leader poll its peers now and resume its normal rate", () => {
  const server = leading(adaptive);
  for (const end = server.now + 600; server.now < end;) {
    tickAfter(server, server.raft.nextDeadline() - server.now);
    for (const message of server.messages()) {
      if (message.type !== "heartbeatRequest" || message.round === 0) continue;
      server.tell({ type: "heartbeatResponse", from: message.to, term: 1, round: message.round });
    }
  }
  server.raft.checkPeers(server.now);
  tickAfter(server, 0);
  expect(server.messages()).toMatchObject([
    { to: "n2", nextWithinMs: 50 },
    { to: "n3", nextWithinMs: 50 },
  ]);
});

describe("an election timer that fires", () => {
  test("on time starts an election", () => {
    const server = following(adaptive);
    tickAfter(server, 225);
    expect(server.raft.status().role).toBe("preCandidate");
  });

  test("after the process was paused is restarted", () => {
    const server = following(adaptive);
    tickAfter(server, 1_000);
    expect(server.raft.status().leaderId).toBe("n2");
    expect(server.raft.nextDeadline()).toBe(1_225);
  });
});

describe("persisted", () => {
  test("restarts the election timeout when the vote is on disk, not on an earlier write", () => {
    const server = new LoneServer();
    const { raft } = server;
    step(server, heartbeat);
    raft.ready();
    const emptyLog = { lastLogIndex: 0, lastLogTerm: 0 };
    step(server, { type: "voteRequest", from: "n3", term: 2, ...emptyLog, isTransfer: true });
    raft.ready();
    raft.persisted(1, 10);
    expect(raft.nextDeadline()).toBe(225);
    raft.persisted(2, 30);
    expect(raft.nextDeadline()).toBe(255);
  });

  test("doesn't mistake a duplicate report for a slow write", () => {
    const server = following();
    step(server, { ...append, entries: logOf(1) });
    server.raft.ready();
    for (const now of [60, 70, 80]) server.raft.persisted(1, now);
    expect(server.raft.status().slowWriteMs).toBeUndefined();
  });
});

describe("before the first election", () => {
  function candidate(): LoneServer {
    const server = new LoneServer({ protection: { preVote: false } });
    server.raft.campaign();
    return server;
  }

  test.each([
    [true, "candidate"],
    [false, "follower"],
  ])("allowBootstrap(%s) leaves a candidate as a %s", (isAllowed, role) => {
    const { raft } = candidate();
    raft.allowBootstrap(isAllowed);
    expect(raft.status().role).toBe(role);
  });

  test("new initial voters take effect and are reported immediately", () => {
    const server = candidate();
    server.raft.setInitialVoters(twoVoters);
    const placed = { index: 0, configuration: twoVoters };
    expect(server.raft.latestConfiguration).toEqual(placed);
    expect(takeEvents(server, "configurationChanged")).toEqual([
      { type: "configurationChanged", ...placed },
    ]);
  });
});

describe("a snapshot that replaces a leader's log", () => {
  function install(checkInvariants: boolean): boolean {
    const { raft } = elected({ log: logOf(1), term: 1, checkInvariants });
    raft.propose(bytes("a"));
    return raft.snapshotInstalled({ index: 1, term: 2, configuration: threeVoters });
  }

  test("is detected when checkInvariants is on", () => {
    expect(() => install(true)).toThrow(
      new InvariantViolation("the leader removed entries from its own log, starting at index 2"),
    );
  });

  test("isn't detected when checkInvariants is off", () => {
    expect(install(false)).toBe(true);
  });
});

test("a follower waits longer for its leader while it expects a pause of its own", () => {
  const { raft } = following();
  raft.expectPause(500, 10);
  raft.expectPause(500, 20);
  expect(raft.nextDeadline()).toBe(225 + 500);
  raft.expectPause(0, 400);
  expect(raft.nextDeadline()).toBe(400 + 150);
});

test("when its own pause ends, a follower doesn't wait out its leader's pause again", () => {
  const server = following();
  const request = { type: "heartbeatRequest", from: "n2", term: 1, commitIndex: 0 } as const;
  server.tell({ ...request, round: 2, nextWithinMs: 5000 });
  const deadline = server.raft.nextDeadline();
  server.raft.expectPause(5000, 10);
  server.raft.expectPause(0, 4000);
  expect(server.raft.nextDeadline()).toBe(deadline);
});

test("a leader's expected pause doesn't delay its next campaign", () => {
  const server = leading();
  server.raft.expectPause(500, 0);
  server.tell({ type: "heartbeatRequest", from: "n2", term: 2, commitIndex: 0, round: 1 });
  expect(server.raft.term).toBe(2);
  expect(server.raft.status()).toMatchObject({ leaderId: "n2", contactTimeoutMs: 300 });
});

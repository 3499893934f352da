// Single-input tests for the election rules, covering timers, rejection reasons and events.
import { describe, expect, test } from "vitest";
import { logOf, LoneServer } from "../support/lone-server.ts";
import {
  append,
  following,
  heartbeat,
  leading,
  step,
  takeEvents,
  tickAfter,
} from "./situations.ts";

const emptyLog = { lastLogIndex: 0, lastLogTerm: 0 };
const voteRequest = {
  type: "voteRequest",
  from: "n3",
  term: 2,
  ...emptyLog,
  isTransfer: false,
} as const;
const preVoteRequest = {
  type: "preVoteRequest",
  from: "n3",
  term: 1,
  campaignTerm: 2,
  ...emptyLog,
} as const;
const timeoutNow = { type: "timeoutNow", from: "n3", term: 1 } as const;

describe("after an election timeout", () => {
  test("a non-voter waits for another timeout", () => {
    const server = new LoneServer({ members: ["n2", "n3"] });
    tickAfter(server, 225);
    expect(server.raft.nextDeadline()).toBe(450);
  });

  test("a server that's still persisting its vote waits for another timeout", () => {
    const server = new LoneServer();
    step(server, voteRequest);
    server.ready();
    tickAfter(server, 225);
    expect(server.raft.status().role).toBe("follower");
    expect(server.raft.nextDeadline()).toBe(450);
  });

  test.each([true, false])("the event reports the wait when preVote is %s", (preVote) => {
    const server = new LoneServer({ protection: { preVote } });
    server.now = 100;
    server.tell(heartbeat);
    tickAfter(server, 225);
    expect(takeEvents(server, "electionStarted")).toEqual([
      { type: "electionStarted", term: 2, preVote, waitedMs: 225 },
    ]);
  });

  test("the event reports whether the connection to the leader was closed", () => {
    const server = following({ timing: { adaptive: true } });
    server.raft.reportDisconnect("n2", 0);
    tickAfter(server, 160);
    expect(takeEvents(server, "electionStarted")).toEqual([
      { type: "electionStarted", term: 2, preVote: true, waitedMs: 160, isDisconnected: true },
    ]);
  });
});

test.each([
  [149, "follower"],
  [150, "preCandidate"],
])("calling campaign() %i ms after a heartbeat leaves the server a %s", (now, role) => {
  const { raft } = following();
  raft.campaign(now);
  expect(raft.status().role).toBe(role);
});

describe("a voter", () => {
  test("with a live leader only reports a request as ignored if it's for a later term", () => {
    const server = following();
    expect(step(server, voteRequest)).toEqual({ handled: false, reason: "hearsLeader" });
    expect(step(server, { ...voteRequest, term: 1 })).toEqual({ handled: true });
  });

  test("ignores a request from an older term, including its backoff", () => {
    const server = new LoneServer({ term: 3 });
    const result = step(server, { ...voteRequest, backoffMs: 500 });
    expect(result).toEqual({ handled: false, reason: "olderTerm" });
    expect(server.raft.status().electionBackoffMs).toBe(0);
  });

  test("repeats its vote without writing to disk again", () => {
    const server = new LoneServer({ term: 2, votedFor: "n3" });
    step(server, voteRequest);
    expect(server.ready()).toMatchObject({ write: undefined, messages: [{ granted: true }] });
  });

  test("in the first election won't vote again for a candidate with a new store", () => {
    const server = new LoneServer({ incarnation: "own" });
    server.tell(voteRequest, "first");
    expect(server.tell(voteRequest, "second")).toMatchObject([
      { granted: false, reason: "alreadyVoted" },
    ]);
  });

  test.each([
    { campaignTerm: 1, votedFor: "n3", reason: "olderTerm" },
    { campaignTerm: 2, votedFor: "n2", reason: "alreadyVoted" },
    { campaignTerm: 2, votedFor: "n3", reason: undefined },
    { campaignTerm: 3, votedFor: "n2", reason: undefined },
  ])(
    "in term 2 answers n3's pre-vote as it would a real vote: %j",
    ({ campaignTerm, votedFor, reason }) => {
      const server = new LoneServer({ term: 2, votedFor });
      const [response] = server.tell({ ...preVoteRequest, term: campaignTerm - 1, campaignTerm });
      const header = { type: "preVoteResponse", from: "n1", to: "n3", term: 2 };
      expect(response).toEqual({ ...header, campaignTerm, granted: reason === undefined, reason });
    },
  );

  test.each([
    ["drops", "a vote for a shorter log", voteRequest, 600],
    ["drops", "a pre-vote for a shorter log", preVoteRequest, 600],
    ["keeps", "a vote in an older term", { ...voteRequest, term: 0 }, 1_175],
    [
      "keeps",
      "a pre-vote for an equal log",
      { ...preVoteRequest, lastLogIndex: 1, lastLogTerm: 1 },
      1_175,
    ],
  ])("%s its extended timeout when asked for %s", (_, __, request, deadline) => {
    const server = following({ timing: { adaptive: true }, log: logOf(1), term: 1 });
    for (const lateAt of [150, 300]) {
      server.now = lateAt;
      server.tell(heartbeat);
    }
    server.now = 460;
    server.tell(request);
    expect(server.raft.nextDeadline()).toBe(deadline);
  });
});

test.each([
  { pauseMs: 0, silentMs: 149, granted: false },
  { pauseMs: 0, silentMs: 150, granted: true },
  { pauseMs: 100, silentMs: 249, granted: false },
  { pauseMs: 100, silentMs: 250, granted: true },
])(
  "a leader in contact with a majority rejects pre-votes: %j",
  ({ pauseMs, silentMs, granted }) => {
    const server = leading();
    server.raft.expectPause(pauseMs, server.now);
    server.now += silentMs;
    expect(server.tell({ ...preVoteRequest, lastLogIndex: 1, lastLogTerm: 1 })).toMatchObject([
      { granted },
    ]);
  },
);

describe("the voteRejected event", () => {
  const rejected = { type: "voteRejected", to: "n3", term: 2, preVote: true };

  test("on a follower names the leader and says when it was last heard from", () => {
    const server = new LoneServer();
    server.now = 100;
    server.tell(heartbeat);
    server.now = 130;
    step(server, preVoteRequest);
    expect(takeEvents(server, "voteRejected")).toEqual([
      { ...rejected, reason: "hearsLeader", leaderId: "n2", heardMsAgo: 30 },
    ]);
  });

  test("on a leader doesn't say when the previous leader was last heard from", () => {
    const server = following();
    server.elect();
    step(server, preVoteRequest);
    expect(takeEvents(server, "voteRejected")).toEqual([
      { ...rejected, reason: "hearsLeader", leaderId: "n1" },
    ]);
  });

  test("doesn't name a leader if the vote was rejected for another reason", () => {
    const server = following({ log: logOf(1), term: 1 });
    server.now = 150;
    step(server, preVoteRequest);
    expect(takeEvents(server, "voteRejected")).toEqual([{ ...rejected, reason: "logBehind" }]);
  });
});

describe("a candidate", () => {
  test("doesn't count its own vote when only an earlier write is durable", () => {
    const server = following();
    step(server, { ...append, entries: logOf(1) });
    const earlier = server.ready().write?.sequence ?? 0;
    step(server, timeoutNow);
    server.ready();
    server.raft.persisted(earlier);
    expect(server.raft.explain()).toContain("Granted: none.");
    server.completeWrites();
    expect(server.raft.explain()).toContain("Granted: n1.");
  });

  test("backs off if its vote was slow to persist, and only measures that write once", () => {
    const server = new LoneServer();
    step(server, timeoutNow);
    const sequence = server.ready().write?.sequence ?? 0;
    server.raft.persisted(sequence, 200);
    expect(server.raft.status().electionBackoffMs).toBe(150);
    server.raft.persisted(sequence + 1, 280);
    expect(server.raft.status().electionBackoffMs).toBe(150);
  });

  test("that's backing off only yields to a rival in the same term", () => {
    const server = new LoneServer({ id: "n2" });
    server.tell({ ...timeoutNow, backoffMs: 100 });
    const deadline = server.raft.nextDeadline();
    server.tell({ ...voteRequest, from: "n1", term: 1 });
    expect(server.raft.nextDeadline()).toBe(deadline);
    server.tell({ ...voteRequest, from: "n1", term: 2 });
    expect(server.raft.nextDeadline()).toBe(deadline + 300);
  });

  test("only reports a rejection from an older term if the voter has a live leader", () => {
    const server = new LoneServer();
    server.tell(timeoutNow);
    const rejection = { from: "n2", term: 1, granted: false, reason: "hearsLeader" } as const;
    const result = step(server, { type: "voteResponse", ...rejection });
    step(server, { type: "voteResponse", ...rejection, reason: "logBehind" });
    expect(result).toEqual({ handled: false, reason: "staleResponse" });
    expect(takeEvents(server, "voteReceived")).toEqual([
      { type: "voteReceived", ...rejection, preVote: false },
    ]);
  });

  test("in the first election ignores a vote if the store changed since the pre-vote", () => {
    const server = new LoneServer({ members: ["n1", "n2"], incarnation: "own" });
    const grant = { from: "n2", granted: true };
    tickAfter(server, 225);
    server.tell({ type: "preVoteResponse", ...grant, term: 0, campaignTerm: 1 }, "first");
    const result = step(server, { type: "voteResponse", ...grant, term: 1, incarnation: "second" });
    expect(result).toEqual({ handled: false, reason: "incarnationMismatch" });
  });

  test("that wins lists only the servers that voted for it", () => {
    const server = new LoneServer();
    server.tell(timeoutNow);
    server.tell({ type: "voteResponse", from: "n2", term: 2, granted: false });
    step(server, { type: "voteResponse", from: "n3", term: 2, granted: true });
    expect(takeEvents(server, "electionWon")).toEqual([
      { type: "electionWon", term: 2, votes: ["n1", "n3"] },
    ]);
  });
});

test("a pre-vote for an earlier campaign doesn't count", () => {
  const server = new LoneServer({ term: 2 });
  tickAfter(server, 225);
  const result = step(server, {
    type: "preVoteResponse",
    from: "n2",
    term: 1,
    campaignTerm: 2,
    granted: true,
  });
  expect(result).toEqual({ handled: false, reason: "staleResponse" });
  expect(server.raft.status().role).toBe("preCandidate");
});

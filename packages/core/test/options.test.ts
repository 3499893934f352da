// Tests the core's options, including their defaults, bounds and invalid combinations.
import { expect, test } from "vitest";
import { Raft, type RaftOptions, RaftOptionsError } from "../src/index.ts";
import { defaultLimits } from "../src/internal.ts";
import { LoneServer } from "./support/lone-server.ts";

const configuration = { voters: ["n1", "n2", "n3"], learners: [] };

function raftWith(options: Partial<RaftOptions>): Raft {
  return new Raft({ id: "n1", configuration, random: () => 0.5, ...options });
}

test("omitted options get their defaults, which can be read back", () => {
  expect(raftWith({}).options).toMatchObject({
    timing: { electionTimeoutMs: [150, 300], heartbeatMs: 50, diskStallMs: 1_000 },
    protection: { preVote: true, leaderLease: true, checkQuorum: true },
    reads: { maxClockDrift: 0.1 },
    limits: defaultLimits,
    checkInvariants: false,
  });
});

/** Bypasses type checking, to simulate a plain JavaScript caller. */
const untyped = (value: unknown): never => value as never;

test("a command that isn't bytes or a time that isn't a number is rejected with no effect", () => {
  const raft = raftWith({});
  raft.tick(0);
  const before = raft.status();
  expect(() => raft.propose(untyped("hello"))).toThrow(/command .* got string/);
  expect(() => raft.tick(Number.NaN)).toThrow(/`now` .* got NaN/);
  expect(() => raft.status(untyped("5"))).toThrow(/`now` .* got 5/);
  expect(raft.status()).toEqual(before);
});

test.each<[string, Partial<RaftOptions>, RegExp]>([
  [
    "a single number as the election timeout",
    { timing: { electionTimeoutMs: untyped(5) } },
    /`electionTimeoutMs` option: 5/,
  ],
  [
    "an array as the configuration",
    { configuration: untyped(["n1"]) },
    /`voters` and `learners` arrays/,
  ],
  ["a disk stall timeout of zero", { timing: { diskStallMs: 0 } }, /`diskStallMs` option: 0/],
  [
    "an infinite heartbeat interval",
    { timing: { heartbeatMs: Number.POSITIVE_INFINITY } },
    /`heartbeatMs` option: Infinity/,
  ],
  [
    "an election timeout of zero",
    { timing: { electionTimeoutMs: [0, 10] } },
    /`electionTimeoutMs` option: \[0, 10\]/,
  ],
  [
    "a reversed election timeout range",
    { timing: { electionTimeoutMs: [300, 150] } },
    /`electionTimeoutMs` option: \[300, 150\]/,
  ],
  [
    "an infinite election timeout",
    { timing: { electionTimeoutMs: [150, Number.POSITIVE_INFINITY] } },
    /Infinity\]/,
  ],
  ["a negative clock drift", { reads: { maxClockDrift: -0.1 } }, /`maxClockDrift` option: -0.1/],
  ["a flag that is a string", { protection: { preVote: untyped("no") } }, /`preVote` option: no/],
  [
    "an unknown readmission mode",
    { membership: { readmission: untyped("auto") } },
    /`readmission` option: auto/,
  ],
  ["a limit of zero", { limits: { maxAppendBytes: 0 } }, /`maxAppendBytes` option: 0/],
  [
    "a fractional message limit",
    { limits: { maxInflightMessages: 0.5 } },
    /`maxInflightMessages` option: 0.5/,
  ],
  ["a cluster without voters", { configuration: { voters: [], learners: ["n1"] } }, /any voters/],
  [
    "a server that is listed twice",
    { configuration: { voters: ["n1", "n1"], learners: [] } },
    /"n1" appears more than once/,
  ],
  [
    "a voter that is also a learner",
    { configuration: { voters: ["n1"], learners: ["n1"] } },
    /"n1" appears more than once/,
  ],
  [
    "an empty server ID",
    { configuration: { voters: ["n1", ""], learners: [] } },
    /empty server ID/,
  ],
  [
    "a joint initial configuration",
    { configuration: { ...configuration, outgoing: ["n4"] } },
    /joint configuration/,
  ],
])("%s is rejected with the offending value and a hint", (_, options, message) => {
  expect(() => raftWith(options)).toThrow(message);
  expect(() => raftWith(options)).toThrow(
    expect.objectContaining({ hint: expect.stringMatching(/./) }),
  );
  expect(() => raftWith(options)).toThrow(RaftOptionsError);
});

test("an election timeout without any randomness is rejected, and the hint says why", () => {
  expect(() => raftWith({ timing: { electionTimeoutMs: [150, 150] } })).toThrow(
    expect.objectContaining({ hint: expect.stringMatching(/equal bounds .* split vote/) }),
  );
});

test("status() and explain() can be called with a time later than the last input", () => {
  const server = new LoneServer();
  server.tell({ type: "heartbeatRequest", from: "n2", term: 1, commitIndex: 0, round: 1 });
  expect(server.raft.status(40)).toMatchObject({
    leaderId: "n2",
    leaderHeardMsAgo: 40,
    stateAgeMs: 40,
  });
  expect(server.raft.explain(100)).toMatch(/"n1" is following .*"n2" in term 1 .* 100 ms ago/);
});

test("a non-voter explains what it's waiting for", () => {
  const raft = raftWith({ id: "n9", configuration: { voters: ["n1", "n2"], learners: ["n9"] } });
  expect(raft.explain()).toMatch(/"n9" can't start an election .* term 0 or later/);
});

test("a candidate that has lost explains that it can't win", () => {
  const server = new LoneServer({ protection: { preVote: false } });
  server.wait(225);
  for (const from of ["n2", "n3"]) {
    server.tell({ type: "voteResponse", from, term: 1, granted: false });
  }
  expect(server.raft.explain()).toBe(
    'Node "n1" is requesting votes for term 1 and needs 2 of 3 votes.\n' +
      "Granted: n1. Rejected: n2, n3. No response: none. It can no longer win.",
  );
});

test.each([
  undefined,
  { id: 5 },
  { incarnation: "half a pair: \ud800" },
  { incarnation: "x".repeat(257) },
  { random: 0.5 },
  { configuration: undefined },
  { configuration: { voters: ["n1"], learners: [], records: [{ id: "n1", address: 7100 }] } },
])("a server won't start with invalid options %#", (wrong) => {
  const options = wrong && { ...raftWith({}).options, ...wrong };
  expect(() => new Raft(options as never)).toThrow(
    expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID" }),
  );
});

// Tests the server's invariant checks. Each test deliberately violates one invariant and expects an
// error that includes the values involved.
import { describe, expect, test } from "vitest";
import { encodeConfiguration, InvariantViolation, Raft } from "../src/index.ts";
import { checkState, checkStep, observe } from "../src/rules/invariants.ts";
import { becomeLeader } from "../src/rules/election.ts";
import { RaftLog } from "../src/state/log.ts";
import { completeOptions } from "../src/data/options.ts";
import { Server } from "../src/state/server.ts";
import { entryOf, logOf, restoredFrom } from "./support/lone-server.ts";

const configuration = { voters: ["n1", "n2", "n3"], learners: [] };

/** Returns a server in term 2 with three entries, two of which are committed and applied. */
function server(): Server {
  const made = new Server(
    completeOptions({ id: "n1", configuration, random: () => 0.5 }),
    restoredFrom(logOf(1, 1, 2), 2),
  );
  made.commitIndex = 2;
  made.applyingIndex = 2;
  made.lastApplied = 2;
  return made;
}

function leader(): Server {
  const leading = server();
  leading.voteFor("n1");
  becomeLeader(leading);
  return leading;
}

test("a healthy server violates no invariant", () => {
  expect(() => checkState(server())).not.toThrow();
  expect(() => checkState(leader())).not.toThrow();
});

/**
 * Each row has a description of the violation, a function that causes it and the expected error
 * message.
 */
const brokenStates: readonly [string, (broken: Server) => void, RegExp][] = [
  [
    "has applied more than it was given",
    (broken) => (broken.lastApplied = 3),
    /applied up to 3, handed over up to 2/,
  ],
  [
    "gave away more than is committed",
    (broken) => (broken.applyingIndex = 3),
    /handed over up to 3, committed up to 2/,
  ],
  [
    "has committed what it does not have",
    (broken) => (broken.commitIndex = 4),
    /committed up to 4, log ends at 3/,
  ],
  [
    "has entries of a later term than its own",
    (broken) => (broken.term = 1),
    /log ends in term 2, term is 1/,
  ],
  [
    "has compacted what it has not applied",
    (broken) => broken.log.rebase({ index: 3, term: 2 }),
    /compacted up to 3/,
  ],
  [
    "has more on disk than in its log",
    (broken) => broken.log.truncateFrom(3),
    /durable up to 3, log ends at 2/,
  ],
  [
    "campaigns with its vote elsewhere",
    (broken) => {
      broken.votedFor = "n2";
      broken.role = {
        name: "candidate",
        votes: new Map(),
        voteSequence: 0,
      };
    },
    /candidate n1 has voted for n2/,
  ],
];

describe("the check of a state throws if the server", () => {
  test.each(brokenStates)("%s", (_, breakIt, details) => {
    const broken = server();
    breakIt(broken);
    expect(() => checkState(broken)).toThrow(details);
    expect(() => checkState(broken)).toThrow(InvariantViolation);
  });

  test("uses another configuration than the last one in its log", () => {
    const entry = {
      index: 4,
      term: 2,
      kind: "configuration",
      data: encodeConfiguration(configuration),
    } as const;
    const [older, truncated] = [server(), server()];
    older.log.append([entry]);
    truncated.configurations.append(entry);
    expect(() => checkState(older)).toThrow(/index 0 is in use, the last one in the log is 4/);
    expect(() => checkState(truncated)).toThrow(
      /index 4 is in use, the last one in the log is older/,
    );
  });

  test("uses a configuration whose entry is a command", () => {
    const broken = server();
    broken.log.append([entryOf(4, 2)]);
    broken.configurations.rebase({ index: 4, configuration }, { keepsTail: false });
    expect(() => checkState(broken)).toThrow(/index 4 is in use, the last one in the log is older/);
  });

  test("leads and has not committed what a majority has stored", () => {
    const broken = leader();
    if (broken.role.name === "leader") {
      for (const progress of broken.role.peers.values()) progress.onAccepted(4);
    }
    expect(() => checkState(broken)).toThrow(/a majority has stored entry 4, committed up to 2/);
  });

  test("leads with its vote elsewhere", () => {
    const broken = leader();
    broken.votedFor = "n2";
    expect(() => checkState(broken)).toThrow(/leader n1 has voted for n2/);
  });

  test.each<[string, { matchIndex: number; nextIndex: number }, RegExp]>([
    [
      "sends again what it knows to be there",
      { matchIndex: 2, nextIndex: 2 },
      /n2: matchIndex 2, nextIndex 2/,
    ],
    [
      "believes that a peer has more than itself",
      { matchIndex: 9, nextIndex: 10 },
      /n2: matchIndex 9, log ends at 4/,
    ],
  ])("%s", (_, progress, details) => {
    const broken = leader();
    if (broken.role.name === "leader") Object.assign(broken.role.peers.get("n2") ?? {}, progress);
    expect(() => checkState(broken)).toThrow(details);
  });
});

describe("the check of a transition throws if the server", () => {
  const before = observe(server());

  test.each<[string, Partial<ReturnType<typeof observe>>, RegExp]>([
    ["goes back to an earlier term", { term: 1 }, /term fell from 2 to 1/],
    ["takes back a commitment", { commitIndex: 1 }, /commit index fell from 2 to 1/],
    ["takes back an application", { lastApplied: 1 }, /applied index fell to 1/],
  ])("%s", (_, change, details) => {
    expect(() => checkStep(before, { ...before, ...change }, server().log)).toThrow(details);
  });

  test("votes for another candidate in the same term", () => {
    const voted = { ...before, votedFor: "n2" };
    expect(() => checkStep(voted, { ...voted, votedFor: "n3" }, server().log)).toThrow(
      /vote of term 2 moved to n3/,
    );
  });

  test("follows a second leader of the same term", () => {
    const led = { ...before, leaderId: "n2" };
    expect(() => checkStep(led, { ...led, leaderId: "n3" }, server().log)).toThrow(
      /n2 and n3 lead term 2/,
    );
  });

  test("changes a committed entry", () => {
    const { log } = server();
    log.truncateFrom(2);
    log.append([entryOf(2, 2)]);
    expect(() => checkStep(before, before, log)).toThrow(/committed entry 2 changed its term to 2/);
  });

  test("replaces the last committed entry with a snapshot of another term", () => {
    const { log } = server();
    log.rebase({ index: 2, term: 2 });
    expect(() => checkStep(before, before, log)).toThrow(/committed entry 2 changed its term to 2/);
  });

  test("removes entries from a leader's log", () => {
    const leading = { ...before, role: "leader" } as const;
    expect(() => checkStep(leading, { ...leading, lastIndex: 2 }, server().log)).toThrow(
      /leader removed entries from 3/,
    );
  });
});

test.each([
  ["follower", "leader", 2],
  ["leader", "follower", 2],
  ["leader", "leader", 3],
] as const)("a %s of term 2 may have a shorter log as a %s of term %i", (from, role, term) => {
  const before = { ...observe(server()), role: from };
  const after = { ...before, role, term, lastIndex: 2 };
  expect(() => checkStep(before, after, server().log)).not.toThrow();
});

describe("the log throws instead of", () => {
  test("having a gap", () => {
    expect(() => new RaftLog(restoredFrom(logOf(1), 1).log).append([entryOf(3, 1)])).toThrow(
      /append of index 3 after 1/,
    );
  });

  test("going back to an earlier term", () => {
    expect(() => new RaftLog(restoredFrom(logOf(2), 2).log).append([entryOf(2, 1)])).toThrow(
      /append of term 1 after term 2/,
    );
  });

  test("losing what was compacted", () => {
    const log = new RaftLog(restoredFrom(logOf(1, 1), 1).log);
    log.rebase({ index: 1, term: 1 });
    expect(() => log.truncateFrom(1)).toThrow(/truncation from 1, but the log begins at 2/);
  });
});

test("a server does not start from a log with an invalid configuration", () => {
  const broken = {
    index: 1,
    term: 1,
    kind: "configuration",
    data: encodeConfiguration({ voters: [], learners: [] }),
  } as const;
  const start = () =>
    new Raft({ id: "n1", configuration, random: () => 0.5 }, restoredFrom([broken], 1));
  expect(start).toThrow(/entry 1 of kind configuration does not contain one/);
});

test("with the checks on, an input that violates an invariant throws", () => {
  const restored = restoredFrom(logOf(1), 1);
  const options = { id: "n1", configuration, random: () => 0.5, checkInvariants: true };
  const raft = new Raft(options, restored);
  // The constructor would reject this log, so we have to corrupt it afterwards.
  Object.assign(restored.log.termRuns[0] ?? {}, { term: 2 });
  expect(() => raft.tick(1)).toThrow(/log ends in term 2, term is 1/);
});

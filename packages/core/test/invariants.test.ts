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

test("a healthy server doesn't violate any invariants", () => {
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
    /applied index is 3, .* given entries up to index 2/,
  ],
  [
    "has handed out uncommitted entries",
    (broken) => (broken.applyingIndex = 3),
    /apply up to index 3, .* commit index is only 2/,
  ],
  [
    "has committed entries that it doesn't have",
    (broken) => (broken.commitIndex = 4),
    /commit index is 4, .* ends at index 3/,
  ],
  [
    "has entries from a later term than its own",
    (broken) => (broken.term = 1),
    /entry has term 2, .* current term 1/,
  ],
  [
    "has compacted entries that it hasn't applied",
    (broken) => broken.log.rebase({ index: 3, term: 2 }),
    /compacted up to index 3, .* applied up to index 2/,
  ],
  [
    "has more on disk than in its log",
    (broken) => broken.log.truncateFrom(3),
    /durable index is 3, .* ends at index 2/,
  ],
  [
    "is a candidate but voted for another server",
    (broken) => {
      broken.votedFor = "n2";
      broken.role = {
        name: "candidate",
        votes: new Map(),
        voteSequence: 0,
      };
    },
    /candidate "n1" voted for "n2"/,
  ],
];

describe("checkState throws if the server", () => {
  test.each(brokenStates)("%s", (_, breakIt, details) => {
    const broken = server();
    breakIt(broken);
    expect(() => checkState(broken)).toThrow(details);
    expect(() => checkState(broken)).toThrow(InvariantViolation);
  });

  test("isn't using the latest configuration in its log", () => {
    const entry = {
      index: 4,
      term: 2,
      kind: "configuration",
      data: encodeConfiguration(configuration),
    } as const;
    const [older, truncated] = [server(), server()];
    older.log.append([entry]);
    truncated.configurations.append(entry);
    expect(() => checkState(older)).toThrow(/configuration is from index 0, .* at 4/);
    expect(() => checkState(truncated)).toThrow(
      /configuration is from index 4, .* no longer cached/,
    );
  });

  test("is using a configuration whose log entry is actually a command", () => {
    const broken = server();
    broken.log.append([entryOf(4, 2)]);
    broken.configurations.rebase({ index: 4, configuration }, { keepsTail: false });
    expect(() => checkState(broken)).toThrow(/configuration is from index 4, .* no longer cached/);
  });

  test("is leader and hasn't committed an entry that a majority has persisted", () => {
    const broken = leader();
    if (broken.role.name === "leader") {
      for (const progress of broken.role.peers.values()) progress.onAccepted(4);
    }
    expect(() => checkState(broken)).toThrow(/entry 4 .* majority, .* only 2/);
  });

  test("is leader but voted for another server", () => {
    const broken = leader();
    broken.votedFor = "n2";
    expect(() => checkState(broken)).toThrow(/leader "n1" voted for "n2"/);
  });

  test.each<[string, { matchIndex: number; nextIndex: number }, RegExp]>([
    [
      "would resend entries that a peer has acknowledged",
      { matchIndex: 2, nextIndex: 2 },
      /"n2" has matchIndex 2, .* nextIndex 2/,
    ],
    [
      "believes that a peer has more entries than it does",
      { matchIndex: 9, nextIndex: 10 },
      /"n2" has matchIndex 9, .* ends at index 4/,
    ],
  ])("%s", (_, progress, details) => {
    const broken = leader();
    if (broken.role.name === "leader") Object.assign(broken.role.peers.get("n2") ?? {}, progress);
    expect(() => checkState(broken)).toThrow(details);
  });
});

describe("checkStep throws if the server", () => {
  const before = observe(server());

  test.each<[string, Partial<ReturnType<typeof observe>>, RegExp]>([
    ["goes back to an earlier term", { term: 1 }, /term decreased from 2 to 1/],
    ["lowers its commit index", { commitIndex: 1 }, /commit index decreased from 2 to 1/],
    ["lowers its applied index", { lastApplied: 1 }, /applied index decreased to 1/],
  ])("%s", (_, change, details) => {
    expect(() => checkStep(before, { ...before, ...change }, server().log)).toThrow(details);
  });

  test("votes for a second candidate in the same term", () => {
    const voted = { ...before, votedFor: "n2" };
    expect(() => checkStep(voted, { ...voted, votedFor: "n3" }, server().log)).toThrow(
      /vote in term 2 changed to "n3"/,
    );
  });

  test("follows a second leader in the same term", () => {
    const led = { ...before, leaderId: "n2" };
    expect(() => checkStep(led, { ...led, leaderId: "n3" }, server().log)).toThrow(
      /term 2 has two leaders, "n2" and "n3"/,
    );
  });

  test("changes a committed entry", () => {
    const { log } = server();
    log.truncateFrom(2);
    log.append([entryOf(2, 2)]);
    expect(() => checkStep(before, before, log)).toThrow(/term of committed entry 2 changed to 2/);
  });

  test("replaces the last committed entry with a snapshot from a different term", () => {
    const { log } = server();
    log.rebase({ index: 2, term: 2 });
    expect(() => checkStep(before, before, log)).toThrow(/term of committed entry 2 changed to 2/);
  });

  test("removes entries from its log while it's leader", () => {
    const leading = { ...before, role: "leader" } as const;
    expect(() => checkStep(leading, { ...leading, lastIndex: 2 }, server().log)).toThrow(
      /leader removed entries .* index 3/,
    );
  });
});

test.each([
  ["follower", "leader", 2],
  ["leader", "follower", 2],
  ["leader", "leader", 3],
] as const)("a %s in term 2 can have a shorter log as a %s in term %i", (from, role, term) => {
  const before = { ...observe(server()), role: from };
  const after = { ...before, role, term, lastIndex: 2 };
  expect(() => checkStep(before, after, server().log)).not.toThrow();
});

describe("the log throws rather than", () => {
  test("leave a gap", () => {
    expect(() => new RaftLog(restoredFrom(logOf(1), 1).log).append([entryOf(3, 1)])).toThrow(
      /append entry 3 .* ends at index 1/,
    );
  });

  test("go back to an earlier term", () => {
    expect(() => new RaftLog(restoredFrom(logOf(2), 2).log).append([entryOf(2, 1)])).toThrow(
      /append .* term 1 after .* term 2/,
    );
  });

  test("truncate entries that have been compacted", () => {
    const log = new RaftLog(restoredFrom(logOf(1, 1), 1).log);
    log.rebase({ index: 1, term: 1 });
    expect(() => log.truncateFrom(1)).toThrow(/truncate from index 1 .* starts at index 2/);
  });
});

test("a server won't start from a log that contains an invalid configuration", () => {
  const broken = {
    index: 1,
    term: 1,
    kind: "configuration",
    data: encodeConfiguration({ voters: [], learners: [] }),
  } as const;
  const start = () =>
    new Raft({ id: "n1", configuration, random: () => 0.5 }, restoredFrom([broken], 1));
  expect(start).toThrow(/entry 1 doesn't contain a valid configuration/);
});

test("with checkInvariants on, an input throws if an invariant is violated", () => {
  const restored = restoredFrom(logOf(1), 1);
  const options = { id: "n1", configuration, random: () => 0.5, checkInvariants: true };
  const raft = new Raft(options, restored);
  // The constructor would reject this log, so we have to corrupt it afterwards.
  Object.assign(restored.log.termRuns[0] ?? {}, { term: 2 });
  expect(() => raft.tick(1)).toThrow(/entry has term 2, .* current term 1/);
});

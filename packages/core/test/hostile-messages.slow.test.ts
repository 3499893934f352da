// Tests that a message from a peer never makes the core throw, whatever its fields contain.
import { describe, expect, test } from "vitest";
import { type AppendRequest, encodeConfiguration, type Message } from "../src/index.ts";
import { bytes, entryOf, LoneServer, logOf } from "./support/lone-server.ts";
import { seededRandom } from "./support/random.ts";

const header = { from: "n2", to: "n1", term: 9 } as const;
const configuration = encodeConfiguration({ voters: ["n1", "n2", "n3"], learners: [] });

/** One message of each type and variant, with all of its fields set. */
const samples: readonly Message[] = [
  { type: "preVoteRequest", ...header, campaignTerm: 10, lastLogIndex: 3, lastLogTerm: 2 },
  { type: "preVoteResponse", ...header, campaignTerm: 10, granted: false, reason: "logBehind" },
  { type: "voteRequest", ...header, lastLogIndex: 3, lastLogTerm: 2, isTransfer: true },
  { type: "voteResponse", ...header, granted: false, reason: "logBehind" },
  {
    type: "appendRequest",
    ...header,
    prevLogIndex: 3,
    prevLogTerm: 2,
    entries: [entryOf(4, 9)],
    leaderCommit: 3,
  },
  { type: "appendResponse", ...header, accepted: true, matchIndex: 3 },
  {
    type: "appendResponse",
    ...header,
    accepted: false,
    prevLogIndex: 3,
    hintIndex: 2,
    hintTerm: 1,
  },
  { type: "heartbeatRequest", ...header, commitIndex: 3, round: 1 },
  { type: "heartbeatResponse", ...header, round: 1 },
  { type: "timeoutNow", ...header },
  {
    type: "snapshotRequest",
    ...header,
    lastIncludedIndex: 9,
    lastIncludedTerm: 2,
    configuration,
    sizeBytes: 3,
    checksum: 1,
    offsetBytes: 0,
    data: bytes("abc"),
    sequence: 1,
  },
  { type: "snapshotResponse", ...header, lastIncludedIndex: 3, receivedBytes: 1, sequence: 1 },
  { type: "readIndexRequest", ...header, requestId: 1 },
  { type: "readIndexResponse", ...header, requestId: 1, index: 3 },
];

const wrongValues = [
  Number.NaN,
  0.5,
  -1,
  2 ** 53,
  Number.POSITIVE_INFINITY,
  "",
  null,
  {},
  Symbol("x"),
];
const sampleFields = samples.flatMap((sample) =>
  Object.keys(sample).map((field) => ({ type: sample.type, field, sample })),
);

function follower(): LoneServer {
  return new LoneServer({ term: 2, log: logOf(1, 1, 2) });
}

function candidate(): LoneServer {
  const server = new LoneServer({ term: 2, log: logOf(1, 1, 2), protection: { preVote: false } });
  server.wait(225);
  return server;
}

function leader(): LoneServer {
  const server = follower();
  server.elect();
  server.tell({ type: "appendResponse", from: "n2", term: 3, accepted: true, matchIndex: 4 });
  return server;
}

/** Returns a server that has compacted its entire log. */
function compacted(): LoneServer {
  const server = leader();
  server.raft.compact(4);
  server.tell({ type: "heartbeatRequest", from: "n3", term: 4, commitIndex: 0, round: 1 });
  return server;
}

const roles = [follower, candidate, leader, compacted];

describe("a message with an invalid field is rejected as malformed and has no effect", () => {
  test.each(sampleFields)("$type: $field", ({ field, sample }) => {
    for (const start of roles) {
      const server = start();
      const before = server.raft.status();
      for (const wrong of wrongValues) {
        // The cast is needed because the message is deliberately invalid.
        const message = { ...sample, [field]: wrong } as Message;
        expect(server.raft.step(message, server.now)).toEqual({
          handled: false,
          reason: "malformed",
        });
      }
      expect(server.raft.status()).toEqual(before);
    }
  });

  test.each(["index", "term", "kind", "data"])("appendRequest: an entry's %s", (field) => {
    const server = follower();
    for (const wrong of wrongValues) {
      const entries = [
        { ...entryOf(4, 9), [field]: wrong },
        null,
      ] as unknown as readonly ReturnType<typeof entryOf>[];
      const append = {
        type: "appendRequest",
        ...header,
        prevLogIndex: 3,
        prevLogTerm: 2,
        leaderCommit: 3,
      } as const;
      expect(server.raft.step({ ...append, entries }, 0)).toEqual({
        handled: false,
        reason: "malformed",
      });
    }
    expect(server.raft.status()).toMatchObject({ term: 2, lastIndex: 3 });
  });
});

test.each([1, 2, 3, 4])(
  "well-formed values that no correct server would send don't break invariants: seed %i",
  (seed) => {
    const random = seededRandom(seed);
    const small = (): number => Math.floor(random() * 7);
    for (let run = 0; run < 400; run++) {
      const server = (roles[run % roles.length] ?? follower)();
      for (let count = 0; count < 12; count++) {
        const sample = samples[Math.floor(random() * samples.length)] ?? samples[0];
        const numbers = Object.entries(sample ?? {}).filter(
          ([, value]) => typeof value === "number",
        );
        const message = {
          ...sample,
          ...Object.fromEntries(numbers.map(([field]) => [field, small()])),
        } as Message;
        const isAppend = message.type === "appendRequest";
        const complete = isAppend ? { ...message, entries: entriesAfter(message, small) } : message;
        expect(() => server.tell(complete)).not.toThrow();
      }
    }
  },
);

/** Returns up to three entries that follow `prevLogIndex`, with non-decreasing terms. */
function entriesAfter({ prevLogIndex, prevLogTerm }: AppendRequest, small: () => number) {
  const terms = [small(), small(), small()]
    .toSorted((a, b) => a - b)
    .filter((term) => term >= prevLogTerm);
  return terms.map((term, position) => entryOf(prevLogIndex + 1 + position, term));
}

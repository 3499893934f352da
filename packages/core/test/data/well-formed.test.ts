// Tests validation of messages whose fields are individually valid but contradict each other.
import { expect, test } from "vitest";
import { isWellFormed } from "../../src/data/well-formed.ts";
import {
  type AppendRequest,
  type Entry,
  encodeConfiguration,
  type SnapshotRequest,
} from "../../src/index.ts";
import { bytes, entryOf, logOf } from "../support/lone-server.ts";

const header = { from: "n2", to: "n1", term: 5 } as const;
const configuration = encodeConfiguration({ voters: ["n1", "n2"], learners: [] });

function afterCommand(data: Uint8Array): readonly Entry[] {
  return [entryOf(1, 5), { index: 2, term: 5, kind: "configuration", data }];
}

test.each<[string, boolean, Partial<AppendRequest>]>([
  ["entries up to the leader's term", true, { entries: logOf(4, 4, 5) }],
  ["a last entry from a later term", false, { entries: logOf(4, 5, 6) }],
  ["a previous entry from the leader's term", true, { prevLogIndex: 1, prevLogTerm: 5 }],
  ["a previous entry from a later term", false, { prevLogIndex: 1, prevLogTerm: 6 }],
  ["a readable configuration", true, { entries: afterCommand(configuration) }],
  ["an unreadable configuration", false, { entries: afterCommand(bytes("{}")) }],
  ["a negative commit index", false, { leaderCommit: -1 }],
])("an append request with %s is well-formed: %s", (_, expected, fields) => {
  const empty = { prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0, entries: [] };
  expect(isWellFormed({ type: "appendRequest", ...header, ...empty, ...fields })).toBe(expected);
});

test.each<[string, boolean, Partial<SnapshotRequest>]>([
  ["stops one byte short of the snapshot's end", true, { offsetBytes: 6 }],
  ["ends the snapshot with a checksum", true, { offsetBytes: 7, checksum: 0 }],
  ["ends the snapshot without a checksum", false, { offsetBytes: 7 }],
  ["runs one byte past the snapshot's end", false, { offsetBytes: 8, checksum: 0 }],
  ["is a probe at the end of the snapshot", true, { offsetBytes: 10, data: bytes("") }],
  ["includes the leader's term", true, { lastIncludedTerm: 5 }],
  ["includes a later term", false, { lastIncludedTerm: 6 }],
  ["has an unreadable configuration", false, { configuration: bytes("{}") }],
])("a chunk that %s is well-formed: %s", (_, expected, fields) => {
  const snapshot = { lastIncludedIndex: 9, lastIncludedTerm: 4, configuration, sizeBytes: 10 };
  const chunk = { offsetBytes: 0, data: bytes("abc"), sequence: 1, ...fields };
  expect(isWellFormed({ type: "snapshotRequest", ...header, ...snapshot, ...chunk })).toBe(
    expected,
  );
});

// Tests the table that describes each message's fields, which determines both their order in binary
// formats and how they're validated.
import { describe, expect, test } from "vitest";
import {
  entryKinds,
  type FieldKind,
  type Fields,
  findMalformedField,
  findMismatch,
  headerFields,
  raftMessageFields,
  visitFields,
  voteRejections,
} from "../../src/internal.ts";
import { bytes, entryOf } from "../support/lone-server.ts";

/** Returns the name and kind of each field that's visited when every flag has the value `flag`. */
function layoutOf(fields: Fields, flag = true): string {
  const visited: string[] = [];
  visitFields(fields, (field, kind) => {
    visited.push(`${field}:${kind}`);
    return flag;
  });
  return visited.join(" ");
}

describe("binary formats", () => {
  test("the types and their fields keep their order", () => {
    expect(layoutOf(headerFields)).toBe("from:name to:name term:count");
    const types = Object.entries<Fields>(raftMessageFields);
    expect(types.map(([type, fields]) => `${type} ${layoutOf(fields)}`)).toEqual([
      "preVoteRequest campaignTerm:count lastLogIndex:count lastLogTerm:count",
      "preVoteResponse campaignTerm:count granted:flag reason:rejection?",
      "voteRequest lastLogIndex:count lastLogTerm:count isTransfer:flag backoffMs:count?",
      "voteResponse granted:flag reason:rejection? candidateIncarnation:name?",
      "appendRequest prevLogIndex:count prevLogTerm:count leaderCommit:count entries:entries",
      "appendResponse accepted:flag matchIndex:count holderId:count?",
      "heartbeatRequest commitIndex:count round:count nextWithinMs:count? matchIncarnation:name?",
      "heartbeatResponse round:count slowWriteMs:count?",
      "timeoutNow backoffMs:count?",
      "snapshotRequest lastIncludedIndex:count lastIncludedTerm:count configuration:bytes " +
        "sizeBytes:count checksum:count? offsetBytes:count data:bytes sequence:count",
      "snapshotResponse lastIncludedIndex:count receivedBytes:count sequence:count",
      "readIndexRequest requestId:count holderId:count?",
      "readIndexResponse requestId:count index:count? leaseIndex:count?",
    ]);
  });

  test("a flag decides which fields follow it", () => {
    expect(layoutOf(raftMessageFields.appendResponse, false)).toBe(
      "accepted:flag prevLogIndex:count hintIndex:count hintTerm:count",
    );
  });

  test("rejections and kinds of entries keep their positions", () => {
    expect(voteRejections).toEqual(["olderTerm", "logBehind", "alreadyVoted", "hearsLeader"]);
    expect(entryKinds).toEqual(["empty", "command", "configuration"]);
  });
});

const names = {
  valid: ["n", "x".repeat(256), "😀"],
  invalid: ["", "x".repeat(257), "\ud800", "\uFEFFn", "n\uFFFD", ["n"], 1],
  expectation: "text of 1 to 256 characters without U+FEFF, U+FFFD or half a surrogate pair",
};
const counts = {
  valid: [0, 1, 2 ** 53 - 1],
  invalid: [-1, -0, 0.5, 2 ** 53, "1"],
  expectation: "a whole number from 0 to 2^53 - 1",
};

describe.each<{ kind: FieldKind; valid: unknown[]; invalid: unknown[]; expectation: string }>([
  { kind: "name", ...names },
  { kind: "name?", ...names },
  { kind: "count", ...counts },
  { kind: "count?", ...counts },
  { kind: "flag", valid: [true, false], invalid: [0, "true"], expectation: "true or false" },
  { kind: "bytes", valid: [bytes("")], invalid: [[1], new Uint16Array(1)], expectation: "bytes" },
  { kind: "entries", valid: [[]], invalid: [{ length: 0 }], expectation: "an array" },
  {
    kind: "rejection?",
    valid: ["olderTerm", "hearsLeader"],
    invalid: ["busy", 0],
    expectation: "one of olderTerm, logBehind, alreadyVoted, hearsLeader",
  },
])("a field of kind $kind", ({ kind, valid, invalid, expectation }) => {
  const check = (value: unknown) => findMismatch({ value }, { value: kind });

  test("accepts the values of its kind", () => {
    for (const value of valid) expect(check(value)).toBeUndefined();
  });

  test("rejects other values, and names what it expects", () => {
    for (const value of [...invalid, null]) {
      expect(check(value)).toEqual({ field: "value", problem: `is not ${expectation}` });
    }
  });

  test("may be absent only if its kind has a question mark", () => {
    const missing = { field: "value", problem: "is missing" };
    expect(check(undefined)).toEqual(kind.endsWith("?") ? undefined : missing);
  });
});

function problemOf(fields: object): string | undefined {
  const found = findMalformedField({ from: "n2", to: "n1", term: 9, ...fields }, raftMessageFields);
  return found && `${found.field} ${found.problem}`;
}

describe("a message", () => {
  test.each([{}, { type: "gossip" }, { type: "toString" }, { type: ["timeoutNow"] }])(
    "needs a known type: %j",
    (fields) => {
      expect(problemOf(fields)).toBe("type is not a known type of message");
    },
  );

  test("reports a problem of its header before a problem of its other fields", () => {
    expect(problemOf({ type: "readIndexRequest", to: undefined })).toBe("to is missing");
    expect(problemOf({ type: "readIndexRequest" })).toBe("requestId is missing");
  });

  test("can be checked against another table and header", () => {
    const check = (message: object) => findMalformedField(message, { ping: {} }, { id: "count" });
    expect(check({ type: "ping", id: 1 })).toBeUndefined();
    expect(check({ type: "ping" })).toEqual({ field: "id", problem: "is missing" });
  });

  test.each([
    [{ accepted: true, matchIndex: 1 }, undefined],
    [{ accepted: true }, "matchIndex is missing"],
    [{ accepted: false, matchIndex: 1 }, "prevLogIndex is missing"],
    [{ accepted: 1, matchIndex: 1 }, "accepted is not true or false"],
  ])("needs the fields that its flag selects: %j", (fields, problem) => {
    expect(problemOf({ type: "appendResponse", ...fields })).toBe(problem);
  });

  test("needs the fields after those that a flag selects", () => {
    const fields: Fields = { ok: { true: {}, false: {} }, last: "count" };
    expect(findMismatch({ ok: true }, fields)).toEqual({ field: "last", problem: "is missing" });
  });

  test.each([
    [{ granted: true }, undefined],
    [{ granted: false, reason: "logBehind" }, undefined],
    [{ granted: true, reason: "logBehind" }, "reason is set although the vote is granted"],
  ])("has a reason only if it rejects a vote: %j", (fields, problem) => {
    expect(problemOf({ type: "voteResponse", ...fields })).toBe(problem);
  });
});

describe("the entries of an append request", () => {
  const append = { type: "appendRequest", prevLogIndex: 3, prevLogTerm: 2, leaderCommit: 0 };
  const second = entryOf(5, 3);

  test("are consecutive, and their terms stay or grow", () => {
    const entries = [entryOf(4, 2), second, { index: 6, term: 3, kind: "empty", data: bytes("") }];
    expect(problemOf({ ...append, entries })).toBeUndefined();
  });

  test("begin no earlier than the term of the previous entry", () => {
    const entries = [entryOf(4, 1)];
    expect(problemOf({ ...append, entries })).toBe("entries[0].term is 1 after term 2");
  });

  test("end at the largest safe index", () => {
    const last = { ...append, prevLogIndex: 2 ** 53 - 1, entries: [entryOf(2 ** 53, 2)] };
    expect(problemOf(last)).toBe("entries[0].index is not a whole number from 0 to 2^53 - 1");
  });

  test.each<[string, unknown]>([
    ["entries[1] is not an entry", null],
    ["entries[1] is not an entry", 5],
    ["entries[1].index is 6 where 5 must follow", { ...second, index: 6 }],
    ["entries[1].index is not a whole number from 0 to 2^53 - 1", { ...second, index: [5] }],
    ["entries[1].term is not a whole number from 0 to 2^53 - 1", { ...second, term: 3.5 }],
    ["entries[1].term is 2 after term 3", { ...second, term: 2 }],
    ["entries[1].kind is not one of empty, command, configuration", { ...second, kind: "noop" }],
    ["entries[1].kind is not one of empty, command, configuration", { ...second, kind: undefined }],
    ["entries[1].data is not bytes", { ...second, data: [1] }],
    ["entries[1].data has 3 bytes in an empty entry", { ...second, kind: "empty" }],
  ])("are rejected if %s", (problem, entry) => {
    expect(problemOf({ ...append, entries: [entryOf(4, 3), entry] })).toBe(problem);
  });
});

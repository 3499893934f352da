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
  test("message types and their fields keep their order", () => {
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
      "heartbeatResponse round:count slowWriteMs:count? lagMs:count? unfitReason:name? sendingBytes:count?",
      "timeoutNow backoffMs:count?",
      "snapshotRequest lastIncludedIndex:count lastIncludedTerm:count configuration:bytes " +
        "sizeBytes:count checksum:count? offsetBytes:count data:bytes sequence:count",
      "snapshotResponse lastIncludedIndex:count receivedBytes:count sequence:count",
      "readIndexRequest requestId:count holderId:count?",
      "readIndexResponse requestId:count index:count? leaseIndex:count?",
    ]);
  });

  test("a flag determines which fields follow it", () => {
    expect(layoutOf(raftMessageFields.appendResponse, false)).toBe(
      "accepted:flag prevLogIndex:count hintIndex:count hintTerm:count",
    );
  });

  test("rejection reasons and entry kinds keep their positions", () => {
    expect(voteRejections).toEqual(["olderTerm", "logBehind", "alreadyVoted", "hearsLeader"]);
    expect(entryKinds).toEqual(["empty", "command", "configuration"]);
  });
});

const names = {
  valid: ["n", "x".repeat(256), "😀"],
  invalid: ["", "x".repeat(257), "\ud800", "\uFEFFn", "n\uFFFD", ["n"], 1],
  expectation: "a string of 1 to 256 characters without U+FEFF, U+FFFD or unpaired surrogates",
};
const counts = {
  valid: [0, 1, 2 ** 53 - 1],
  invalid: [-1, -0, 0.5, 2 ** 53, "1"],
  expectation: "an integer from 0 to 2^53 - 1",
};

describe.each<{ kind: FieldKind; valid: unknown[]; invalid: unknown[]; expectation: string }>([
  { kind: "name", ...names },
  { kind: "name?", ...names },
  { kind: "count", ...counts },
  { kind: "count?", ...counts },
  { kind: "flag", valid: [true, false], invalid: [0, "true"], expectation: "a boolean" },
  {
    kind: "bytes",
    valid: [bytes("")],
    invalid: [[1], new Uint16Array(1)],
    expectation: "a byte array",
  },
  { kind: "entries", valid: [[]], invalid: [{ length: 0 }], expectation: "an array" },
  {
    kind: "rejection?",
    valid: ["olderTerm", "hearsLeader"],
    invalid: ["busy", 0],
    expectation: "one of olderTerm, logBehind, alreadyVoted, hearsLeader",
  },
])("a field of kind $kind", ({ kind, valid, invalid, expectation }) => {
  const check = (value: unknown) => findMismatch({ value }, { value: kind });

  test("accepts valid values", () => {
    for (const value of valid) expect(check(value)).toBeUndefined();
  });

  test("rejects other values and says what it expected", () => {
    for (const value of [...invalid, null]) {
      expect(check(value)).toEqual({ field: "value", problem: `is not ${expectation}` });
    }
  });

  test("is only optional if its kind ends in a question mark", () => {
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
    "must have a known type: %j",
    (fields) => {
      expect(problemOf(fields)).toBe("type is not a known message type");
    },
  );

  test("has its header validated before its other fields", () => {
    expect(problemOf({ type: "readIndexRequest", to: undefined })).toBe("to is missing");
    expect(problemOf({ type: "readIndexRequest" })).toBe("requestId is missing");
  });

  test("can be validated against a custom table and header", () => {
    const check = (message: object) => findMalformedField(message, { ping: {} }, { id: "count" });
    expect(check({ type: "ping", id: 1 })).toBeUndefined();
    expect(check({ type: "ping" })).toEqual({ field: "id", problem: "is missing" });
  });

  test.each([
    [{ accepted: true, matchIndex: 1 }, undefined],
    [{ accepted: true }, "matchIndex is missing"],
    [{ accepted: false, matchIndex: 1 }, "prevLogIndex is missing"],
    [{ accepted: 1, matchIndex: 1 }, "accepted is not a boolean"],
  ])("must have the fields that its flag selects: %j", (fields, problem) => {
    expect(problemOf({ type: "appendResponse", ...fields })).toBe(problem);
  });

  test("must also have the fields that follow the ones a flag selects", () => {
    const fields: Fields = { ok: { true: {}, false: {} }, last: "count" };
    expect(findMismatch({ ok: true }, fields)).toEqual({ field: "last", problem: "is missing" });
  });

  test.each([
    [{ granted: true }, undefined],
    [{ granted: false, reason: "logBehind" }, undefined],
    [{ granted: true, reason: "logBehind" }, "reason is set even though the vote was granted"],
  ])("can only have a reason if it rejects a vote: %j", (fields, problem) => {
    expect(problemOf({ type: "voteResponse", ...fields })).toBe(problem);
  });
});

describe("the entries in an append request", () => {
  const append = { type: "appendRequest", prevLogIndex: 3, prevLogTerm: 2, leaderCommit: 0 };
  const second = entryOf(5, 3);

  test("have consecutive indexes and non-decreasing terms", () => {
    const entries = [entryOf(4, 2), second, { index: 6, term: 3, kind: "empty", data: bytes("") }];
    expect(problemOf({ ...append, entries })).toBeUndefined();
  });

  test("can't start with a lower term than the previous entry's", () => {
    const entries = [entryOf(4, 1)];
    expect(problemOf({ ...append, entries })).toMatch(/^entries\[0\]\.term is 1, .* term 2$/);
  });

  test("can't go beyond the largest safe index", () => {
    const last = { ...append, prevLogIndex: 2 ** 53 - 1, entries: [entryOf(2 ** 53, 2)] };
    expect(problemOf(last)).toBe("entries[0].index is not an integer from 0 to 2^53 - 1");
  });

  test.each<[string, unknown]>([
    ["entries[1] is not a log entry", null],
    ["entries[1] is not a log entry", 5],
    ["entries[1].index is 6, but should be 5", { ...second, index: 6 }],
    ["entries[1].index is not an integer from 0 to 2^53 - 1", { ...second, index: [5] }],
    ["entries[1].term is not an integer from 0 to 2^53 - 1", { ...second, term: 3.5 }],
    ["entries[1].term is 2, which is lower than the preceding term 3", { ...second, term: 2 }],
    ["entries[1].kind is not one of empty, command, configuration", { ...second, kind: "noop" }],
    ["entries[1].kind is not one of empty, command, configuration", { ...second, kind: undefined }],
    ["entries[1].data is not a byte array", { ...second, data: [1] }],
    [`entries[1].data has 3 bytes, but the entry's kind is "empty"`, { ...second, kind: "empty" }],
  ])("are rejected if %s", (problem, entry) => {
    expect(problemOf({ ...append, entries: [entryOf(4, 3), entry] })).toBe(problem);
  });
});

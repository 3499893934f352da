// Input from a broken or hostile peer is rejected with the reason and the field, even if
// `JSON.parse` accepts it.

import { sampleEnvelopes } from "@quorate/conformance";
import { type Message, QuorateError } from "@quorate/contracts";
import { expect, test } from "vitest";
import { jsonCodec } from "../src/index.ts";

const codec = jsonCodec();
const utf8 = (text: string) => new TextEncoder().encode(text);

const header = { from: "n1", to: "n2", term: 7 } as const;
const entry = { index: 42, term: 6, kind: "command", data: Uint8Array.of(0) } as const;
const messages: Readonly<Record<string, Message>> = {
  heartbeat: { type: "heartbeatRequest", ...header, commitIndex: 40, round: 12 },
  granted: { type: "preVoteResponse", ...header, campaignTerm: 8, granted: true },
  rejected: {
    type: "preVoteResponse",
    ...header,
    campaignTerm: 8,
    granted: false,
    reason: "hearsLeader",
  },
  accepted: { type: "appendResponse", ...header, accepted: true, matchIndex: 44 },
  append: {
    type: "appendRequest",
    ...header,
    prevLogIndex: 41,
    prevLogTerm: 6,
    entries: [entry],
    leaderCommit: 40,
  },
};

/** Returns the encoded form of a message as a mutable object. */
function looseEnvelope(
  name: string,
): { message: Record<string, unknown> } & Record<string, unknown> {
  const message = messages[name];
  if (message === undefined) throw new Error(`no message ${name}`);
  const envelope = { clusterName: "c", incarnation: "i", message };
  return JSON.parse(new TextDecoder().decode(codec.encode(envelope)));
}

function rejectionOf(bytes: Uint8Array): QuorateError {
  try {
    codec.decode(bytes);
  } catch (error) {
    if (error instanceof QuorateError) return error;
    throw error;
  }
  throw new Error("it was accepted");
}

/** Replaces fields by their paths, and returns the error of `decode`. Undefined removes a field. */
function rejectionWith(name: string, changes: Readonly<Record<string, unknown>>): QuorateError {
  const envelope = looseEnvelope(name);
  for (const [path, value] of Object.entries(changes)) {
    const field = path.replace("message.", "");
    (path === field ? envelope : envelope.message)[field] = value;
  }
  return rejectionOf(utf8(JSON.stringify(envelope)));
}

test.each([
  ["heartbeat", { v: 2 }, "v", /only format version 1/],
  ["heartbeat", { v: undefined }, "v", /only format version 1/],
  ["heartbeat", { clusterName: 7 }, "clusterName", /is not a string/],
  ["heartbeat", { clusterName: "x".repeat(257) }, "clusterName", /1 to 256/],
  ["heartbeat", { incarnation: "\ud800" }, "incarnation", /is not a string/],
  ["heartbeat", { incarnation: -1 }, "incarnation", /incarnation/],
  ["heartbeat", { message: [] }, "type", /not a known message type/],
  ["heartbeat", { message: null }, "message", /not an object/],
  ["heartbeat", { "message.type": "gossip" }, "type", /newer release/],
  ["heartbeat", { "message.type": "gossip", "message.from": 7 }, "type", /not a known/],
  ["heartbeat", { "message.type": "" }, "type", /not a known/],
  ["heartbeat", { "message.type": "constructor" }, "type", /newer release/],
  ["heartbeat", { "message.term": "7" }, "term", /not an integer/],
  ["heartbeat", { "message.term": 1.5 }, "term", /not an integer/],
  ["heartbeat", { "message.term": 2 ** 53 }, "term", /not an integer/],
  ["heartbeat", { "message.round": undefined }, "round", /is missing/],
  ["granted", { "message.granted": 1 }, "granted", /not a boolean/],
  ["granted", { "message.reason": "logBehind" }, "reason", /granted/],
  ["rejected", { "message.reason": "mood" }, "reason", /not/],
  ["accepted", { "message.accepted": false }, "prevLogIndex", /is missing/],
  ["append", { "message.entries": {} }, "entries", /not an array/],
  ["append", { "message.entries": [null] }, "entries[0]", /not a log entry/],
])("rejects %s with %j", (name, changes, field, problem) => {
  const rejection = rejectionWith(name, changes);
  expect(rejection.code).toBe("QUORATE_DECODE_FAILED");
  expect(rejection.details["field"]).toBe(field);
  expect(rejection.message).toMatch(problem);
});

test.each([
  [{ index: 43 }, "index", /is 43.* 42\b/],
  [{ term: 5 }, "term", /is 5.* term 6/],
  [{ kind: "empty" }, "data", /kind is "empty"/],
  [{ kind: "toString" }, "kind", /not/],
  [{ data: "AAA" }, "data", /not a byte array/],
  [{ data: "AA==\n" }, "data", /not a byte array/],
  [{ data: "AB==" }, "data", /not a byte array/],
  [{ data: "_-==" }, "data", /not a byte array/],
  [{ data: [1] }, "data", /not a byte array/],
])("rejects an entry with %j", (change, field, problem) => {
  const changed = { index: 42, term: 6, kind: "command", data: "AA==", ...change };
  const rejection = rejectionWith("append", { "message.entries": [changed] });
  expect(rejection.details["field"]).toBe(`entries[0].${field}`);
  expect(rejection.message).toMatch(problem);
});

test.each([
  ["nothing", ""],
  ["space before", ' {"v":1}'],
  ["a line end after", '{"v":1}\n'],
  ["a byte order mark", '\ufeff{"v":1}'],
  ["two envelopes", "{}{}"],
  ["minus zero", JSON.stringify(looseEnvelope("heartbeat")).replace('"term":7', '"term":-0')],
])("rejects %s", (_what, text) => {
  expect(rejectionOf(utf8(text)).code).toBe("QUORATE_DECODE_FAILED");
});

test("rejects text that is not UTF-8", () => {
  expect(rejectionOf(Uint8Array.of(0x7b, 0x22, 0xc3, 0x28, 0x22, 0x7d)).message).toMatch(/utf-8/);
});

test("rejects endless nesting without running out of stack", () => {
  expect(rejectionOf(utf8(`{"v":${"[".repeat(1_000_000)}}`)).code).toBe("QUORATE_DECODE_FAILED");
  expect(rejectionOf(utf8(`{"v":${"[".repeat(500_000)}${"]".repeat(500_000)}}`)).code).toBe(
    "QUORATE_DECODE_FAILED",
  );
});

test("a field named like a property of Object.prototype has no effect", () => {
  const text = JSON.stringify(looseEnvelope("heartbeat")).replace(
    '"round":12',
    '"round":12,"__proto__":{"granted":true},"constructor":1,"new":[1,{"x":null}]',
  );
  const { message } = codec.decode(utf8(text));
  expect(message).toEqual(looseEnvelope("heartbeat").message);
  expect("granted" in message).toBe(false);
});

test("carries an entry as large as its limit allows", () => {
  const data = new Uint8Array(6_000_000).map((_byte, position) => position % 251);
  const large = { index: 1, term: 1, kind: "command", data } as const;
  const message = {
    type: "appendRequest",
    from: "n1",
    to: "n2",
    term: 1,
    prevLogIndex: 0,
    prevLogTerm: 0,
  } as const;
  const envelope = {
    clusterName: "c",
    incarnation: "i",
    message: { ...message, entries: [large], leaderCommit: 0 },
  };
  expect(codec.decode(codec.encode(envelope))).toEqual(envelope);
});

test.each([["\ud800"], ["x".repeat(257)]])("does not write the name %j", (from) => {
  const envelope = {
    clusterName: "c",
    incarnation: "i",
    message: { type: "timeoutNow", to: "n2", term: 1 },
  };
  const attempt = () =>
    codec.encode({ ...envelope, message: { ...envelope.message, type: "timeoutNow", from } });
  expect(attempt).toThrow(
    expect.objectContaining({
      code: "QUORATE_ARGUMENT_INVALID",
      details: expect.objectContaining({ reason: "notEncodable" }),
    }),
  );
});

test.each([[0], [1023], [1e9 + 0.5], [Number.NaN]])("does not take %j for a limit", (maxBytes) => {
  expect(() => jsonCodec({ maxBytes })).toThrow(
    expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID" }),
  );
});

test("skips fields that a newer minor version adds, wherever they are", () => {
  for (const sent of sampleEnvelopes()) {
    const loose = JSON.parse(new TextDecoder().decode(codec.encode(sent)));
    loose.traceId = "t-1";
    loose.message.importance = { level: 3 };
    for (const one of loose.message.entries ?? []) one.createdAtMs = 7;
    expect(codec.decode(utf8(JSON.stringify(loose)))).toEqual(sent);
  }
});

test.each(["Q\u0001", "{ no JSON }", '{"v":1}'])("the error for %j names the codec", (text) => {
  expect(() => codec.decode(utf8(text))).toThrow(/^Codec "json": Not a Raft message/);
});

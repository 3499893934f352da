// Every name becomes exactly one token of a subject, and different names get different tokens.

import { plainCodec } from "@quorate/conformance";
import type { Transport } from "@quorate/contracts";
import { expect, test } from "vitest";
import { nats, subjectToken } from "../src/index.ts";
import { readOwnConnection } from "../src/options.ts";
import { Subjects } from "../src/subjects.ts";

test.each([
  ["n1", "n1"],
  ["Node_1-a", "Node_1-a"],
  ["a.b", "a=2Eb"],
  ["*", "=2A"],
  [">", "=3E"],
  ["a b\t", "a=20b=09"],
  ["a=2Eb", "a=3D2Eb"],
  ["$SYS", "=24SYS"],
  ["中", "=E4=B8=AD"],
  ["\u{1f980}", "=F0=9F=A6=80"],
])("the name %j is the token %s", (name, token) => {
  expect(subjectToken(name)).toBe(token);
});

test.each([["", "\ud800"]])("%j is no token", (name) => {
  expect(subjectToken(name)).toBeUndefined();
});

test("a server subscribes to all senders and publishes under its own name", () => {
  const subjects = new Subjects({ prefix: "raft.prod", clusterName: "orders.eu", nodeId: "n1" });
  expect(subjects.inbox).toBe("raft.prod.orders=2Eeu.n1.*");
  expect(subjects.outbox("n.2")).toBe("raft.prod.orders=2Eeu.n=2E2.n1");
  expect(subjects.outbox("")).toBeUndefined();
  expect(subjects.outbox("n".repeat(2000))).toBeUndefined();
  expect(subjects.senderToken("raft.prod.orders=2Eeu.n1.n=2E2")).toBe("n=2E2");
});

test.each(["", "raft.>", "raft..x", "raft x"])("rejects the prefix %j", (subjectPrefix) => {
  expect(() => nats({ servers: "localhost", subjectPrefix })).toThrow("subjectPrefix must be");
});

test.each([
  { prefix: "raft", clusterName: "", nodeId: "n" },
  { prefix: "raft", clusterName: "c", nodeId: "" },
  { prefix: "raft", clusterName: "c", nodeId: "n".repeat(2000) },
])("rejects %j", (details) => {
  expect(() => new Subjects(details)).toThrow(
    expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID" }),
  );
});

test("rejects a secret, which would protect nothing", () => {
  const options = { servers: "broker", codec: plainCodec(), secret: "5c".repeat(32) };
  expect(() => nats(options)).toThrow("doesn't support the `secret` option");
});

test("reads addresses and logins, and keeps the login out of the address", () => {
  expect(readOwnConnection({ servers: "broker" })).toStrictEqual({ servers: ["broker:4222"] });
  expect(
    readOwnConnection({ servers: ["nats://u%40x:p@a:1", "nats://u%40x:p@[::1]:2"] }),
  ).toStrictEqual({
    servers: ["a:1", "[::1]:2"],
    user: "u@x",
    pass: "p",
  });
  expect(readOwnConnection({ servers: "tls://secret@a" })).toStrictEqual({
    servers: ["a:4222"],
    token: "secret",
    tls: {},
  });
});

test.each([
  [[]],
  [[""]],
  [["http://a"]],
  [["nats://a/path"]],
  [["nats://a:99999"]],
  [["nats://u:p@a", "nats://v:q@b"]],
])("rejects the servers %j without repeating them", (servers) => {
  const attempt = () => nats({ servers, codec: plainCodec() });
  expect(attempt).toThrow(expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID" }));
  expect(attempt).not.toThrow(/u:p/);
});

test.each([
  { limits: { maxMessageBytes: 1000 } },
  { limits: { maxMessageBytes: 1.5e6 + 0.5 } },
  { limits: { appendQueueBytes: 1 } },
  { limits: { totalQueueBytes: 1 } },
  { limits: { windowBytes: 1 } },
  { limits: { controlInFlightBytes: 1 } },
  { timeouts: { connectMs: 0 } },
  { timeouts: { startMs: Number.NaN } },
  { reconnect: { minMs: 100, maxMs: 50 } },
])("rejects the options %j", (options) => {
  expect(() => nats({ servers: "nats://localhost", codec: plainCodec(), ...options })).toThrow(
    expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID" }),
  );
});

test("without a codec, the result neither compiles as a transport nor starts", async () => {
  // @ts-expect-error: `RaftNode.start` takes a `Transport`, and supplies no codec
  const transport: Transport = nats({ servers: "localhost" });
  const identity = { clusterName: "c", nodeId: "n1", incarnation: "i" };
  const starting = transport.start({ identity, onMessage() {}, onEvent() {} });
  await expect(starting).rejects.toThrow("requires a codec");
});

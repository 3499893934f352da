// Errors name the missing or wrong field of a handshake, and no frame exceeds the size limit.

import {
  handshakeFrame,
  headerBytes,
  readHandshake,
  readRejection,
  rejectionFrame,
} from "@quorate/connection";
import { schema } from "@quorate/contracts/adapter-kit";
import { expect, test } from "vitest";

const node = { clusterName: "orders", nodeId: "n1" };

test("a rejection is read as it was sent, with a long reason cut and without control characters", () => {
  const detail = `no\n${"ü".repeat(2000)}`;
  const frame = rejectionFrame({ ...node, code: "QUORATE_BUSY", detail });
  expect(frame.length).toBeLessThanOrEqual(headerBytes + 1024);
  const rejection = readRejection(frame.subarray(headerBytes));
  expect(rejection).toEqual({ ...node, code: "QUORATE_BUSY", detail: `no?${"ü".repeat(147)}` });
});

test("names that are too long for a handshake are rejected before anything is sent", () => {
  expect(() => handshakeFrame("hello", { clusterName: "c".repeat(1024) })).toThrow(
    /hello .*1042 bytes.* 1024\b/,
  );
});

const encode = (text: string) => new TextEncoder().encode(text);

test.each([
  ["text", { number: schema.string }, "number"],
  ["count", { text: schema.count }, "text"],
  ["list of counts", { versions: schema.listOf(schema.count) }, "versions[1]"],
  ["object", { list: schema.object({}) }, "list"],
  ["field of the frame", { toString: schema.string }, "toString"],
])("a field that is no %s is named", (_kind, fields, name) => {
  const payload = encode(JSON.stringify({ number: 1, text: "1", versions: [1, "2"], list: [] }));
  expect(() => readHandshake<object>("hello", payload, fields)).toThrow(
    `invalid ${name} in the hello`,
  );
});

test("unknown fields of a rejection are skipped", () => {
  const rejection = { ...node, code: "QUORATE_NODE_MISMATCH", reason: "peer", detail: "" };
  expect(readRejection(encode(JSON.stringify({ ...rejection, later: 1 })))).toStrictEqual(
    rejection,
  );
});

test.each(["", "[]", "null", "{"])("%j is no handshake", (text) => {
  expect(() => readHandshake("welcome", encode(text), {})).toThrow("JSON in the welcome");
});

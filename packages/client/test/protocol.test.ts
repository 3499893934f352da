// The bytes between clients and servers, as docs/reference/client-protocol.md describes them.
import { encodeCall } from "@quorate/state/protocol";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { streamFrame, StreamReader } from "../src/protocol/http.ts";
import {
  type ClientRequest,
  decodeRequest,
  encodeRequest,
  MessageReader,
  MessageWriter,
} from "../src/protocol/index.ts";

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");
const double = (value: number): string => {
  const bytes = Buffer.alloc(8);
  bytes.writeDoubleBE(value);
  return hex(bytes);
};
const call = encodeCall({ path: "c.get" });
const conditions = {
  consistency: "stale",
  forward: false,
  minIndex: 5,
  maxAgeMs: Infinity,
  timeoutMs: 1000,
} as const;

describe("requests", () => {
  test.each<[ClientRequest, number, string]>([
    [{ type: "write", request: Uint8Array.of(0x14) }, 1, "14"],
    [
      { type: "query", call, conditions },
      2,
      `02${double(5)}${double(Infinity)}${double(1000)}${hex(call)}`,
    ],
    [
      { type: "watch", call, minIndex: 5 },
      3,
      `02${double(5)}${double(Infinity)}${double(0)}${hex(call)}`,
    ],
    [{ type: "cancel" }, 4, ""],
    [{ type: "status" }, 5, ""],
    [{ type: "transfer", to: "b" }, 6, "62"],
    [{ type: "transfer", to: undefined }, 6, ""],
    [{ type: "cluster", clusterId: "5f" }, 7, "3566"],
  ])("%j has these bytes, and is read from them", (request, kind, content) => {
    const encoded = encodeRequest(request);
    expect([encoded.kind, hex(encoded.content)]).toEqual([kind, content]);
    expect(decodeRequest(encoded)).toEqual(request);
  });

  test("a linearizable query that followers may serve has the flag 128", () => {
    const query = {
      type: "query",
      call,
      conditions: { ...conditions, consistency: "linearizable", forward: true },
    } as const;
    expect(encodeRequest(query).content[0]).toBe(128);
    expect(decodeRequest(encodeRequest(query))).toEqual(query);
  });

  test.each([
    ["of an unknown kind", 8, ""],
    ["with a cluster id of 129 bytes", 7, "61".repeat(129)],
    ["of the kind of responses", 0, ""],
    ["without conditions", 2, "00"],
    ["with an unknown consistency", 2, `03${"00".repeat(24)}`],
    ["with a fraction as index", 2, `00${double(0.5)}${"00".repeat(16)}`],
    ["with a negative time", 2, `00${"00".repeat(16)}${double(-1)}`],
  ])("a request %s is rejected", (_, kind, content) => {
    const rejected = expect.objectContaining({ code: "QUORATE_DECODE_FAILED" });
    expect(() => decodeRequest({ kind, content: Buffer.from(content, "hex") })).toThrow(rejected);
  });
});

describe("messages", () => {
  test("a message is its length, the id, the kind and the content", () => {
    const writer = new MessageWriter("responses");
    writer.add(3, 0, Uint8Array.of(0xaa, 0xbb));
    expect(hex(writer.take().subarray(20))).toBe(`0000000b${double(3)}00aabb`);
  });

  test("all messages are read as they were written, frame after frame", async () => {
    const message = fc.record({
      id: fc.maxSafeNat(),
      kind: fc.nat(255),
      content: fc.uint8Array({ maxLength: 5000 }),
    });
    const writer = new MessageWriter("requests");
    await fc.assert(
      fc.property(fc.array(message, { maxLength: 20 }), (messages) => {
        for (const { id, kind, content } of messages) writer.add(id, kind, content);
        const reader = new MessageReader(writer.take().subarray(20));
        for (const each of messages) expect(reader.next()).toEqual(each);
        expect(reader.next()).toBeUndefined();
        expect(writer.isEmpty).toBe(true);
      }),
    );
  });

  test.each(["00", "0000000900", "00000008000000000000000000", "ffffffff"])(
    "the payload %s is rejected",
    (payload) => {
      const rejected = expect.objectContaining({ code: "QUORATE_DECODE_FAILED" });
      expect(() => new MessageReader(Buffer.from(payload, "hex")).next()).toThrow(rejected);
    },
  );
});

describe("streams over HTTP", () => {
  test("responses arrive whole, however the stream is cut, and empty frames are left out", async () => {
    const responses = fc.array(fc.uint8Array({ maxLength: 300 }), { maxLength: 10 });
    await fc.assert(
      fc.property(responses, fc.integer({ min: 1, max: 50 }), (sent, chunkBytes) => {
        const reader = new StreamReader(300);
        const stream = Buffer.concat(sent.map(streamFrame));
        const received = [];
        for (let at = 0; at < stream.length; at += chunkBytes) {
          received.push(...reader.push(stream.subarray(at, at + chunkBytes)));
        }
        expect(received.map(hex)).toEqual(sent.filter(({ length }) => length > 0).map(hex));
      }),
    );
  });

  test("a response beyond the limit is rejected when its length arrives", () => {
    const rejected = expect.objectContaining({ code: "QUORATE_DECODE_FAILED" });
    expect(() => new StreamReader(300).push(Uint8Array.of(0, 0, 1, 45))).toThrow(rejected);
  });
});

// Input from a broken or hostile peer is rejected with the reason and the position. The work is
// bounded by the length of the input.

import { Packr } from "msgpackr";
import { describe, expect, test } from "vitest";
import { msgpackCodec } from "../src/index.ts";
import { catchDecodeError, envelopeBytes, fieldsOf } from "./forge.ts";

const codec = msgpackCodec();

describe("structure", () => {
  test.each([
    ["a map", [0x80]],
    ["a map of 32-bit size", [0xdf, 0xff, 0xff, 0xff, 0xff]],
    ["a one-byte extension", [0xd4, 0x72, 0x40]],
    ["the library's record definition", [0xd4, 0x72, 0x40, 0x91, 0xa1, 0x61, 0x01]],
    ["a sized extension", [0xc7, 0x01, 0x72, 0x40]],
    ["a 64-bit unsigned integer", [0xcf, 0, 0, 0, 0, 0, 0, 0, 5]],
    ["a 64-bit signed integer", [0xd3, 0, 0, 0, 0, 0, 0, 0, 5]],
    ["the unused byte 0xc1", [0xc1]],
  ])("rejects %s inside the array", (_what, element) => {
    const error = catchDecodeError(codec, Uint8Array.of(0x51, 1, 0x91, ...element));
    expect(error.message).toMatch(/unsupported type byte/);
    expect(error.details["offset"]).toBe(3);
  });

  test.each([
    ["an array of 2^32 - 1 elements", [0xdd, 0xff, 0xff, 0xff, 0xff]],
    ["an array of 2^31 elements", [0xdd, 0x80, 0, 0, 0]],
    ["an array of 65,535 elements", [0xdc, 0xff, 0xff]],
    ["text of 2^32 - 1 bytes", [0xdb, 0xff, 0xff, 0xff, 0xff]],
    ["bytes of 2^31 length", [0xc6, 0x80, 0, 0, 0]],
    ["bytes of 255 length", [0xc4, 0xff]],
  ])("rejects %s that are not there, without allocating for them", (_what, element) => {
    const bytes = Uint8Array.of(0x51, 1, 0x91, ...element);
    const before = process.memoryUsage();
    for (let round = 0; round < 100; round += 1) catchDecodeError(codec, bytes);
    const grown = process.memoryUsage().arrayBuffers - before.arrayBuffers;
    expect(catchDecodeError(codec, bytes).message).toMatch(/declares/);
    expect(grown).toBeLessThan(1024 * 1024);
  });

  test("rejects 100,000 nested arrays without running out of stack", () => {
    const bytes = new Uint8Array(100_002).fill(0x91);
    bytes.set([0x51, 1]);
    expect(catchDecodeError(codec, bytes).message).toMatch(/nested more than 8/);
  });

  test("rejects 8 MiB of empty byte strings at the start of their array", () => {
    const bytes = Buffer.alloc(8 * 1024 * 1024 - 1, Uint8Array.of(0, 0xc4));
    bytes.set([0x51, 1, 0xdd]);
    bytes.writeUInt32BE((bytes.length - 7) / 2, 3);
    const { details } = catchDecodeError(codec, bytes);
    expect(details).toMatchObject({ problem: "more than 65536 values", offset: 2 });
  });

  test("counts the values of all arrays together", () => {
    const lists = Array.from({ length: 256 }, () => Array.from({ length: 256 }, () => 0));
    const bytes = envelopeBytes([...fieldsOf.heartbeat.fields, lists]);
    expect(catchDecodeError(codec, bytes).message).toMatch(/more than 65536 values/);
  });

  test("reports how many bytes follow the end", () => {
    const bytes = Uint8Array.of(...codec.encode(fieldsOf.heartbeat.envelope), 0xc0, 0xc0);
    expect(catchDecodeError(codec, bytes).message).toMatch(/\b2 unexpected trailing bytes/);
  });

  test.each([2, 20, 200])("rejects text of %i bytes that is not UTF-8", (length) => {
    const bytes = envelopeBytes(fieldsOf.heartbeat.fields.with(0, "x".repeat(length)));
    bytes.set([0xc3, 0x28], bytes.indexOf(0x78));
    expect(catchDecodeError(codec, bytes).details["field"]).toBe("clusterName");
  });

  test("rejects text longer than any name", () => {
    const bytes = envelopeBytes(["x".repeat(1025)]);
    expect(catchDecodeError(codec, bytes).message).toMatch(/string declares 1025 bytes/);
  });
});

describe("version", () => {
  test("reports the received and the supported version", () => {
    const bytes = codec.encode(fieldsOf.heartbeat.envelope);
    bytes[1] = 2;
    expect(catchDecodeError(codec, bytes).message).toMatch(/version 2.* expected 1/);
  });

  test("skips elements that a newer minor version puts after the known ones", () => {
    const { fields, envelope } = fieldsOf.heartbeat;
    expect(codec.decode(envelopeBytes([...fields, "new", [1, [2]], null]))).toEqual(envelope);
  });

  test("skips elements that a newer minor version puts after the known ones of an entry", () => {
    const { fields, envelope } = fieldsOf.append;
    const entries = fields.entries.map((entry) => [...entry, 1.5, "new"]);
    expect(codec.decode(envelopeBytes([...fields.before, entries]))).toEqual(envelope);
  });
});

describe("shape", () => {
  const { fields } = fieldsOf.heartbeat;
  test.each([
    ["a negative term", 5, -1, "term"],
    ["a fractional term", 5, 1.5, "term"],
    ["a term of 2^53", 5, 2 ** 53, "term"],
    ["a term that is not a number", 5, Number.NaN, "term"],
    ["a term as text", 5, "7", "term"],
    ["a negative message type", 2, -1, "type"],
    ["a fractional message type", 2, 99.5, "type"],
    ["a message type as text", 2, "gossip", "type"],
    ["a missing sender", 3, null, "from"],
    ["a sender as bytes", 3, Buffer.from("n1"), "from"],
    ["an incarnation as a list", 1, [0], "incarnation"],
    ["a cluster name as a number", 0, 5, "clusterName"],
  ])("rejects %s and names the field", (_what, position, value, field) => {
    const error = catchDecodeError(codec, envelopeBytes(fields.with(position, value)));
    expect(error.details["field"]).toBe(field);
    expect(error.details["reason"]).toBeUndefined();
  });

  test("blames a newer release for an unknown type, unless the header is malformed too", () => {
    const reasonFor = (elements: readonly unknown[]) =>
      catchDecodeError(codec, envelopeBytes(elements)).details["reason"];
    expect(reasonFor(fields.with(2, 99))).toBe("unknownType");
    expect(reasonFor(fields.with(2, 99).with(5, "7"))).toBeUndefined();
    expect(reasonFor(fields.with(2, 99).with(0, 5))).toBeUndefined();
  });

  test("rejects minus zero", () => {
    // MessagePack libraries write it as 0: change the float64 of 1.5.
    const bytes = envelopeBytes(fields.with(5, 1.5));
    bytes.set([0x80, 0], bytes.indexOf(0xcb) + 1);
    expect(catchDecodeError(codec, bytes).details["field"]).toBe("term");
  });

  test("rejects a message without its last required field", () => {
    expect(catchDecodeError(codec, envelopeBytes(fields.slice(0, -3))).message).toMatch(
      /round is missing/,
    );
  });

  test("rejects a granted vote that carries a reason for rejection", () => {
    const error = catchDecodeError(
      codec,
      envelopeBytes(["c", "i", 3, "n1", "n2", 7, null, true, 1]),
    );
    expect(error.message).toMatch(/reason .* granted/);
  });

  test("rejects an unknown reason", () => {
    const error = catchDecodeError(
      codec,
      envelopeBytes(["c", "i", 3, "n1", "n2", 7, null, false, 9]),
    );
    expect(error.details["field"]).toBe("reason");
  });
});

describe("entries", () => {
  const { before, entries } = fieldsOf.append.fields;
  const [first = [], second = []] = entries;
  test.each([
    ["a gap in the indexes", [first, second.with(0, 44)], /index is 44.* 43\b/],
    ["an index twice", [first, second.with(0, 42)], /index is 42.* 43\b/],
    ["entries that do not follow prevLogIndex", [second], /index is 43.* 42\b/],
    ["a decreasing term", [first, second.with(1, 5)], /term is 5.* term 6/],
    ["a term below prevLogTerm", [first.with(1, 5)], /term is 5.* term 6/],
    ["an unknown kind", [first.with(2, 3)], /kind is not one of/],
    ["data that is text", [first.with(3, "abc")], /data is not a byte array/],
    ["data on an empty entry", [first.with(2, 0)], /has 3 bytes.* "empty"/],
    ["an entry that is a number", [5], /entries\[0\] is not a log entry/],
    ["a list that is a number", 5, /entries is not an array/],
  ])("rejects %s", (_what, list, message) => {
    expect(catchDecodeError(codec, envelopeBytes([...before, list])).message).toMatch(message);
  });
});

describe("size", () => {
  test("rejects a limit that no message fits into", () => {
    expect(() => msgpackCodec({ maxBytes: 10 })).toThrow(
      /maxBytes must be a whole number of at least 1024, not 10/,
    );
  });

  test("refuses to write a name that could not be read back", () => {
    const { envelope } = fieldsOf.heartbeat;
    expect(() => codec.encode({ ...envelope, clusterName: "x".repeat(257) })).toThrow(
      /Cannot encode.*`clusterName`/,
    );
    expect(() => codec.encode({ ...envelope, incarnation: "\ud800" })).toThrow(
      /Cannot encode.*`incarnation`/,
    );
  });

  test.each(["\uFEFF", "\uFFFD"])("refuses to write a name that decoding confuses, %#", (start) => {
    const envelope = { ...fieldsOf.heartbeat.envelope, clusterName: start + "x".repeat(70) };
    expect(() => codec.encode(envelope)).toThrow(/Cannot encode.*`clusterName`/);
  });

  test("carries as many entries as a leader sends, and refuses to write more", () => {
    const { message } = codec.decode(codec.encode(withEntries(8192)));
    expect(message).toHaveProperty("entries.length", 8192);
    expect(() => codec.encode(withEntries(8193))).toThrow(/8193 entries.* 8192\b/);
  });

  test("a short message after a large message keeps little memory", () => {
    codec.encode(withEntries(8192));
    expect(codec.encode(withEntries(1)).buffer.byteLength).toBeLessThanOrEqual(8192);
  });

  test("writes entries as the library does, whatever length their numbers and bytes have", () => {
    const packr = new Packr({ useRecords: false });
    for (const [index, term, length] of entrySizes) {
      const entries = Array.from({ length: 17 }, (_, at) => ({
        index: index + at,
        term,
        kind: "command" as const,
        data: new Uint8Array(length).fill(at),
      }));
      const message = { ...fieldsOf.append.envelope.message, entries };
      const bytes = codec.encode({ ...fieldsOf.append.envelope, message });
      const expected = packr.pack(entries.map((entry) => [entry.index, entry.term, 1, entry.data]));
      expect(bytes.subarray(-expected.length)).toEqual(new Uint8Array(expected));
    }
  });

  test("writes plain MessagePack that a library can read", () => {
    const bytes = codec.encode(fieldsOf.heartbeat.envelope);
    expect(new Packr({ useRecords: false }).unpack(bytes.subarray(2))).toEqual(
      fieldsOf.heartbeat.fields,
    );
  });
});

function withEntries(length: number) {
  const { envelope } = fieldsOf.append;
  const entry = { term: 7, kind: "command", data: Uint8Array.of(1) } as const;
  const entries = Array.from({ length }, (_, position) => ({ ...entry, index: 42 + position }));
  return { ...envelope, message: { ...envelope.message, entries } };
}

/** Index, term and bytes of data on both sides of every bound of the format. */
const entrySizes = [
  [1, 1, 0],
  [111, 127, 255],
  [112, 128, 256],
  [239, 255, 65_535],
  [240, 256, 65_536],
  [65_519, 65_535, 1],
  [65_520, 65_536, 1],
  [2 ** 32 - 17, 2 ** 32 - 1, 1],
  [2 ** 32 - 16, 1, 1],
  [2 ** 32, 2 ** 32, 1],
] as const;

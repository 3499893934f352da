// Plain data: what is accepted, and that its bytes reproduce it.
import { deserialize, serialize } from "node:v8";
import { fullCodeOf } from "@quorate/contracts";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { type Data, isSameData, maxDataDepth, copyData } from "../src/data/plain-data.ts";
import { decodeBody } from "../src/protocol/call.ts";
import { Decoder } from "../src/data/decoder.ts";
import { bytesOf, Encoder } from "../src/data/encoder.ts";
import { decodeCall, encodeCall, encodeRequest } from "../src/protocol/request.ts";

const plain: fc.Arbitrary<Data> = fc.letrec<{ data: Data }>((tie) => ({
  data: fc.oneof(
    { maxDepth: 4, withCrossShrink: true },
    fc.constantFrom(null, true, false),
    fc.integer({ min: -200, max: 200 }),
    fc.integer(),
    fc.double({ noNaN: true }).map((value) => value + 0),
    fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
    fc.string({ unit: "grapheme", maxLength: 50 }),
    fc.uint8Array().map((bytes) => new Uint8Array(bytes)),
    fc.array(tie("data"), { maxLength: 20 }),
    fc.dictionary(fc.oneof(fc.string(), fc.constant("__proto__")), tie("data"), {
      maxKeys: 20,
      noNullPrototype: true,
    }),
  ),
})).data;

function encode(value: Data | undefined): Uint8Array {
  return bytesOf((writer) => writer.value(value));
}

function decode(bytes: Uint8Array): Data | undefined {
  const reader = new Decoder(bytes);
  const value = reader.value();
  reader.end();
  return value;
}

function nested(levels: number): Data {
  let value: Data = 1;
  for (let level = 0; level < levels; level += 1) value = [value];
  return value;
}

test("plain data is the same after encoding and decoding", async () => {
  await fc.assert(
    fc.property(plain, (value) => {
      const copy = decode(encode(value));
      expect(copy).toEqual(value);
      expect(isSameData(copy, value)).toBe(true);
    }),
  );
});

test("bytes that are not data are rejected with a code, and never read beyond their end", async () => {
  const isRejected = (bytes: Uint8Array): boolean => {
    try {
      decode(bytes);
      return true;
    } catch (error) {
      return fullCodeOf(Object(error)) === "QUORATE_INPUT_INVALID/malformedBytes";
    }
  };
  await fc.assert(fc.property(fc.uint8Array({ maxLength: 40 }), isRejected));
  await fc.assert(
    fc.property(plain, fc.nat(), (value, end) => isRejected(encode(value).subarray(0, end))),
  );
});

test("names that are not UTF-8 are rejected, even if they look like a name read before", () => {
  // Both names have the same slot in the cache of names.
  decode(new Uint8Array([0x81, 0xa3, 0xc3, 0xac, 0x61, 1]));
  expect(() => decode(new Uint8Array([0x81, 0xa2, 0xec, 0x61, 1]))).toThrow(/UTF-8/);
});

test("a writer whose growth was interrupted still writes numbers into its bytes", () => {
  const writer = new Encoder();
  const overflow = vi.spyOn(globalThis, "DataView").mockImplementation(function () {
    throw new RangeError("Maximum call stack size exceeded");
  });
  try {
    expect(() => writer.raw(new Uint8Array(5000))).toThrow(RangeError);
  } finally {
    overflow.mockRestore();
  }
  writer.truncate(0);
  writer.value(1.5);
  expect(decode(writer.take())).toBe(1.5);
});

test("data may have 128 levels, when it is encoded and when it is decoded", () => {
  const deepest = nested(maxDataDepth);
  expect(decode(encode(copyData(deepest)))).toEqual(deepest);
  expect(() => copyData(nested(maxDataDepth + 1))).toThrow(/levels/);
  expect(() => decode(encode(nested(maxDataDepth + 1)))).toThrow(/levels/);
});

test.each([
  ["a date", { at: [new Date(0)] }, '["at"][0] is not plain data: it is an instance of Date'],
  ["a map", new Map(), "an instance of Map"],
  ["a function", { run: () => 1 }, "a function"],
  ["undefined in an array", [1, undefined], "[1] is not plain data: it is undefined"],
  ["half a surrogate pair", "\ud800", "lone surrogate"],
  ["half a surrogate pair in a name", { "\ud800": 1 }, "lone surrogate"],
  ["a large bigint", 2n ** 63n, "64 bits"],
  ["not a number", { sum: Number.NaN }, "NaN"],
  ["data without end", endless(), "levels"],
  ["data that is referred to too often", repeated(), "value is too large"],
])("%s is not plain data", (_kind, value, reason) => {
  const expected = expect.objectContaining({
    code: "QUORATE_INPUT_INVALID",
    details: expect.objectContaining({ reason: "notPlainData" }),
    message: expect.stringContaining(reason),
  });
  expect(() => copyData(value)).toThrow(expected);
});

test("a copy is independent, and has no undefined properties and no -0", () => {
  const bytes = Buffer.from([1, 2]);
  const value = { a: -0, b: undefined, c: [bytes] };
  const copy = copyData(value);
  bytes[0] = 9;
  expect(copy).toStrictEqual({ a: 0, c: [new Uint8Array([1, 2])] });
  expect(deserialize(serialize(copy))).toStrictEqual(copy);
});

test.each([
  ["null", null, 2_100_000],
  ["true", true, 2_100_000],
  ["empty objects", {}, 300_000],
  ["empty arrays", [], 300_000],
  ["empty bytes", new Uint8Array(), 100_000],
])("an array of %s counts with the memory that it needs when decoded", (_kind, item, length) => {
  const value: Data[] = Array.from<Data>({ length }).fill(item);
  expect(() => copyData(value)).toThrow("more than 16777216 bytes");
  const body = bytesOf((writer) => writer.values(0, "a.b", value));
  expect(() => decodeBody(body)).toThrow("more than 16777216 bytes");
});

test("a getter that copies other data does not reset the measured size", () => {
  const part = {
    get text() {
      copyData({});
      return "x".repeat(2 ** 20);
    },
  };
  expect(() => copyData(Array.from({ length: 17 }, () => part))).toThrow("bytes");
});

function endless(): unknown[] {
  const value: unknown[] = [];
  value.push(value);
  return value;
}

function repeated(): unknown {
  let value: unknown = "x".repeat(2 ** 20);
  for (let level = 0; level < 40; level += 1) value = [value, value];
  return value;
}

test("a call is read from its bytes, and no other request is", () => {
  const call = { path: "counters.get", input: "hits" };
  expect(decodeCall(encodeCall(call))).toEqual(call);
  expect(decodeCall(encodeCall(call, { key: "payment-1" }))).toEqual(call);
  const malformed = expect.objectContaining({
    code: "QUORATE_INPUT_INVALID",
    details: expect.objectContaining({ reason: "malformedBytes" }),
  });
  expect(() => decodeCall(encodeRequest({ type: "openSession" }))).toThrow(malformed);
  expect(() => decodeCall(Uint8Array.of(...encodeCall(call), 0))).toThrow(malformed);
});

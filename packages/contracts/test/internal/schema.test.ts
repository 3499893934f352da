// Shapes reject invalid arguments of callers without a type checker, and name the invalid part.

import { expect, test } from "vitest";
import { check, schema } from "../../src/adapter-kit/index.ts";

const hint = "Correct this option of aTransport.";

const accepted: readonly [string, schema.Schema, readonly unknown[]][] = [
  ["text", schema.text, ["a"]],
  ["flag", schema.flag, [true, false]],
  ["callback", schema.callback, [() => {}]],
  [
    "bytes",
    schema.bytes,
    [new Uint8Array(), Buffer.from("a"), new Uint8Array(new SharedArrayBuffer(1))],
  ],
  ["duration", schema.duration, [0, 0.5, Number.POSITIVE_INFINITY]],
  ["signal", schema.signal, [new AbortController().signal]],
  ["wholeNumber", schema.wholeNumber({ from: 1, to: 10 }), [1, 2, 10]],
  ["wholeNumber without end", schema.wholeNumber({ from: 1 }), [Number.MAX_SAFE_INTEGER]],
  ["oneOf", schema.oneOf("a", "b"), ["a", "b"]],
  ["port", schema.port("a store", "load"), [{ load() {} }]],
  ["optional", schema.optional(schema.text), [undefined, "a"]],
  ["listOf", schema.listOf(schema.text), [[], ["a"]]],
  [
    "object",
    schema.object<{ a?: string }>({ a: schema.optional(schema.text) }),
    [{}, { a: "a", b: 1 }],
  ],
];

test.each(accepted)("%s accepts matching values", (_name, one, values) => {
  for (const value of values) expect(() => check(one, { name: "it", value, hint })).not.toThrow();
});

const rejected: readonly [string, schema.Schema, unknown][] = [
  ['it must be a non-empty string, not "".', schema.text, ""],
  ["it must be true or false, not 1.", schema.flag, 1],
  ["it must be a function, not null.", schema.callback, null],
  ["it must be a Uint8Array, not a string of 5 characters.", schema.bytes, "hello"],
  ["it must be a Uint8Array, not an object of type Uint16Array.", schema.bytes, new Uint16Array(1)],
  ["it must be a Uint8Array, not an object of type Promise.", schema.bytes, Promise.resolve()],
  ["it must be a non-negative number of milliseconds, not NaN.", schema.duration, Number.NaN],
  [
    "it must be an AbortSignal, not an object of type AbortController.",
    schema.signal,
    new AbortController(),
  ],
  ["it must be a whole number from 1 to 10, not 11.", schema.wholeNumber({ from: 1, to: 10 }), 11],
  ['it must be a whole number of at least 64, not "64".', schema.wholeNumber({ from: 64 }), "64"],
  [
    "it must be a whole number of at least 64, not 9007199254740992.",
    schema.wholeNumber({ from: 64 }),
    2 ** 53,
  ],
  ['it must be omitted because there is nothing to choose from, not "c".', schema.oneOf(), "c"],
  ['it must be "a" or "b", not "c".', schema.oneOf("a", "b"), "c"],
  [
    "it must be a store with the methods load, close, not an object.",
    schema.port("a store", "load", "close"),
    { load() {} },
  ],
  ["it must be a non-empty string, not a number with 6 digits.", schema.text, 123_456],
  ['it must be a function, not "10.0.0.1:7100".', schema.callback, "10.0.0.1:7100"],
  ["it must be an array, not 5.", schema.listOf(schema.text), 5],
  ["it[1] must be a non-empty string, not 5.", schema.listOf(schema.text), ["a", 5]],
  [
    "it.a must be true or false, not undefined.",
    schema.object<{ a: boolean }>({ a: schema.flag }),
    {},
  ],
  ["it must be an object, not an array of length 0.", schema.object({}), []],
];

test.each(rejected)("%s", (message, one, value) => {
  expect(() => check(one, { name: "it", value, hint })).toThrow(
    expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID", outcome: "none", message, hint }),
  );
});

test("options are named without the object that they are in", () => {
  const options = schema.object<{ raft: { heartbeatMs: number } }>({
    raft: schema.object<{ heartbeatMs: number }>({ heartbeatMs: schema.duration }),
  });
  const rejectionOf = (value: unknown) => () => check(options, { name: "", value, hint });
  expect(rejectionOf({ raft: { heartbeatMs: -1 } })).toThrow(
    /^raft\.heartbeatMs must be .*, not -1/,
  );
  expect(rejectionOf(5)).toThrow("the options argument must be an object, not 5.");
});

test("a single whole number is checked by its bounds", () => {
  const checkWait = (value: number) =>
    check(schema.wholeNumber({ from: 1, to: 10 }), { name: "waitMs", value, hint });
  expect(() => checkWait(10)).not.toThrow();
  expect(() => checkWait(11)).toThrow("waitMs must be a whole number from 1 to 10, not 11.");
});

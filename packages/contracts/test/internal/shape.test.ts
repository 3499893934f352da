// Shapes reject invalid arguments of callers without a type checker, and name the invalid part.

import { expect, test } from "vitest";
import { check, shape } from "../../src/internal/index.ts";

const hint = "Correct this option of aTransport.";

const accepted: readonly [string, shape.Shape, readonly unknown[]][] = [
  ["text", shape.text, ["a"]],
  ["flag", shape.flag, [true, false]],
  ["callback", shape.callback, [() => {}]],
  [
    "bytes",
    shape.bytes,
    [new Uint8Array(), Buffer.from("a"), new Uint8Array(new SharedArrayBuffer(1))],
  ],
  ["duration", shape.duration, [0, 0.5, Number.POSITIVE_INFINITY]],
  ["signal", shape.signal, [new AbortController().signal]],
  ["wholeNumber", shape.wholeNumber({ from: 1, to: 10 }), [1, 2, 10]],
  ["wholeNumber without end", shape.wholeNumber({ from: 1 }), [Number.MAX_SAFE_INTEGER]],
  ["oneOf", shape.oneOf("a", "b"), ["a", "b"]],
  ["port", shape.port("a store", "load"), [{ load() {} }]],
  ["optional", shape.optional(shape.text), [undefined, "a"]],
  ["listOf", shape.listOf(shape.text), [[], ["a"]]],
  [
    "object",
    shape.object<{ a?: string }>({ a: shape.optional(shape.text) }),
    [{}, { a: "a", b: 1 }],
  ],
];

test.each(accepted)("%s accepts matching values", (_name, one, values) => {
  for (const value of values) expect(() => check(one, { name: "it", value, hint })).not.toThrow();
});

const refused: readonly [string, shape.Shape, unknown][] = [
  ['it must be a string that is not empty, not "".', shape.text, ""],
  ["it must be true or false, not 1.", shape.flag, 1],
  ["it must be a function, not null.", shape.callback, null],
  ['it must be a Uint8Array, not "hello".', shape.bytes, "hello"],
  ["it must be a Uint8Array, not an object of type Uint16Array.", shape.bytes, new Uint16Array(1)],
  ["it must be a Uint8Array, not an object of type Promise.", shape.bytes, Promise.resolve()],
  ["it must be a number of milliseconds, 0 or more, not NaN.", shape.duration, Number.NaN],
  [
    "it must be an AbortSignal, not an object of type AbortController.",
    shape.signal,
    new AbortController(),
  ],
  ["it must be a whole number from 1 to 10, not 11.", shape.wholeNumber({ from: 1, to: 10 }), 11],
  ['it must be a whole number of at least 64, not "64".', shape.wholeNumber({ from: 64 }), "64"],
  [
    "it must be a whole number of at least 64, not 9007199254740992.",
    shape.wholeNumber({ from: 64 }),
    2 ** 53,
  ],
  ['it must be "a" or "b", not "c".', shape.oneOf("a", "b"), "c"],
  [
    "it must be a store with the methods load, close, not an object.",
    shape.port("a store", "load", "close"),
    { load() {} },
  ],
  ["it must be an array, not 5.", shape.listOf(shape.text), 5],
  ["it[1] must be a string that is not empty, not 5.", shape.listOf(shape.text), ["a", 5]],
  [
    "it.a must be true or false, not undefined.",
    shape.object<{ a: boolean }>({ a: shape.flag }),
    {},
  ],
  ["it must be an object, not an array of 0.", shape.object({}), []],
];

test.each(refused)("%s", (message, one, value) => {
  expect(() => check(one, { name: "it", value, hint })).toThrow(
    expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID", outcome: "none", message, hint }),
  );
});

test("options are named without the object that they are in", () => {
  const options = shape.object<{ raft: { heartbeatMs: number } }>({
    raft: shape.object<{ heartbeatMs: number }>({ heartbeatMs: shape.duration }),
  });
  const refusalOf = (value: unknown) => () => check(options, { name: "", value, hint });
  expect(refusalOf({ raft: { heartbeatMs: -1 } })).toThrow("raft.heartbeatMs must be a number");
  expect(refusalOf(5)).toThrow("the argument with the options must be an object, not 5.");
});

test("a single whole number is checked by its bounds", () => {
  const checkWait = (value: number) =>
    check(shape.wholeNumber({ from: 1, to: 10 }), { name: "waitMs", value, hint });
  expect(() => checkWait(10)).not.toThrow();
  expect(() => checkWait(11)).toThrow("waitMs must be a whole number from 1 to 10, not 11.");
});

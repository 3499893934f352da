// The codec and the application that it runs in do not affect each other.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { runInNewContext } from "node:vm";
import { expect, onTestFinished, test } from "vitest";
import { msgpackCodec } from "../src/index.ts";
import { fieldsOf } from "./forge.ts";

const codec = msgpackCodec();
const { envelope } = fieldsOf.append;

// The rehearsal of a release checks that the installed codec has its own copy of msgpackr.
test("the entry point of msgpackr that the codec uses loads no module, and compiles no code", () => {
  const source = readFileSync(new URL("../src/msgpackr.ts", import.meta.url), "utf8");
  const [, entryPoint = ""] = /^import (?!type).* from "(.+)"/m.exec(source) ?? [];
  const code = readFileSync(createRequire(import.meta.url).resolve(entryPoint), "utf8");
  expect(code).not.toMatch(/\b(Function|eval|require|import)\s*\(/);
});

test("writes bytes as bytes, even if the application gives them a toJSON", () => {
  Reflect.set(Uint8Array.prototype, "toJSON", () => "replaced");
  onTestFinished(() => void Reflect.deleteProperty(Uint8Array.prototype, "toJSON"));
  expect(codec.decode(codec.encode(envelope))).toEqual(envelope);
});

test("writes bytes of another realm, such as the sandbox of a test runner", () => {
  const data: Uint8Array = runInNewContext("Uint8Array.of(1, 2, 3)");
  const entries = envelope.message.entries.map((entry) => ({ ...entry, data }));
  const bytes = codec.encode({ ...envelope, message: { ...envelope.message, entries } });
  expect(codec.decode(bytes)).toEqual(envelope);
});

test("adds no property to the input of decode", () => {
  expect(codec.decode(Object.preventExtensions(codec.encode(envelope)))).toEqual(envelope);
});

// The codec and the application that it runs in do not affect each other.

import { createRequire } from "node:module";
import { runInNewContext } from "node:vm";
import { build } from "rolldown";
import { describe, expect, onTestFinished, test } from "vitest";
import config from "../rolldown.config.ts";
import { msgpackCodec } from "../src/index.ts";
import { fieldsOf } from "./forge.ts";

const codec = msgpackCodec();
const { envelope } = fieldsOf.append;

describe("the published copy of msgpackr", async () => {
  const { output } = await build({ ...config, write: false });
  const [{ code, imports }] = output;

  test("loads no other module, and compiles no code", () => {
    expect(imports).toEqual([]);
    expect(code).not.toMatch(/\b(Function|eval|require|import)\s*\(/);
  });

  test("begins with its version and licence", () => {
    expect(code).toMatch(/^\/\*! msgpackr \d\S+\s+MIT License/);
  });

  test.each(["msgpackr", "msgpackr/index-no-eval"])(
    "shares no extension and no buffer with the application's %s",
    async (entryPoint) => {
      const ours = await import(`data:text/javascript,${encodeURIComponent(code)}`);
      const theirs = createRequire(import.meta.url)(entryPoint);
      class Bytes extends Uint8Array {}
      theirs.addExtension({ Class: Bytes, write: () => "replaced" });
      const buffer = Buffer.alloc(8192);
      new theirs.Packr().useBuffer(buffer);

      expect([...ours.pack(Bytes.of(7), 0)]).toEqual([0xc4, 1, 7]);
      expect(buffer.every((byte) => byte === 0)).toBe(true);
      expect(theirs.unpack(theirs.pack(Bytes.of(7)))).toBe("replaced");
    },
  );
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

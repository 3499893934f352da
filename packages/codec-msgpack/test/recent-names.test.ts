// The cache of names must never return another name than the bytes spell.
import { expect, test } from "vitest";
import { decodeName } from "../src/recent-names.ts";

const decode = (bytes: Uint8Array) => decodeName(bytes, 0, bytes.length);
const encode = (name: string) => new TextEncoder().encode(name);

test("names that share a place in the cache stay apart", () => {
  const names = Array.from({ length: 2000 }, (_, number) => `n${number % 1000}`);
  expect(names.map((name) => decode(encode(name)))).toEqual(names);
});

test("bytes that equal the code units of a known name are still checked as UTF-8", () => {
  // In UTF-8 and in Latin-1, this name has the same place in the cache.
  decode(encode("ÓÀ"));
  expect(() => decode(Uint8Array.of(0xd3, 0xc0))).toThrow(TypeError);
});

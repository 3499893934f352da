// The pool of short arrays of bytes.
import { expect, test } from "vitest";
import { BytePool } from "../../src/adapter-kit/index.ts";

test("arrays of any size begin as zeros, and keep their contents", () => {
  const pool = new BytePool();
  const sizes = [0, 1, 2048, 2049, 2000, 2000, 2000, 143, 0, 20, 9000];
  const parts = sizes.map((sizeBytes) => pool.allocate(sizeBytes));
  expect(parts).toEqual(sizes.map((sizeBytes) => new Uint8Array(sizeBytes)));
  parts.forEach((part, at) => part.fill(at));
  expect(parts).toEqual(sizes.map((sizeBytes, at) => new Uint8Array(sizeBytes).fill(at)));
});

test.each([3, 3000])(
  "a copy of a Buffer of %i bytes is a plain array that does not change with it",
  (sizeBytes) => {
    const source = Buffer.alloc(sizeBytes, 1);
    const copy = new BytePool().copy(source);
    source.fill(2);
    expect(copy).toStrictEqual(new Uint8Array(sizeBytes).fill(1));
  },
);

test("short arrays share a buffer, until it is transferred", () => {
  const pool = new BytePool();
  const { buffer } = pool.allocate(10);
  expect(pool.allocate(10).buffer).toBe(buffer);
  (buffer as ArrayBuffer).transfer();
  expect(pool.copy(Uint8Array.of(7))).toEqual(Uint8Array.of(7));
});

// Makes copies of a store's directory, intact or corrupted. The store must be closed or no longer
// needed, because reading a database file releases SQLite's lock.

import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";

/** A copy in which a file has other bytes. */
export function copyWith(
  directory: string,
  name: string,
  change: (bytes: Buffer) => Uint8Array,
): string {
  const copy = temporaryDirectory();
  cpSync(directory, copy, { recursive: true });
  writeFileSync(join(copy, name), change(readFileSync(join(copy, name))));
  return copy;
}

/** Returns an unchanged copy, as a crash of the process would leave the directory. */
export function copyOf(directory: string): string {
  const copy = temporaryDirectory();
  cpSync(directory, copy, { recursive: true });
  return copy;
}

/** Returns a copy of the bytes with one bit flipped. */
export function flipped(bytes: Buffer, bit: number): Buffer {
  const at = bit >>> 3;
  bytes[at] = (bytes[at] ?? 0) ^ (1 << (bit & 7));
  return bytes;
}

// Simulates a full disk by filling a small file system with a single file.

import { closeSync, openSync, rmSync, writeSync } from "node:fs";
import { join } from "node:path";
import { codeOf } from "@quorate/contracts";

/** Uses up all the free space on the file system that contains `directory`. */
export function fill(directory: string): void {
  const file = openSync(join(directory, "filler"), "a");
  try {
    for (const size of [1024 * 1024, 4096, 512]) while (takes(file, size));
  } finally {
    closeSync(file);
  }
}

/** Releases the space used by `fill`. */
export function free(directory: string): void {
  rmSync(join(directory, "filler"));
}

function takes(file: number, bytes: number): boolean {
  try {
    return writeSync(file, new Uint8Array(bytes)) === bytes;
  } catch (error) {
    if (codeOf(error) === "ENOSPC") return false;
    throw error;
  }
}

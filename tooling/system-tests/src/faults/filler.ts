// Fills a small file system with one file.

import { closeSync, openSync, rmSync, writeSync } from "node:fs";
import { join } from "node:path";
import { codeOf } from "@quorate/contracts";

/** Takes all the space that is left. */
export function fill(directory: string): void {
  const file = openSync(join(directory, "filler"), "a");
  try {
    for (const size of [1024 * 1024, 4096, 512]) while (takes(file, size));
  } finally {
    closeSync(file);
  }
}

/** Returns the space that `fill` has taken. */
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

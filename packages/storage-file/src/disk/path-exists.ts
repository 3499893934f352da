// An existence check for decisions that could lose data. `existsSync` returns false after any
// error, so a file that can't be examined would be skipped or overwritten.

import { statSync } from "node:fs";
import { codeOf } from "@quorate/contracts";

/** Returns false only if nothing is at `path`. Throws if the file system can't tell. */
export function pathExists(path: string): boolean {
  try {
    statSync(path);
    return true;
  } catch (error) {
    if (codeOf(error) === "ENOENT" || codeOf(error) === "ENOTDIR") return false;
    throw error;
  }
}

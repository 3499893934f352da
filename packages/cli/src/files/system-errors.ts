// Adds the path to errors of the operating system. Node names the path if `open` fails, but not if
// a later `read` or `write` fails, as for a directory or a full disk.

import { readFileSync } from "node:fs";

/** Reads a file as UTF-8. Every error names the path. */
export function readTextFile(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    throw withPath(error, path);
  }
}

/** Returns the same error. If a system call has failed without a path, the path is added. */
export function withPath(error: unknown, path: string): unknown {
  if (!(error instanceof Error) || !("syscall" in error) || "path" in error) return error;
  return Object.assign(error, { path, message: `${error.message} '${path}'` });
}

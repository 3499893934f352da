// Adds the file path to system errors. Node.js includes the path when `open` fails, but not when a
// later `read` or `write` does (for example, because the path is a directory or the disk is full).

import { readFileSync } from "node:fs";
import { decodeFile } from "@quorate/contracts/internal";

/** Reads a file as UTF-8, making sure that any error includes the path. */
export function readTextFile(path: string): string {
  try {
    return decodeFile(readFileSync(path), { subject: `"${path}"` });
  } catch (error) {
    throw withPath(error, path);
  }
}

/**
 * Adds `path` to a system call error that doesn't already have one, and returns the same error
 * object.
 */
export function withPath(error: unknown, path: string): unknown {
  if (!(error instanceof Error) || !("syscall" in error) || "path" in error) return error;
  return Object.assign(error, { path, message: `${error.message} '${path}'` });
}

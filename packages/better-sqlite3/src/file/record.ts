// The record in a data directory that names the program's file. It is written once the database
// exists, so a failed import leaves none.

import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { errorOf } from "../errors.ts";
import type { Place } from "../protocol.ts";
import { defaultDirectoryOf } from "./paths.ts";
import { replaceFile } from "./replace.ts";

export type FileRecord = {
  /** Relative to the working directory, which may differ between releases. */
  readonly path: string;
  /** The hash of the plain file that this node had at first, if it had one. */
  readonly hash?: string | undefined;
};

export function recordPathIn(directory: string): string {
  return join(directory, "better-sqlite3.json");
}

export function readRecord(directory: string): FileRecord | undefined {
  const path = recordPathIn(directory);
  if (!existsSync(path)) return undefined;
  try {
    const record: FileRecord = JSON.parse(readFileSync(path, "utf8"));
    if (typeof record.path === "string") return record;
    throw new Error("it names no file");
  } catch (error) {
    throw errorOf({
      code: "QUORATE_STORAGE_FAILED",
      message: `${path} cannot be read: ${String(error)}`,
      hint: "delete it; the node writes it again",
      outcome: "none",
    });
  }
}

export function writeRecord(directory: string, record: FileRecord): void {
  replaceFile(recordPathIn(directory), JSON.stringify(record));
}

/** The default directory has the name of its file, so it can be renamed with that file. */
export function isRecordOf({ file, directory }: Place, record: FileRecord): boolean {
  return basename(record.path) === basename(file) || directory === defaultDirectoryOf(file);
}

// The directory that holds the database of a filename, and the guards against opening the wrong
// data. The file itself is never written. If it exists, it is imported once.

import { createHash } from "node:crypto";
import { createReadStream, existsSync, statSync } from "node:fs";
import { readFile, rename, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { rejection } from "./failures.ts";

/** The file that a data directory stands for. */
export type FileRecord = {
  /** Without its folder, which may differ between releases. */
  readonly name: string;
  /** The hash of the plain file. Absent if there was none. */
  readonly hash?: string;
};

const RECORD_NAME = "better-sqlite3.json";

export function defaultDirectoryOf(file: string): string {
  return `${file}.quorate`;
}

/** An empty file does not count, because tools create one before they connect. */
export function hasContent(file: string): boolean {
  return (statSync(file, { throwIfNoEntry: false })?.size ?? 0) > 0;
}

/** Returns the record for `file`. Throws if the directory holds another database. */
export async function checkPlace(file: string, directory: string): Promise<FileRecord> {
  const name = basename(file);
  const record = hasContent(file) ? { name, hash: await hashOf(file) } : { name };
  const path = join(directory, RECORD_NAME);
  if (!existsSync(path)) return record;
  const known: FileRecord = JSON.parse(await readFile(path, "utf8"));
  // The default directory has the name of its file, so it can be renamed with that file.
  if (known.name !== name && directory !== defaultDirectoryOf(file)) {
    throw rejection(
      "QUORATE_STORAGE_MISMATCH",
      `${directory} holds the database ${known.name}, so it cannot hold ${name} too`,
      `give each file its own QUORATE_DATA. If you have renamed the file, delete ${path}`,
    );
  }
  if (record.hash !== undefined && record.hash !== known.hash) {
    throw rejection(
      "QUORATE_STORAGE_MISMATCH",
      `${file} was written after the database in ${directory} was created, and would be ignored`,
      "move the file away to keep the database, or use new data directories to import the file",
    );
  }
  return { ...known, name };
}

/** Call it when the database exists. A failed import must leave no record of its file. */
export async function saveRecord(record: FileRecord, directory: string): Promise<void> {
  const path = join(directory, RECORD_NAME);
  if (existsSync(path)) return;
  await writeFile(`${path}.tmp`, JSON.stringify(record), { flush: true });
  await rename(`${path}.tmp`, path);
}

async function hashOf(file: string): Promise<string> {
  const hash = createHash("sha256");
  for (const part of [file, `${file}-wal`].filter(hasContent)) {
    for await (const chunk of createReadStream(part)) hash.update(chunk);
  }
  return hash.digest("hex");
}

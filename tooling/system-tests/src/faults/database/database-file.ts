// Helpers that bypass Quorate to inspect or corrupt a member's database file.

import { createHash } from "node:crypto";
import { closeSync, openSync, readdirSync, readFileSync, writeFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { ARCHIVE_MARK, VIEW_QUERY, type View } from "./bank.ts";

type Content = {
  readonly digest: string;
  /** The output of `pragma integrity_check`. */
  readonly integrity: string;
  readonly history: readonly number[];
  readonly view: View;
};

/** Returns the path of the latest generation of the database file in a member's data directory. */
export function databaseFileIn(data: string): string {
  const directory = join(data, "sqlite");
  const names = readdirSync(directory);
  const generations = names.flatMap((name) => /^database-(\d+)\.sqlite$/.exec(name)?.[1] ?? []);
  return join(directory, `database-${Math.max(...generations.map(Number))}.sqlite`);
}

export function walFileIn(data: string): string {
  return join(data, "sqlite", "open-wal");
}

/**
 * Overwrites bytes inside a row of the `archive` table, in a way that SQLite itself can't detect.
 */
export function corruptArchive(path: string): void {
  // Use the last match. The first could be leftover data in the table's root page, which updates
  // never rewrite.
  const rowStart = readFileSync(path).lastIndexOf(ARCHIVE_MARK);
  if (rowStart === -1) {
    throw new Error(`"${path}" doesn't contain any rows of the \`archive\` table`);
  }
  const file = openSync(path, "r+");
  writeSync(file, "corruption", rowStart + 1000);
  closeSync(file);
}

/**
 * Inspects a copy of the file, so that SQLite doesn't create files in the member's data directory.
 */
export function inspectFile(path: string): Content {
  using folder = temporaryFolder("copy");
  const bytes = readFileSync(path);
  const copy = join(folder.path, "copy.sqlite");
  writeFileSync(copy, bytes);
  using database = new DatabaseSync(copy);
  const column = (sql: string) => database.prepare(sql).all().flatMap(Object.values);
  return {
    digest: createHash("sha256").update(bytes).digest("hex"),
    integrity: column("pragma integrity_check").join("; "),
    history: column("select id from history order by position"),
    // The query's columns match the fields of `View`.
    view: database.prepare(VIEW_QUERY).get() as View,
  };
}

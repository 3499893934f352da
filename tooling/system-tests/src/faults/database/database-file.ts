// Reads and corrupts the database file of a member without Quorate.

import { createHash } from "node:crypto";
import { closeSync, openSync, readdirSync, readFileSync, writeFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { ARCHIVE_MARK, VIEW_QUERY, type View } from "./bank.ts";

type Content = {
  readonly digest: string;
  /** The result of `integrity_check`. */
  readonly integrity: string;
  readonly history: readonly number[];
  readonly view: View;
};

/** Returns the path of the newest generation in the directory of a member. */
export function databaseFileIn(data: string): string {
  const directory = join(data, "sqlite");
  const names = readdirSync(directory);
  const generations = names.flatMap((name) => /^database-(\d+)\.sqlite$/.exec(name)?.[1] ?? []);
  return join(directory, `database-${Math.max(...generations.map(Number))}.sqlite`);
}

export function walFileIn(data: string): string {
  return join(data, "sqlite", "open-wal");
}

/** Overwrites bytes within a row of the table `archive`. SQLite itself cannot notice that. */
export function corruptArchive(path: string): void {
  // The first match may be a leftover in the root page of the table, which no update rewrites.
  const rowStart = readFileSync(path).lastIndexOf(ARCHIVE_MARK);
  if (rowStart === -1) throw new Error(`${path} has no row of the archive`);
  const file = openSync(path, "r+");
  writeSync(file, "corruption", rowStart + 1000);
  closeSync(file);
}

/** SQLite opens a copy, because it would add its own files to the member's directory. */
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
    // The query has the columns of a view.
    view: database.prepare(VIEW_QUERY).get() as View,
  };
}

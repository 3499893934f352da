// Plain `node:sqlite`, as the reference for results and as the source of files.

import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";

/** Returns the path of a new SQLite file on which `script` has run. */
export function sqliteFile(script: string): string {
  const path = join(temporaryDirectory(), "plain.db");
  using database = new DatabaseSync(path);
  database.exec(`pragma synchronous = off; ${script}`);
  return path;
}

/** Opens a file for writing, as the program `sqlite3` would, and returns the rows of a query. */
export function queryFile(path: string, sql: string): unknown[] {
  using database = new DatabaseSync(path);
  return database.prepare(sql).all();
}

/** Returns a statement that inserts `count` rows of `sizeBytes` random bytes into a column. */
export function insertBlobs(into: string, size: { count: number; sizeBytes: number }): string {
  return (
    `insert into ${into} with recursive n(i) as ` +
    `(select 1 union all select i + 1 from n where i < ${size.count}) ` +
    `select randomblob(${size.sizeBytes}) from n`
  );
}

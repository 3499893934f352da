// SQLite files as a program without the driver writes and reads them.

import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";

/** Leaves a file as a killed program does: the table `t` with this value is only in the WAL. */
export function writePlain(file: string, value: string): void {
  const source = join(temporaryDirectory(), "source.db");
  using db = new DatabaseSync(source);
  db.exec("pragma synchronous = off; pragma journal_mode = wal");
  db.exec(`create table t as select '${value}' as a`);
  for (const suffix of ["", "-wal"]) copyFileSync(source + suffix, file + suffix);
}

/** Returns the values of the table `t`. */
export function readPlain(file: string): unknown[] {
  using db = new DatabaseSync(file, { readOnly: true });
  const rows = db.prepare("select a from t").all();
  return rows.map(({ a }) => a);
}

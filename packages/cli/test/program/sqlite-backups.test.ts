// `restore` with SQLite files that pass SQLite's own checks, but may lack commits.

import { copyFileSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { expect, onTestFinished, test } from "vitest";
import { DATABASE_FOLDER, markDatabaseIn } from "../../src/service/compose.ts";
import { run } from "../support/run.ts";

function newDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "quorate-backups-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

const restore = (file: string) =>
  run(["restore", file, "--data", join(newDirectory(), "data")], {});

test("a copy that has lost its WAL is rejected, also at a second attempt", async () => {
  const original = join(newDirectory(), "shop.db");
  const copy = join(newDirectory(), "shop.db");
  const database = new DatabaseSync(original);
  database.exec("create table t (a); pragma journal_mode = wal; insert into t values (1)");
  for (const suffix of ["", "-shm"]) copyFileSync(original + suffix, copy + suffix);
  database.close();

  expect((await restore(copy)).stderr).toContain("-wal is missing");
  expect((await restore(copy)).stderr).toContain("-wal is missing");
  expect((await restore(original)).exitCode).toBe(0);
});

test("the database in the directory of a node is rejected, and is not opened", async () => {
  const data = newDirectory();
  await markDatabaseIn(data);
  const folder = join(data, DATABASE_FOLDER);
  const file = join(folder, "database-0.sqlite");
  const database = new DatabaseSync(file);
  database.exec("pragma journal_mode = wal; create table t (a)");
  database.close();
  const before = readdirSync(folder);

  expect((await restore(file)).stderr).toContain("quorate recover");
  expect(readdirSync(folder)).toEqual(before);
});

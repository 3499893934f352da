// Writes archives of a database, and describes what a restore makes of them.

import { existsSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect } from "vitest";
import { type Database, type DatabaseOptions, openDatabase } from "@quorate/sqlite";
import { quorate } from "./commands.ts";

/** A transaction of a few pages has several parts, and each part has several fragments. */
const small = { pageLimits: { largeFrames: 2, partPages: 3 }, limits: { maxCommandBytes: 8192 } };
export const CREATE = "create table orders (item)";
export const FILL =
  "insert into orders select randomblob(3900) from json_each('[1, 2, 3, 4, 5, 6]')";
const CONTENT = `select count(*) || ' orders, version ' || (select * from pragma_user_version)
  || ', ' || (select * from pragma_integrity_check) as content from orders`;

export const newPath = () => join(temporaryDirectory(), "new");
export const open = (options: DatabaseOptions) =>
  openDatabase({ data: newPath(), archiveKey: "none", ...options });
const indexOf = (db: Database) => db.node.raft.currentStatus().commitIndex;
const isEmpty = (error: unknown) =>
  /no such table|QUORATE_OPTIONS_INVALID\/noDatabase/.test(String(error));

function describeFailure(error: unknown): string {
  if (isEmpty(error)) return "empty";
  const isOutside = String(error).includes("QUORATE_NOT_RESTORABLE/outside");
  return isOutside ? "inside the import" : String(error);
}

export async function fileAt(source: string, flags: readonly string[] = []): Promise<unknown> {
  const file = newPath();
  const { stderr } = await quorate(["restore", source, ...flags, "--to", file]);
  if (!existsSync(file)) return describeFailure(stderr);
  using plain = new DatabaseSync(file, { readOnly: true });
  try {
    return plain.prepare(CONTENT).get()?.["content"];
  } catch (error) {
    return describeFailure(error);
  }
}

/** The restored cluster first writes a transaction of several parts, behind any that are left. */
export async function clusterAt(source: string, flags: readonly string[] = []): Promise<unknown> {
  const data = newPath();
  const { stderr } = await quorate(["restore", source, ...flags, "--data", data]);
  if (!existsSync(data)) return describeFailure(stderr);
  const archive = temporaryDirectory();
  const db = await open({ data, archive, ...small });
  await db.execute("create table later as select randomblob(20000)");
  const content = await db
    .execute(CONTENT)
    .then(({ rows }) => rows[0]?.["content"], describeFailure);
  await db.close();
  expect(await fileAt(archive)).toBe(content);
  return content;
}

/** Each history, with the only contents that its indexes may have, in their order. */
export const histories = [
  {
    name: "a creation, a write and a migration",
    contents: [
      "empty",
      "0 orders, version 1, ok",
      "6 orders, version 1, ok",
      "12 orders, version 2, ok",
    ],
    async write(archive: string): Promise<number> {
      await using db = await open({ archive, ...small });
      await db.migrate([CREATE]);
      const beforeWrite = indexOf(db);
      await db.execute(FILL);
      expect(indexOf(db) - beforeWrite).toBeGreaterThan(3);
      await db.migrate([CREATE, `alter table orders rename item to name; ${FILL}`]);
      return indexOf(db);
    },
  },
  {
    name: "an import",
    contents: ["empty", "inside the import", "6 orders, version 0, ok"],
    async write(archive: string): Promise<number> {
      const from = newPath();
      using plain = new DatabaseSync(from);
      plain.exec(`${CREATE}; ${FILL}`);
      await using db = await open({ archive, from, ...small });
      return indexOf(db);
    },
  },
];

/** Restores every index of a history. Returns each content that differs from the previous. */
export async function contentsOf(history: (typeof histories)[number], restore: typeof fileAt) {
  const archive = temporaryDirectory();
  const lastIndex = await history.write(archive);
  const contents: unknown[] = [];
  for (let index = 1; index <= lastIndex; index += 1) {
    const content = await restore(archive, ["--index", `${index}`]);
    if (content !== contents.at(-1)) contents.push(content);
  }
  return contents;
}

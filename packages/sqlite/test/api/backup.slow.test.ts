// The way out: `backup`.

import { mkdirSync, readdirSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, it, onTestFinished } from "vitest";
import { openDatabase } from "../../src/index.ts";
import { state } from "../support/notes.ts";
import { queryFile } from "../support/plain-sqlite.ts";
import { smallLimits } from "../support/steps.ts";

async function openAlone() {
  const db = await openDatabase({ data: temporaryDirectory(), pageLimits: smallLimits });
  onTestFinished(() => db.close());
  await db.migrate(["create table t (id integer primary key, a)"]);
  return db;
}

describe("backup", () => {
  it("only leaves out the data in state tables if it's asked to", async () => {
    await using db = await openDatabase({ data: temporaryDirectory(), state });
    await db.migrate(["create table t (a)"]);
    const directory = temporaryDirectory();
    await db.node.call.locks.raiseTokens({ above: 10 });
    await db.backup(join(directory, "before.db"));
    await db.node.call.notes.set({ key: "a", text: "tea" });

    await expect(db.backup(join(directory, "refused.db"))).rejects.toThrow('"notes"');
    await db.backup(join(directory, "sql.db"), { sqlOnly: true });

    expect(readdirSync(directory).toSorted()).toEqual(["before.db", "sql.db"]);
  });

  it("deletes the partial files that killed processes have abandoned", async () => {
    const db = await openAlone();
    const directory = temporaryDirectory();
    const id = crypto.randomUUID();
    for (const name of [`quorate-${id}.partial`, `notes.${id}.tmp`]) {
      writeFileSync(join(directory, name), "");
      utimesSync(join(directory, name), 0, 0);
    }
    await db.backup(join(directory, "shop.db"));
    expect(readdirSync(directory).toSorted()).toEqual([`notes.${id}.tmp`, "shop.db"]);
  });

  it("doesn't replace a file whose WAL can't be examined", async () => {
    const db = await openAlone();
    const path = join(temporaryDirectory(), "shop.db");
    symlinkSync(`${path}-wal`, `${path}-wal`);
    await expect(db.backup(path)).rejects.toThrow("ELOOP");
  });

  it("isn't passed over at startup if it was restored but can't be examined", async () => {
    const data = temporaryDirectory();
    symlinkSync("restored-backup.db", join(data, "restored-backup.db"));
    await expect(openDatabase({ data }).then((db) => db.close())).rejects.toThrow("ELOOP");
  });

  it("contains every earlier write, while writes, checkpoints and other backups run", async () => {
    const db = await openAlone();
    const directory = temporaryDirectory();
    const writeAndBackUp = async (caller: number): Promise<void> => {
      const path = join(directory, `${caller}.db`);
      for (let round = 0; round < 4; round += 1) {
        const rows = await db.sql`insert into t (a) values (randomblob(50000)) returning id`;
        await db.backup(path);
        expect(queryFile(path, "select id from t")).toContainEqual(rows[0]);
        expect(queryFile(path, "pragma integrity_check")).toEqual([{ integrity_check: "ok" }]);
      }
    };

    await Promise.all([1, 2, 3].map(writeAndBackUp));

    expect(readdirSync(directory).toSorted()).toEqual(["1.db", "2.db", "3.db"]);
  });

  it("names the reason for which it cannot use a path, and leaves no file", async () => {
    const db = await openAlone();
    const directory = temporaryDirectory();
    writeFileSync(join(directory, "used.db-wal"), "");
    mkdirSync(join(directory, "folder"));

    const settled = await Promise.allSettled([
      db.backup(join(directory, "missing", "shop.db")),
      db.backup(join(directory, "folder")),
      db.backup(join(directory, "used.db")),
      db.backup(join(db.engine.directory, "database-0.sqlite")),
    ]);

    expect(settled).toMatchObject([
      { reason: { code: "QUORATE_SNAPSHOT_FAILED", message: expect.stringContaining("ENOENT") } },
      { reason: { code: "QUORATE_SNAPSHOT_FAILED", message: expect.stringContaining("EISDIR") } },
      { reason: { code: "QUORATE_ARGUMENT_INVALID", message: expect.stringContaining("in use") } },
      { reason: { code: "QUORATE_ARGUMENT_INVALID", message: expect.stringContaining("running") } },
    ]);
    expect(readdirSync(directory).toSorted()).toEqual(["folder", "used.db-wal"]);
  });
});

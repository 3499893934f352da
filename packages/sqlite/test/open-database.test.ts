// `openDatabase` with its worker thread and real files, on one member.

import { rmdirSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { describe, expect, it } from "vitest";
import { openDatabase } from "../src/index.ts";
import { temporaryDirectory } from "./support/directories.ts";
import { sqliteFile } from "./support/plain-sqlite.ts";

const steps = ["create table orders (id integer primary key, item text)"];

describe("a member that runs alone", () => {
  it("keeps its rows across a restart", async () => {
    const data = temporaryDirectory();
    const first = await openDatabase({ data });
    await first.migrate(steps);
    await first.sql`insert into orders (item) values (${"tea"})`;
    await first.close();

    await using second = await openDatabase({ data });
    await second.migrate(steps);

    expect(await second.stale.sql`select * from orders`).toEqual([{ id: 1, item: "tea" }]);
  });

  it("is not disturbed by a second start in its directory, which waits for it", async () => {
    const data = temporaryDirectory();
    await using db = await openDatabase({ data });
    await db.migrate(steps);

    const firstEvent = Promise.withResolvers<unknown>();
    const opening = openDatabase({ data, onEvent: firstEvent.resolve });
    expect(await Promise.race([firstEvent.promise, opening])).toMatchObject({
      code: "QUORATE_DATA_LOCKED",
    });

    await db.sql`insert into orders (item) values (${"tea"})`;
    await db.close();
    await using successor = await opening;
    expect(await successor.sql`select * from orders`).toEqual([{ id: 1, item: "tea" }]);
  });

  it("returns no row that another program has changed while it was stopped", async () => {
    const data = temporaryDirectory();
    const first = await openDatabase({ data });
    await first.migrate([...steps, "insert into orders (item) values ('tea')"]);
    await first.close();
    rmdirSync(join(data, "sqlite", "database-0.sqlite-shm"));
    const outside = new DatabaseSync(join(data, "sqlite", "database-0.sqlite"));
    outside.exec("update orders set item = 'gin'");
    outside.close();
    utimesSync(join(data, "sqlite", "database-0.sqlite"), 1, 1);

    const read = async () => {
      await using second = await openDatabase({ data, onEvent: () => {} });
      return await second.stale.sql`select item from orders`;
    };

    await expect(read()).rejects.toMatchObject({ code: "QUORATE_STATE_CORRUPT" });
  });

  it("frees its directory if the signal aborts its start", async () => {
    const data = temporaryDirectory();
    const controller = new AbortController();
    const { signal } = controller;

    const aborted = openDatabase({ data, signal, onStarted: () => controller.abort() });

    await expect(aborted).rejects.toMatchObject({ code: "QUORATE_ABORTED" });
    await using db = await openDatabase({ data });
    await db.migrate(steps);
  });

  it("writes a backup that SQLite opens, and that begins a new cluster", async () => {
    const backup = join(temporaryDirectory(), "shop.db");
    await using old = await openDatabase({ data: temporaryDirectory() });
    await old.migrate(steps);
    await old.sql`insert into orders (item) values (${"tea"})`;

    await old.backup(backup);

    using plain = new DatabaseSync(backup, { readOnly: true });
    expect(plain.prepare("select item from orders").all()).toEqual([{ item: "tea" }]);
    await using restored = await openDatabase({ data: temporaryDirectory(), from: backup });
    await restored.migrate(steps);
    expect(await restored.sql`select * from orders`).toEqual([{ id: 1, item: "tea" }]);
  });
});

describe("a wrong option", () => {
  it("data that names a file points to the option from", async () => {
    await expect(openDatabase({ data: sqliteFile("create table t (a)") })).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      outcome: "none",
      hint: expect.stringContaining("option from"),
    });
  });

  it("is answered with a list that has no rejected option", async () => {
    await expect(openDatabase({ file: "shop.db" } as never)).rejects.toMatchObject({
      hint: expect.stringMatching(/^use one of (?!.*ephemeral).*from/),
    });
  });
});

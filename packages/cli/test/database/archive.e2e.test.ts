// Restores of a database from its archive, as a new cluster and as an ordinary file.

import { readdirSync, readFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { serve } from "@quorate/server";
import { state } from "@quorate/sqlite/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { start } from "quorate";
import { expect, it } from "vitest";
import { quorate } from "./commands.ts";
import {
  clusterAt,
  contentsOf,
  CREATE,
  fileAt,
  FILL,
  histories,
  newPath,
  open,
} from "./restores.ts";

it.each(histories)("restores whole transactions at every index of $name", async (history) => {
  expect(await contentsOf(history, fileAt)).toEqual(history.contents);
});

it("exports the rows from before a deletion, while the database keeps running", async () => {
  const archive = temporaryDirectory();
  const archived = () => expect.poll(() => fileAt(archive), { timeout: 30_000 });
  await using db = await open({ archive, archiveIntervalMs: 100 });
  await db.migrate([CREATE, FILL]);
  const orders = await db.sql`select hex(item) as item from orders`;
  await archived().toBe("6 orders, version 2, ok");
  const before = new Date().toISOString();
  // A restore includes the whole millisecond, so the deletion has to happen in a later one.
  await expect.poll(() => new Date().toISOString()).not.toBe(before);
  await db.execute("delete from orders");
  await archived().toBe("0 orders, version 2, ok");

  const file = newPath();
  const { exitCode } = await quorate(["restore", archive, "--at", before, "--to", file]);

  expect(exitCode).toBe(0);
  using plain = new DatabaseSync(file, { readOnly: true });
  expect(plain.prepare("select hex(item) as item from orders").all()).toEqual(orders);
});

it("has the last write before close, and marks a database that is only in the log", async () => {
  const archive = temporaryDirectory();
  const db = await open({ archive });
  await db.migrate([CREATE, FILL]);
  await db.close();
  const data = newPath();
  await quorate(["restore", archive, "--data", data]);
  expect(readdirSync(archive, { recursive: true }).join()).not.toContain("snapshots");
  expect(await fileAt(archive)).toBe("6 orders, version 2, ok");
  await expect(start({ data, state })).rejects.toThrow(`"${data}" contains a SQLite database`);
});

it("imports no file after the loss of its disk, and names the steps that restore it", async () => {
  const from = newPath();
  await using original = await open({});
  await original.migrate([CREATE]);
  await original.backup(from);
  const options = { from, archive: temporaryDirectory(), onEvent() {} };
  const lost = await open(options);
  await lost.execute(FILL);
  await lost.close();

  const data = newPath();
  const empty = await open({ ...options, data });
  const hint = expect.stringMatching(/stop .* run `quorate restore.* has only been waiting/);
  await expect(empty.ready({ timeoutMs: 1 })).rejects.toMatchObject({ hint });
  await empty.close();
  await quorate(["restore", options.archive, "--data", data]);

  await using restored = await open({ ...options, data });
  expect(await restored.sql`select count(*) as count from orders`).toEqual([{ count: 6 }]);
});

it("restores from a snapshot in the archive, or from a backup", async () => {
  const backup = newPath();
  const old = await open({ state });
  await old.migrate([CREATE, FILL]);
  await using service = await serve(old.node, { access: "open" });
  await quorate(["snapshot", "save", backup], service);
  const data = newPath();
  await quorate(["restore", backup, "--data", data]);
  const archive = temporaryDirectory();
  const db = await open({ data, archive, state });
  await db.execute(FILL);
  await db.close();
  expect(readdirSync(archive, { recursive: true }).join()).toContain("snapshots");
  expect(await fileAt(backup)).toBe("6 orders, version 2, ok");
  expect(await fileAt(archive)).toBe("12 orders, version 2, ok");
  expect(await clusterAt(archive)).toBe("12 orders, version 2, ok");
});

it("writes the same bytes as db.backup, without the functions of the application", async () => {
  const archive = temporaryDirectory();
  const db = await open({
    archive,
    setup: (connection) => connection.function("own", { deterministic: true }, (item) => item),
  });
  await db.migrate([CREATE, "create index by_own on orders (own(item))", FILL, FILL]);
  await db.execute("delete from orders");
  await db.execute("vacuum");
  await db.execute(FILL);
  const backup = newPath();
  await db.backup(backup);
  await db.close();
  const file = newPath();
  await quorate(["restore", archive, "--to", file]);
  expect(readFileSync(file).equals(readFileSync(backup))).toBe(true);
});

it("makes no cluster of an archive that ends inside an import", async () => {
  const archive = temporaryDirectory();
  let index = (await histories.find(({ name }) => name === "an import")?.write(archive)) ?? 0;
  while (index > 0 && (await fileAt(archive, ["--index", `${index}`])) !== "inside the import") {
    index -= 1;
  }
  expect(await clusterAt(archive, ["--index", `${index}`])).toBe("inside the import");
});

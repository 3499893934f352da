// Another program deletes, moves or replaces the files of a running node. The node reports that,
// rejects writes, and the steps of its hint save every acknowledged write.

import { copyFileSync, readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { openDatabase } from "@quorate/sqlite";
import { files } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";
import { eventually } from "@quorate/testkit/eventually";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { healthOf, start } from "quorate";
import { expect, test } from "vitest";
import { Site, until } from "../../src/service/site.ts";

const code = "QUORATE_STORAGE_LOST";

function pathOf(data: string, pattern: RegExp): string {
  const names = readdirSync(data, { recursive: true, encoding: "utf8" });
  return join(data, names.find((name) => pattern.test(name)) ?? "no such file");
}

function replaceByCopy(path: string): void {
  copyFileSync(path, `${path}.copy`);
  renameSync(`${path}.copy`, path);
}

test.each([
  { name: "files", open: files },
  { name: "sqlite", open: sqlite },
])("the storage $name misses each of its files, new or loaded", async ({ open }) => {
  const directory = temporaryDirectory();
  for (const run of ["new", "loaded"]) {
    const stores = open(directory);
    await using node = await start({ state: {}, storage: stores, worker: false });
    await node.ready();
    if (run === "new") await node.takeSnapshot();
    const findLost = () =>
      stores.storage.findLostFile?.() ?? stores.snapshots.store.findLostFile?.();
    for (const path of readdirSync(directory).map((name) => join(directory, name))) {
      renameSync(path, `${path}.moved`);
      expect(findLost()).toBe(path);
      renameSync(`${path}.moved`, path);
    }
    expect(findLost()).toBeUndefined();
  }
});

test.each([
  { type: "file", ids: ["n1", "n2", "n3"] },
  { type: "sqlite", ids: ["n1"] },
])(
  "the service on $ids with the storage $type is saved and restored",
  async ({ type, ids }) => {
    const site = await Site.create();
    const httpOf = (id: string) => site.addressOf(id).http.replace("https://", "");
    const members = Object.fromEntries(
      ids.map((id) => [id, { peer: site.addressOf(id).peer, http: httpOf(id) }]),
    );
    site.env["QUORATE_ENDPOINTS"] = ids.map(httpOf).join();
    site.configure("~/old.json", { data: site.path("~/old/{id}"), members, storage: { type } });
    await site.start(ids, "~/old.json");
    await site.quorate("counter add hits 7");

    rmSync(site.path("~/old"), { recursive: true });

    const saved = [];
    for (const id of ids) {
      await until(() => site.logs[id]?.includes("quorate snapshot save FILE --stale") === true);
      await eventually(async () =>
        expect((await fetch(`http://${httpOf(id)}/readyz`)).ok).toBe(false),
      );
      expect((await fetch(`http://${httpOf(id)}/livez`)).ok).toBe(true);
      const output = await site.quorate(`snapshot save ~/${id} --stale --endpoints ${httpOf(id)}`);
      saved.push({ id, index: Number(/at index (\d+)/.exec(output)?.[1]) });
    }
    await site.stop(ids);
    const [latest] = saved.toSorted((one, other) => other.index - one.index);
    await site.quorate(`restore ~/${latest?.id} --data ~/new --id n1`);
    site.configure("~/new.json", { data: site.path("~/new"), members: { n1: members["n1"] } });
    await site.start(["n1"], "~/new.json");
    expect(await site.quorate("counter get hits")).toBe("7\n");
  },
  120_000,
);

test.each<[string, (data: string) => void]>([
  ["its directory is deleted", (data) => rmSync(data, { recursive: true })],
  ["its directory is moved", (data) => renameSync(data, `${data}.moved`)],
  ["its file is deleted", (data) => rmSync(pathOf(data, /database-0.sqlite$/))],
  ["its WAL is deleted", (data) => rmSync(pathOf(data, /open-wal$/))],
  ["its log is replaced", (data) => replaceByCopy(pathOf(data, /segment-0+1.log$/))],
])(
  "a database is saved after %s",
  async (_, lose) => {
    const site = await Site.create();
    const data = site.path("~/old");
    await using db = await openDatabase({ data, admin: 0 });
    await db.migrate(["create table orders (item, picture)"]);
    await db.sql`insert into orders values ('tea', randomblob(2000000))`;
    await db.node.takeSnapshot();
    await db.sql`insert into orders values ('milk', null)`;
    const rows = [{ item: "tea" }, { item: "milk" }];

    lose(data);

    await until(() => healthOf(db).conditions.some((condition) => condition.code === code));
    await expect(db.sql`insert into orders values ('late', null)`).rejects.toMatchObject({ code });
    await db.backup(site.path("~/plain.sqlite"));
    using plain = new DatabaseSync(site.path("~/plain.sqlite"));
    expect(plain.prepare("select item from orders").all()).toEqual(rows);
    await site.quorate(`snapshot save ~/saved --stale --endpoints ${db.node.adminUrl}`);
    await site.quorate("restore ~/saved --data ~/new");
    await using restored = await openDatabase({ data: site.path("~/new") });
    expect(await restored.sql`select item from orders`).toEqual(rows);
  },
  120_000,
);

test("a lone database is saved after a write in flight has cost it the leadership", async () => {
  const data = temporaryDirectory();
  const copy = join(temporaryDirectory(), "plain.sqlite");
  await using db = await openDatabase({ data, storage: files(data, { segmentBytes: 8192 }) });
  await db.migrate(["create table orders (picture)"]);
  await db.sql`insert into orders values ('tea')`;

  rmSync(data, { recursive: true, maxRetries: 5 });
  // This write needs a new segment, so it never completes. It is rejected if the check comes first.
  let isRejected = false;
  db.sql`insert into orders values (randomblob(100000))`.catch(() => (isRejected = true));
  await until(() => isRejected || db.node.raft.currentStatus().role !== "leader");

  await db.backup(copy);
  using plain = new DatabaseSync(copy);
  expect(plain.prepare("select picture from orders").all()).toEqual([{ picture: "tea" }]);
}, 120_000);

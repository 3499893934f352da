// Commands that read SQLite files. They reject files that may lack commits, and change no input.

import { copyFileSync, cpSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { crc32 } from "node:zlib";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { DatabaseFolder, storesIn } from "../../src/offline/storages.ts";
import { run } from "../support/run.ts";

const restore = (file: string) =>
  run(["restore", file, "--data", join(temporaryDirectory(), "data")], {});

test("a copy that has lost its WAL is rejected, also at a second attempt", async () => {
  const original = join(temporaryDirectory(), "shop.db");
  const copy = join(temporaryDirectory(), "shop.db");
  const database = new DatabaseSync(original);
  database.exec("create table t (a); pragma journal_mode = wal; insert into t values (1)");
  for (const suffix of ["", "-shm"]) copyFileSync(original + suffix, copy + suffix);
  database.close();

  expect((await restore(copy)).stderr).toContain('-wal" is missing');
  expect((await restore(copy)).stderr).toContain('-wal" is missing');
  expect((await restore(original)).exitCode).toBe(0);
});

test("the database in the directory of a node is rejected, and is not opened", async () => {
  const data = temporaryDirectory();
  await new DatabaseFolder(data).mark();
  const folder = new DatabaseFolder(data).path;
  const file = join(folder, "database-0.sqlite");
  const database = new DatabaseSync(file);
  database.exec("pragma journal_mode = wal; create table t (a)");
  database.close();
  const before = readdirSync(folder);

  expect((await restore(file)).stderr).toContain("quorate recover");
  expect(readdirSync(folder)).toEqual(before);
});

/** The time of the directory reveals files that were created and removed again. */
function contentOf(directory: string) {
  const digestOf = (name: string) => `${name} ${crc32(readFileSync(join(directory, name)))}`;
  const digests = readdirSync(directory).map(digestOf);
  return { digests, changedNs: statSync(directory, { bigint: true }).mtimeNs };
}

test.each([
  ["restore", restore],
  ["snapshot inspect", (file: string) => run(["snapshot", "inspect", file], {})],
])("%s writes nothing beside a backup, which may be on a read-only volume", async (_, read) => {
  const volume = temporaryDirectory();
  const file = join(volume, "shop #1?.db");
  const database = new DatabaseSync(file);
  database.exec("pragma journal_mode = wal; create table t (a)");
  database.close();
  const before = contentOf(volume);

  expect((await read(file)).exitCode).toBe(0);
  expect(contentOf(volume)).toEqual(before);
});

test("recover rejects a running node, and writes neither into nor beside a killed one", async () => {
  const running = temporaryDirectory();
  await using stores = storesIn("sqlite", running);
  await stores.storage.load();
  await stores.storage.initialise({ clusterName: "demo", nodeId: "n1", incarnation: "0a1b" });
  await stores.storage.writeMetadata(
    JSON.stringify({ clusterId: "c1", owner: "quorate", incarnation: "0a1b" }),
  );
  await stores.snapshots.load();
  const configuration = { voters: ["n1"], learners: [] };
  const writer = await stores.snapshots.create({
    clusterId: "c1",
    index: 1,
    term: 1,
    configuration,
  });
  await writer.write(Buffer.from("the state"));
  await writer.commit();
  const entries = [{ index: 1, term: 1, kind: "command", data: Uint8Array.of(1) }] as const;
  await stores.storage.write({ entries, hardState: { term: 1, votedFor: "n1" } });
  const recover = (data: string) =>
    run(["recover", "--data", data, "--into", join(temporaryDirectory(), "a/b"), "--yes"], {});
  expect((await recover(running)).stderr).toContain("QUORATE_DATA_LOCKED");

  const volume = temporaryDirectory();
  const killed = join(volume, "data");
  cpSync(running, killed, { recursive: true });
  const look = () => [contentOf(killed), statSync(volume, { bigint: true }).mtimeNs];
  const before = look();

  expect(await recover(killed)).toMatchObject({ exitCode: 0 });
  expect(look()).toEqual(before);
});

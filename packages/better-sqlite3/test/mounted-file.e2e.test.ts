// A container that mounts only the database file loses the default data directory with each update.

import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { run } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeEach, expect, test } from "vitest";
import { preload, Project } from "./support/project.ts";

const PROGRAM = `
  const db = require("better-sqlite3")("data/shop.db");
  db.exec("insert into t values ('new')");
  console.log(db.prepare("select a from t").pluck().all().join());`;

beforeEach(({ skip }) => {
  const { status } = spawnSync("unshare", ["-rm", "true"]);
  skip(status !== 0, "this user cannot create a mount namespace");
});

function newVolume(script = "create table t as select 'old' as a"): string {
  const volume = temporaryDirectory();
  using db = new DatabaseSync(join(volume, "shop.db"));
  db.exec(script);
  return volume;
}

/** Runs the program in a new folder, which mounts `part` of the volume. */
function runContainer(volume: string, part: string, variables: NodeJS.ProcessEnv) {
  const project = new Project();
  mkdirSync(project.path("data"));
  writeFileSync(project.path("data/shop.db"), "");
  writeFileSync(project.path("main.js"), PROGRAM);
  const script = `mount --bind "$0/${part}" data/${part} && exec "$1" main.js`;
  const env = { ...preload, QUORATE_DATABASE: "data/shop.db", ...variables };
  const place = { cwd: project.cwd, env };
  return run(["unshare", "-rm", "sh", "-c", script, volume, process.execPath], place);
}

test.for([
  ["with rows", undefined],
  ["without content", ""],
])("a mounted file %s is rejected before the archive is used", async ([, script]) => {
  const archive = temporaryDirectory();

  const variables = { QUORATE_ARCHIVE: archive, QUORATE_ARCHIVE_KEY: "none" };
  const running = runContainer(newVolume(script), "shop.db", variables);

  await expect(running).rejects.toThrow(/mount the directory.*set QUORATE_DATA/);
  expect(readdirSync(archive)).toEqual([]);
});

test("with a mounted folder, the next container has every write", async () => {
  const volume = newVolume();
  await runContainer(volume, ".", {});

  expect(await runContainer(volume, ".", {})).toContain("old,new,new");
});

test("with a mounted file and QUORATE_DATA, the next container has every write", async () => {
  const volume = newVolume();
  const variables = { QUORATE_DATA: temporaryDirectory() };
  await runContainer(volume, "shop.db", variables);

  expect(await runContainer(volume, "shop.db", variables)).toContain("old,new,new");
});

// The file exists exactly if its database does, and no tool finds an old copy under its name.

import { existsSync } from "node:fs";
import { join } from "node:path";
import { readOnlyDirectory, temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { writeMarker } from "../src/file/marker.ts";
import { readPlain, writePlain } from "./support/plain-files.ts";
import { Project } from "./support/project.ts";

test("a new database gets its file only when a program creates it", async () => {
  const program = new Project().start();

  const looking = program.run(({ Database }) => Database("shop.db", { fileMustExist: true }));
  await expect(looking).rejects.toMatchObject({ code: "SQLITE_CANTOPEN" });
  expect(await program.findsFile()).toBe(false);

  await program.open();
  expect(await program.findsFile()).toBe(true);
});

test("an imported file is moved aside with its WAL, and other tools fail on its name", async () => {
  const project = new Project();
  writePlain(project.file, "old");

  const program = await project.start().exec("insert into t values ('new')");

  expect(await program.values("select a from t")).toEqual(["old", "new"]);
  expect(readPlain(`${project.file}.before-quorate`)).toEqual(["old"]);
  expect(() => readPlain(project.file)).toThrow("file is not a database");
  await expect.poll(() => program.log).toContain("no longer a backup");
});

test("a template that is copied after the node's start is imported", async () => {
  const project = new Project();
  const program = project.start();
  expect(await program.findsFile()).toBe(false);

  writePlain(project.file, "template");

  expect(await program.values("select a from t")).toEqual(["template"]);
});

test("a marker without data is rejected, until a backup replaces it", async () => {
  const project = new Project();
  writeMarker(project.file);
  const program = project.start();

  await expect(program.open()).rejects.toThrow(/data is missing.*the marker with a backup/);
  expect(existsSync(project.path("shop.db.quorate/sqlite"))).toBe(false);

  await program.exit();
  writePlain(project.file, "backup");
  expect(await project.start().values("select a from t")).toEqual(["backup"]);
});

test("a marker without data is rejected if the archive is empty", async () => {
  const project = new Project();
  writeMarker(project.file);

  const program = project.start({ QUORATE_ARCHIVE: temporaryDirectory() });
  await expect(program.open()).rejects.toThrow("data is missing");
});

test("a file in a read-only folder needs QUORATE_DATA, and works with a warning", async () => {
  const project = new Project("export default {}");
  const file = join(readOnlyDirectory(), "shop.db");

  const without = project.start({ QUORATE_DATABASE: file });
  const opening = without.run(({ Database }, name) => Database(name), file);
  await expect(opening).rejects.toThrow("set QUORATE_DATA");

  const program = project.start({ QUORATE_DATABASE: file, QUORATE_DATA: "data" });
  await program.run(({ Database }, name) => Database(name).exec("create table t (a)"), file);
  await expect.poll(() => program.log).toContain("can't write the marker");
});

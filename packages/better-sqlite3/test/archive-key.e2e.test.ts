// The preload encrypts its archive if there's a key in the environment.

import { copyFileSync } from "node:fs";
import {
  anyArchiveKey,
  archiveKeys,
  filesContaining,
  keyFileWith,
} from "@quorate/testkit/archive-keys";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { preload, Project } from "./support/project.ts";

const WRITE = `require("better-sqlite3")("shop.db").exec("create table the_secret_recipe (a)");`;

test("a relative key file is used, and its path is made absolute for child processes", async () => {
  const project = new Project();
  const archive = temporaryDirectory();
  copyFileSync(keyFileWith(archiveKeys.right), project.path("archive.key"));
  const variables = { QUORATE_ARCHIVE: archive, QUORATE_ARCHIVE_KEY_FILE: "archive.key" };
  const script = `${WRITE} console.log(process.env.QUORATE_ARCHIVE_KEY_FILE);`;

  const ended = await project.launch(script, { ...preload, ...variables }).ended;

  expect(ended).toEqual({ exitCode: 0, output: `${project.path("archive.key")}\n` });
  expect(filesContaining(archive, "age-encryption.org/v1")).not.toEqual([]);
  expect(filesContaining(archive, "the_secret_recipe")).toEqual([]);
});

test("a key in the path variable stops the program, and isn't printed", async () => {
  const archive = temporaryDirectory();
  const variables = { QUORATE_ARCHIVE: archive, QUORATE_ARCHIVE_KEY_FILE: archiveKeys.right };

  const ended = await new Project().launch(WRITE, { ...preload, ...variables }).ended;

  expect(ended.exitCode).toBe(1);
  expect(ended.output).toMatch(/QUORATE_ARCHIVE_KEY_FILE: .*can't be read/);
  expect(ended.output).not.toMatch(anyArchiveKey);
});

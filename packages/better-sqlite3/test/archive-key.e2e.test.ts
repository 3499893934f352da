// Tests that the preload reads its archive key from the environment, and refuses to start without
// one.

import { copyFileSync, readdirSync } from "node:fs";
import {
  anyArchiveKey,
  archiveKeys,
  filesContaining,
  keyFileWith,
} from "@quorate/testkit/archive-keys";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { readPlain, writePlain } from "./support/plain-files.ts";
import { preload, Project } from "./support/project.ts";

const WRITE = `require("better-sqlite3")("shop.db").exec("create table the_secret_recipe (a)");`;
const keyless = { ...preload, QUORATE_ARCHIVE_KEY: undefined };

test("a relative key file is used, and its path is made absolute for child processes", async () => {
  const project = new Project();
  const archive = temporaryDirectory();
  copyFileSync(keyFileWith(archiveKeys.right), project.path("archive.key"));
  const variables = { QUORATE_ARCHIVE: archive, QUORATE_ARCHIVE_KEY_FILE: "archive.key" };
  const script = `${WRITE} console.log(process.env.QUORATE_ARCHIVE_KEY_FILE);`;

  const ended = await project.launch(script, { ...keyless, ...variables }).ended;

  expect(ended).toEqual({ exitCode: 0, output: `${project.path("archive.key")}\n` });
  expect(filesContaining(archive, "age-encryption.org/v1")).not.toEqual([]);
  expect(filesContaining(archive, "the_secret_recipe")).toEqual([]);
});

test("a key in the path variable stops the program, and isn't printed", async () => {
  const archive = temporaryDirectory();
  const variables = { QUORATE_ARCHIVE: archive, QUORATE_ARCHIVE_KEY_FILE: archiveKeys.right };

  const ended = await new Project().launch(WRITE, { ...keyless, ...variables }).ended;

  expect(ended.exitCode).toBe(1);
  expect(ended.output).toMatch(/QUORATE_ARCHIVE_KEY_FILE: .*can't be read/);
  expect(ended.output).not.toMatch(anyArchiveKey);
});

test.each(["false", "true"])(
  "a misspelled variable stops the program (standby: %s)",
  async (standby) => {
    const project = new Project();
    const archive = temporaryDirectory();
    writePlain(project.file, "old");
    const variables = {
      QUORATE_ARCHIVE: archive,
      QUORATE_ARCHIV_KEY: archiveKeys.right,
      QUORATE_STANDBY: standby,
    };

    const ended = await project.launch(WRITE, { ...keyless, ...variables }).ended;

    expect(ended.exitCode).toBe(1);
    expect(ended.output).toMatch(/QUORATE_ARCHIV_KEY is set[^]*rename it to QUORATE_ARCHIVE_KEY/);
    expect(readdirSync(archive)).toEqual([]);
    expect(readPlain(project.file)).toEqual(["old"]);
  },
);

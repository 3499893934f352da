// Output files: a regular file is replaced atomically, and links, pipes and devices are kept.

import { execFileSync } from "node:child_process";
import {
  chmodSync,
  lstatSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { writeOutputFile } from "../../src/files/output-file.ts";

test("a new file gets the given permissions, and an existing one keeps its own", async () => {
  const file = join(temporaryDirectory(), "file");
  await writeOutputFile(file, ["one"], 0o600);
  expect(statSync(file).mode & 0o777).toBe(0o600);
  chmodSync(file, 0o640);
  await writeOutputFile(file, ["two"], 0o600);
  expect([readFileSync(file, "utf8"), statSync(file).mode & 0o777]).toEqual(["two", 0o640]);
});

test("a file keeps its content if writing the new content fails", async () => {
  const directory = temporaryDirectory();
  const file = join(directory, "file");
  writeFileSync(file, "old");
  const broken = async function* () {
    yield "new";
    throw new Error("the connection was lost");
  };
  await expect(writeOutputFile(file, broken(), 0o600)).rejects.toThrow("the connection was lost");
  expect([readFileSync(file, "utf8"), readdirSync(directory)]).toEqual(["old", ["file"]]);
});

test("a symbolic link stays, and the file behind it is written, whether it exists or not", async () => {
  const directory = temporaryDirectory();
  const link = join(directory, "latest");
  symlinkSync("real", link);
  for (const text of ["one", "two"]) {
    await writeOutputFile(link, [text], 0o600);
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
    expect(readFileSync(join(directory, "real"), "utf8")).toBe(text);
  }
});

test("a pipe stays, and its reader gets the content", async () => {
  const pipe = join(temporaryDirectory(), "pipe");
  execFileSync("mkfifo", [pipe]);
  const [text] = await Promise.all([
    readFile(pipe, "utf8"),
    writeOutputFile(pipe, ["con", "tent"], 0o600),
  ]);
  expect(text).toBe("content");
  expect(lstatSync(pipe).isFIFO()).toBe(true);
});

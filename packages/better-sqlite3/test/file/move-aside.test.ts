// The old file and its WAL stay together, and nothing is overwritten or deleted.

import { linkSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { contentOf, writeMarker } from "../../src/file/marker.ts";
import { isInUse, replaceWithMarker } from "../../src/file/move-aside.ts";
import { readPlain, writePlain } from "../support/plain-files.ts";

function oldFile() {
  const file = join(temporaryDirectory(), "a.db");
  writePlain(file, "old");
  return { file, aside: `${file}.before-quorate` };
}

function expectMoved(file: string): void {
  const names = ["a.db", "a.db.before-quorate", "a.db.before-quorate-wal"];
  expect(readdirSync(dirname(file))).toEqual(names);
  expect(contentOf(file)).toBe("marker");
  expect(readPlain(`${file}.before-quorate`)).toEqual(["old"]);
}

test.for([0, 1, 2, 3])("a move that has crashed after %i steps is completed", async (count) => {
  const { file, aside } = oldFile();
  const steps = [
    () => linkSync(file, aside),
    () => linkSync(`${file}-wal`, `${aside}-wal`),
    () => writeMarker(file),
  ];
  for (const step of steps.slice(0, count)) step();

  await replaceWithMarker(file);

  expectMoved(file);
});

test("three nodes that move one file at once keep one copy", async () => {
  const { file } = oldFile();

  await Promise.all([file, file, file].map(replaceWithMarker));

  expectMoved(file);
});

test("the file of an earlier import is not overwritten", async () => {
  const { file, aside } = oldFile();
  writePlain(aside, "earlier");

  expect(await replaceWithMarker(file)).toBe(`${aside}-2`);

  expect([aside, `${aside}-2`].map(readPlain)).toEqual([["earlier"], ["old"]]);
});

test("an empty file is not kept", async () => {
  const file = join(temporaryDirectory(), "a.db");
  writeFileSync(file, "");

  await replaceWithMarker(file);

  expect(readdirSync(dirname(file))).toEqual(["a.db"]);
});

test("on Linux, a file is in use while a connection is open", () => {
  const { file } = oldFile();
  const db = new DatabaseSync(file, { readOnly: true });
  db.exec("select * from t");
  expect(isInUse(file)).toBe(process.platform === "linux");

  db.close();
  expect(isInUse(file)).toBe(false);
});

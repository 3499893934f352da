// A file that can't be examined isn't treated as missing. A symlink loop stands in for an I/O error.

import { lstatSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { manifestPathIn, readManifest, writeManifest } from "../../src/file/manifest.ts";
import { restoreMarker } from "../../src/file/marker.ts";
import { hasJournal } from "../../src/file/move-aside.ts";

test("the marker doesn't replace the application's file", () => {
  const directory = temporaryDirectory();
  const file = join(temporaryDirectory(), "app.db");
  writeManifest(directory, { path: file });
  symlinkSync(file, file);
  restoreMarker({ file, directory });
  expect(lstatSync(file).isSymbolicLink()).toBe(true);
});

test("neither a manifest nor a WAL is assumed to be missing", () => {
  const directory = temporaryDirectory();
  const file = join(directory, "app.db");
  for (const path of [manifestPathIn(directory), `${file}-wal`]) symlinkSync(path, path);
  expect(() => readManifest(directory)).toThrow("ELOOP");
  expect(() => hasJournal(file)).toThrow("ELOOP");
});

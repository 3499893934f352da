// No file under the program's name is ignored in silence, and a lost marker returns.

import { existsSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Database } from "@quorate/sqlite";
import { hashOfFile } from "@quorate/sqlite/internal";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test, vi } from "vitest";
import { contentOf, restoreMarker } from "../../src/file/marker.ts";
import { ProgramFile } from "../../src/file/program-file.ts";
import { recordPathIn } from "../../src/file/record.ts";
import type { Place } from "../../src/protocol.ts";
import { readPlain, writePlain } from "../support/plain-files.ts";

function newPlace(name = "a.db"): Place {
  return { file: join(temporaryDirectory(), name), directory: temporaryDirectory() };
}

/** Marks the file as a node does at each start, and returns the warnings. */
async function mark(
  place: Place,
  importedHash?: string,
  duringImport?: () => void,
): Promise<string[]> {
  const warnings: string[] = [];
  const node = { reportIncident: ({ detail }: { detail: string }) => warnings.push(detail) };
  const database = { node, engine: { summary: { catalog: { importedHash } } } };
  const file = new ProgramFile(place, new AbortController().signal);
  duringImport?.();
  await file.mark(database as unknown as Database);
  return warnings;
}

test("a file is rejected and left in place if the cluster has begun empty", async () => {
  const place = newPlace();
  writePlain(place.file, "old");

  await expect(mark(place)).rejects.toThrow("would be ignored");

  expect(readPlain(place.file)).toEqual(["old"]);
});

test("a file that its old server writes during the import is rejected at every start", async () => {
  const place = newPlace();
  writeFileSync(place.file, "imported");
  const hash = await hashOfFile(place.file, () => false);

  const marking = mark(place, hash, () => writeFileSync(place.file, "imported, and more"));

  await expect(marking).rejects.toThrow("would be ignored");
  await expect(mark(place, hash)).rejects.toThrow("would be ignored");
});

test("the record is durable before the marker, and the marker before the WAL goes", async () => {
  const place = newPlace();
  const { file, directory } = place;
  writePlain(file, "old");
  const syncs: unknown[] = [];
  using sync = vi.spyOn(nodeFileSystem, "syncDirectory");
  sync.mockImplementation(async (folder) => {
    const hasRecordAndWal = [recordPathIn(directory), `${file}-wal`].every(existsSync);
    if (hasRecordAndWal) syncs.push([folder, contentOf(file)]);
  });

  await mark(place, await hashOfFile(file, () => false));

  expect(syncs).toEqual([
    [directory, "plain"],
    [dirname(file), "plain"],
    [dirname(file), "marker"],
  ]);
});

test("an immovable file is reported at each start, and rejected once it changes", async () => {
  // Permissions do not stop root, but the limit on the length of a name does.
  const place = newPlace("a".repeat(245));
  writePlain(place.file, "old");
  const hash = await hashOfFile(place.file, () => false);

  expect(await mark(place, hash)).toEqual([expect.stringContaining("find an old copy")]);
  expect(await mark(place, hash)).toEqual([expect.stringContaining("find an old copy")]);

  writePlain(place.file, "changed");
  await expect(mark(place, hash)).rejects.toThrow("would be ignored");
});

test("a file of another name is rejected until the record is deleted", async () => {
  const place = newPlace();
  const renamed = { ...place, file: `${place.file}2` };
  const record = recordPathIn(place.directory);
  await mark(place);

  await expect(mark(renamed)).rejects.toMatchObject({ hint: expect.stringContaining(record) });

  rmSync(record);
  expect(await mark(renamed)).toEqual([]);
});

test("a corrupt record is reported with its remedy", async () => {
  const place = newPlace();
  writeFileSync(recordPathIn(place.directory), "{");

  await expect(mark(place)).rejects.toThrow(/cannot be read.*delete it/);
});

test("the folder of a new release gets the marker, but only if the database exists", async () => {
  const place = newPlace();
  const release = { ...newPlace("data/a.db"), directory: place.directory };
  restoreMarker(release);
  expect(contentOf(release.file)).toBe("none");

  await mark(place);
  restoreMarker(release);
  expect(contentOf(release.file)).toBe("marker");
});

test("the restored marker never replaces a file", async () => {
  const place = newPlace();
  await mark(place);
  writeFileSync(place.file, "a backup");

  restoreMarker(place);

  expect(contentOf(place.file)).toBe("plain");
});

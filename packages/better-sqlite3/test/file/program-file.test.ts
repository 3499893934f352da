// No file under the program's name is ignored in silence, and a lost marker returns.

import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Database } from "@quorate/sqlite";
import { hashOfFile } from "@quorate/sqlite/internal";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test, vi } from "vitest";
import { manifestPathIn } from "../../src/file/manifest.ts";
import { contentOf, restoreMarker } from "../../src/file/marker.ts";
import type { DatabasePaths } from "../../src/file/paths.ts";
import { DatabaseFile } from "../../src/file/program-file.ts";
import { readPlain, writePlain } from "../support/plain-files.ts";

function newPaths(name = "a.db"): DatabasePaths {
  return { file: join(temporaryDirectory(), name), directory: temporaryDirectory() };
}

/** Marks the file as a node does at each start, and returns the warnings. */
async function ensureMarker(
  paths: DatabasePaths,
  importedHash?: string,
  duringImport?: () => void,
): Promise<string[]> {
  const warnings: string[] = [];
  const node = { reportIncident: ({ detail }: { detail: string }) => warnings.push(detail) };
  const database = { node, engine: { summary: { catalog: { importedHash } } } };
  const file = new DatabaseFile(paths, new AbortController().signal);
  duringImport?.();
  await file.ensureMarker(database as unknown as Database);
  return warnings;
}

test("a file is rejected and left in place if the cluster has begun empty", async () => {
  const paths = newPaths();
  writePlain(paths.file, "old");

  await expect(ensureMarker(paths)).rejects.toThrow("would be ignored");

  expect(readPlain(paths.file)).toEqual(["old"]);
});

test("another file than the imported one is rejected, in every release's folder", async () => {
  const paths = newPaths();
  const release = { ...newPaths(), directory: paths.directory };
  writeFileSync(paths.file, "newer");
  writeFileSync(release.file, "newer");

  await expect(ensureMarker(paths, "other hash")).rejects.toThrow("would be ignored");
  await expect(ensureMarker(paths, "other hash")).rejects.toThrow("would be ignored");

  rmSync(paths.file);
  expect(await ensureMarker(paths, "other hash")).toEqual([]);
  await expect(ensureMarker(release, "other hash")).rejects.toThrow("would be ignored");
});

test("without QUORATE_DATA, any failure to write the marker rejects every start", async () => {
  const { file } = newPaths("a".repeat(245));
  const paths = { file, directory: `${file}.quorate` };
  mkdirSync(paths.directory);

  await expect(ensureMarker(paths)).rejects.toThrow(/can't replace .* marker/);
  await expect(ensureMarker(paths)).rejects.toThrow(/can't replace .* marker/);
});

test("a file that its old server writes during the import is rejected at every start", async () => {
  const paths = newPaths();
  writeFileSync(paths.file, "imported");
  const hash = await hashOfFile(paths.file, () => false);

  const marking = ensureMarker(paths, hash, () => writeFileSync(paths.file, "imported, and more"));

  await expect(marking).rejects.toThrow("would be ignored");
  await expect(ensureMarker(paths, hash)).rejects.toThrow("would be ignored");
});

test("the manifest is durable before the marker, and the marker before the WAL goes", async () => {
  const paths = newPaths();
  const { file, directory } = paths;
  writePlain(file, "old");
  const syncs: unknown[] = [];
  using sync = vi.spyOn(nodeFileSystem, "syncDirectory");
  sync.mockImplementation(async (folder) => {
    const hasManifestAndWal = [manifestPathIn(directory), `${file}-wal`].every(existsSync);
    if (hasManifestAndWal) syncs.push([folder, contentOf(file)]);
  });

  await ensureMarker(paths, await hashOfFile(file, () => false));

  expect(syncs).toEqual([
    [directory, "plain"],
    [dirname(file), "plain"],
    [dirname(file), "marker"],
  ]);
});

test("an immovable file is reported at each start, and rejected once it changes", async () => {
  // Permissions do not stop root, but the limit on the length of a name does.
  const paths = newPaths("a".repeat(245));
  writePlain(paths.file, "old");
  const hash = await hashOfFile(paths.file, () => false);

  expect(await ensureMarker(paths, hash)).toEqual([expect.stringContaining("stale copy")]);
  expect(await ensureMarker(paths, hash)).toEqual([expect.stringContaining("stale copy")]);

  writePlain(paths.file, "changed");
  await expect(ensureMarker(paths, hash)).rejects.toThrow("would be ignored");
});

test("a file of another name is rejected until the manifest is deleted", async () => {
  const paths = newPaths();
  const renamed = { ...paths, file: `${paths.file}2` };
  const manifest = manifestPathIn(paths.directory);
  await ensureMarker(paths);

  await expect(ensureMarker(renamed)).rejects.toMatchObject({
    hint: expect.stringContaining(manifest),
  });

  rmSync(manifest);
  expect(await ensureMarker(renamed)).toEqual([]);
});

test("a corrupt manifest is reported with its remedy", async () => {
  const paths = newPaths();
  writeFileSync(manifestPathIn(paths.directory), "{");

  await expect(ensureMarker(paths)).rejects.toThrow(/can't read .*delete the file/);
});

test("the folder of a new release gets the marker, but only if the database exists", async () => {
  const paths = newPaths();
  const release = { ...newPaths("data/a.db"), directory: paths.directory };
  restoreMarker(release);
  expect(contentOf(release.file)).toBe("none");

  await ensureMarker(paths);
  restoreMarker(release);
  expect(contentOf(release.file)).toBe("marker");
});

test("the restored marker never replaces a file", async () => {
  const paths = newPaths();
  await ensureMarker(paths);
  writeFileSync(paths.file, "a backup");

  restoreMarker(paths);

  expect(contentOf(paths.file)).toBe("plain");
});

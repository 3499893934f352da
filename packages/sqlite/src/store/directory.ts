// Helpers for naming and removing the store's files. The patterns here never match the engine's
// scratch files, whose names start with `open` or `scratch`.

import { basename, join } from "node:path";
import { QuorateError } from "@quorate/contracts";
import { type FileSystem, numbersIn } from "@quorate/storage-file/internal";
import { checksumsPath, databasePath } from "../pages/file-names.ts";
import { rebuildOrExport } from "../pages/remedies.ts";

/** The store's directory and the file system it's on. */
export type StoreDirectory = { readonly fileSystem: FileSystem; readonly directory: string };

export type Paths = { readonly pages: string; readonly checksums: string };

const generationName = /^database-(\d+)\.(?:sqlite|checksums)$/;
export const journalName: RegExp = /^journal-\d+$/;
export const temporaryName: RegExp = /^(?:database|received|saved)-.*\.tmp$/;

export function pathsOf({ directory }: StoreDirectory, generation: number): Paths {
  const name = { directory, generation };
  return { pages: databasePath(name), checksums: checksumsPath(name) };
}

/** Returns the journal path for the checkpoint at the given log index. */
export function journalPath({ directory }: StoreDirectory, index: number): string {
  return join(directory, `journal-${index}`);
}

/** Returns the temporary paths for a database that's being received. `id` identifies the writer. */
export function receivedPaths({ directory }: StoreDirectory, id: number): Paths {
  const start = join(directory, `received-${id}`);
  return { pages: `${start}.sqlite.tmp`, checksums: `${start}.checksums.tmp` };
}

/**
 * Returns the path of the file in which checkpoints preserve old pages for a reader. `id`
 * identifies the reader.
 */
export function savedPath({ directory }: StoreDirectory, id: number): string {
  return join(directory, `saved-${id}.tmp`);
}

/** Returns the paths of any files that are missing from a generation. */
export async function missingFiles(
  place: StoreDirectory,
  generation: number,
): Promise<readonly string[]> {
  const names = await place.fileSystem.list(place.directory);
  const paths = Object.values(pathsOf(place, generation));
  return paths.filter((path) => !names.includes(basename(path)));
}

/** Returns every generation that has at least one file on disk. */
export async function listGenerations({
  fileSystem,
  directory,
}: StoreDirectory): Promise<Set<number>> {
  return new Set(numbersIn(await fileSystem.list(directory), generationName));
}

export async function removeGenerationsExcept(
  place: StoreDirectory,
  kept: readonly number[],
): Promise<void> {
  for (const generation of await listGenerations(place)) {
    if (!kept.includes(generation)) await remove(place, Object.values(pathsOf(place, generation)));
  }
}

export async function removeMatching(place: StoreDirectory, pattern: RegExp): Promise<void> {
  const names = await place.fileSystem.list(place.directory);
  const paths = names
    .filter((name) => pattern.test(name))
    .map((name) => join(place.directory, name));
  await remove(place, paths);
}

/**
 * Removes files that are no longer needed. Errors are ignored, because the engine may already have
 * removed a file, and anything left over is cleaned up on the next startup.
 */
export async function remove(
  { fileSystem }: StoreDirectory,
  paths: readonly string[],
): Promise<void> {
  for (const path of paths) await fileSystem.remove(path).catch(() => undefined);
}

/**
 * Returns a `QUORATE_SNAPSHOT_CORRUPT` error for a missing or damaged file that the latest snapshot
 * depends on.
 */
export function unusableFile(details: {
  readonly file: string;
  readonly problem: string;
}): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: `${details.file} is part of the latest snapshot, but ${details.problem}.`,
    hint: rebuildOrExport(),
    details,
  });
}

// The names of the store's files, and their removal. The patterns here never match the scratch
// files of the engine, whose names begin with `open` or `scratch`.

import { basename, join } from "node:path";
import { QuorateError } from "@quorate/contracts";
import { type FileSystem, numbersIn } from "@quorate/storage-file/internal";
import { checksumsPath, databasePath } from "../pages/file-names.ts";
import { rebuildOrExport } from "../pages/remedies.ts";

/** The directory of the store, and the file system that contains it. */
export type StoreDirectory = { readonly fileSystem: FileSystem; readonly directory: string };

export type Paths = { readonly pages: string; readonly checksums: string };

const generationName = /^database-(\d+)\.(?:sqlite|checksums)$/;
export const journalName: RegExp = /^journal-\d+$/;
export const temporaryName: RegExp = /^(?:database|received|saved)-.*\.tmp$/;

export function pathsOf({ directory }: StoreDirectory, generation: number): Paths {
  const name = { directory, generation };
  return { pages: databasePath(name), checksums: checksumsPath(name) };
}

/** The journal of the checkpoint at this log index. */
export function journalPath({ directory }: StoreDirectory, index: number): string {
  return join(directory, `journal-${index}`);
}

/** The files of a database that is being received. `id` is the number of its writer. */
export function receivedPaths({ directory }: StoreDirectory, id: number): Paths {
  const start = join(directory, `received-${id}`);
  return { pages: `${start}.sqlite.tmp`, checksums: `${start}.checksums.tmp` };
}

/** The pages that checkpoints have saved for a reader. `id` is the number of that reader. */
export function savedPath({ directory }: StoreDirectory, id: number): string {
  return join(directory, `saved-${id}.tmp`);
}

/** Returns the paths of the files of a generation that do not exist. */
export async function missingFiles(
  place: StoreDirectory,
  generation: number,
): Promise<readonly string[]> {
  const names = await place.fileSystem.list(place.directory);
  const paths = Object.values(pathsOf(place, generation));
  return paths.filter((path) => !names.includes(basename(path)));
}

/** Returns the generations of which at least one file exists. */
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
 * Removes files that are no longer needed. Errors are ignored: the engine may have removed the file
 * already, and the next start removes what is left.
 */
export async function remove(
  { fileSystem }: StoreDirectory,
  paths: readonly string[],
): Promise<void> {
  for (const path of paths) await fileSystem.remove(path).catch(() => undefined);
}

/** Creates `QUORATE_SNAPSHOT_CORRUPT` for a file that the latest snapshot needs. */
export function unusableFile(details: {
  readonly file: string;
  readonly problem: string;
}): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: `${details.file} belongs to the latest snapshot, but ${details.problem}.`,
    hint: rebuildOrExport(),
    details,
  });
}

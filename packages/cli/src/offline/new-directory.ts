// Creates a data directory in a way that prevents a node from ever starting on a half-written one.
//
// The built-in storage adapters write to a temporary directory next to the target, which is then
// atomically renamed into place. A third-party adapter might use the path to derive some other
// location, so it has to write to the target directly. In that case, the directory's storage record
// marks it as unfinished if we crash partway through.

import fs, { mkdir, readdir, realpath, rename, rm, stat } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { codeOf, fullCodeOf, QuorateError, type StoreIdentity } from "@quorate/contracts";
import { invalidOption } from "@quorate/contracts/adapter-kit";
import { nodeFileSystem, pathExists } from "@quorate/storage-file/internal";
import { renameDurably } from "../files/output-file.ts";
import { lockDirectory, markUsed, listWithoutLockFiles } from "./claim.ts";
import type { Place } from "./old-stores.ts";
import { writeRecord } from "./storage-record.ts";
import { hasOnlyWaited } from "./waited-directory.ts";

export type NewDirectory = {
  readonly directory: string;
  /** The storage adapter's key in the adapter table. */
  readonly storage: string;
  /**
   * False if the storage adapter keeps its data outside the directory, in which case moving the
   * directory would lose the data.
   */
  readonly isMovable: boolean;
};

type Fill<Result> = (target: Place) => Promise<Result>;

const OCCUPIED = new Set(["QUORATE_DATA_LOCKED", "QUORATE_STORAGE_REJECTED/alreadyInitialised"]);

/** Creates the data directory for `into`, calling `fill` with an empty location to populate. */
export async function createDirectory<Result>(
  into: Place,
  fill: Fill<Result>,
): Promise<Result & NewDirectory> {
  const { storage } = into;
  const directory = resolve(into.directory);
  await rejectUsed(directory);
  const { ownType } = await storage.create(into.directory);
  if (ownType === undefined) {
    return { directory, storage: storage.type, ...(await fillInPlace(into, fill)) };
  }
  // Resolve symlinks first. Otherwise the rename would replace the link itself, and the data would
  // end up outside the volume it points to.
  const target = pathExists(directory) ? await realpath(directory) : directory;
  await rejectMountPoint(target);
  await nodeFileSystem.makeDirectory(dirname(target));
  await using scratch = await fs.mkdtempDisposable(`${target}.partial-`);
  const partial = join(scratch.path, "new");
  await mkdir(partial, { mode: 0o700 });
  const result = await fill({ directory: partial, storage });
  // Check again, because a process supervisor may have restarted the node during a long download.
  const content = await rejectUsed(target);
  if (content === "waited") await rename(target, join(scratch.path, "replaced"));
  await renameDurably(partial, target);
  return { directory, storage: storage.type, isMovable: true, ...result };
}

/**
 * Populates the target directory directly. The storage adapter gets the path exactly as the user
 * wrote it, just as it would from `start`.
 */
async function fillInPlace<Result>(into: Place, fill: Fill<Result>) {
  const { directory, storage } = into;
  const wasMissing = !pathExists(directory);
  await using _ = await lockDirectory(directory);
  // Another command may have written to the directory before we acquired the lock.
  if ((await listWithoutLockFiles(directory)).length > 0) throw notEmpty(directory);
  try {
    await writeRecord(directory, { storage: storage.type, state: "unfinished" });
    const before = await listWithoutLockFiles(directory);
    const result = await fill(into);
    const isMovable = (await listWithoutLockFiles(directory)).length > before.length;
    await markUsed(directory, storage.type, await identityAt(into));
    return { ...result, isMovable };
  } catch (error) {
    const names = await listWithoutLockFiles(directory);
    const created = wasMissing ? [directory] : names.map((name) => join(directory, name));
    for (const path of created) await rm(path, { recursive: true, force: true });
    throw OCCUPIED.has(fullCodeOf(error)) ? occupied(into, error) : error;
  }
}

async function identityAt({ directory, storage }: Place): Promise<StoreIdentity> {
  await using stores = await storage.create(directory);
  const { identity } = await stores.storage.load();
  if (identity !== undefined) return identity;
  throw new QuorateError({
    code: "QUORATE_STORAGE_FAILED",
    message: `the "${storage.type}" storage didn't persist the data that was written to it`,
    hint: "Test the storage adapter with `logStorageConformance`.",
  });
}

/**
 * Rejects unless the directory is missing, is empty, or belongs to a stopped node that never got
 * past waiting for a cluster.
 */
export async function rejectUsed(directory: string): Promise<"none" | "waited"> {
  const names = await readdir(directory).catch((error: unknown) => {
    if (codeOf(error) === "ENOENT") return [];
    // The path is a file, so treat it like a non-empty directory.
    if (codeOf(error) === "ENOTDIR") return [directory];
    throw error;
  });
  if (names.length === 0) return "none";
  const isReplaceable = await hasOnlyWaited(directory, names).catch((error: unknown) => {
    // If the store can't be read, assume that it contains data.
    throw codeOf(error) === "QUORATE_DATA_LOCKED" ? error : notEmpty(directory, error);
  });
  if (!isReplaceable) throw notEmpty(directory);
  return "waited";
}

/**
 * Rejects if the directory is a mount point, because the final rename wouldn't be able to replace
 * it.
 */
async function rejectMountPoint(directory: string): Promise<void> {
  const target = await stat(directory).catch(() => undefined);
  if (target === undefined) return;
  const parent = await stat(dirname(directory));
  if (target.dev === parent.dev) return;
  const message = `"${directory}" is a mount point, so it can't be replaced atomically`;
  const hint =
    `Use "${join(directory, "node")}" instead, both in this command and as the node's data ` +
    "directory.";
  throw invalidOption(message, hint);
}

function notEmpty(directory: string, cause?: unknown): QuorateError {
  return new QuorateError<string>({
    code: "QUORATE_CONFIG_INVALID",
    message: `"${directory}" already exists and isn't an empty directory`,
    hint:
      "If it contains up-to-date data, start the node that it belongs to. Otherwise, move it " +
      "aside or use a directory that doesn't exist yet. Existing files are never overwritten.",
    cause,
  });
}

function occupied({ directory, storage }: Place, cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_CONFIG_INVALID",
    message:
      `the "${storage.type}" storage keeps the data for "${directory}" in another location, ` +
      "which is in use or isn't empty",
    hint:
      "Existing data is never overwritten. Use a different directory, or a config file whose " +
      "`storage` section points to an empty location (pass it with `--into-config` for " +
      "`recover`, or `--config` for `restore`).",
    cause,
  });
}

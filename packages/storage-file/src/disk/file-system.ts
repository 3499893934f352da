// The file operations that the store needs, as a port. Tests implement it with faults and crashes.

import { constants, fdatasync, fsync, write } from "node:fs";
import { type FileHandle, mkdir, open, readdir, rename, unlink } from "node:fs/promises";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { codeOf } from "@quorate/contracts";
import { storageFailed } from "@quorate/contracts/adapter-kit";
import { type DirectoryLock, findHolder, lockDirectory, type LockName } from "./lock.ts";

/** An open file. Reads and writes have a position, and either complete or fail. */
export type OpenFile = {
  /** Fills `target` from `position` on. Returns the number of bytes read. */
  read(target: Uint8Array, position: number): Promise<number>;
  write(bytes: Uint8Array, position: number): Promise<void>;
  /** Makes the written data durable, with the metadata that is necessary to read it again. */
  datasync(): Promise<void>;
  sync(): Promise<void>;
  sizeBytes(): Promise<number>;
  close(): Promise<void>;
};

/**
 * `create` creates the file, and empties an existing one. `writeThrough` is for a file that is synced after every write.
 * Opening it makes its existing contents durable, which a previous process may have written without a sync. After that,
 * `datasync` covers only writes of this handle. If the system can write and sync in one call, it does. Close it
 * only when its writes have ended.
 */
export type OpenMode = "read" | "write" | "writeThrough" | "create";

export type FileSystem = {
  open(path: string, mode: OpenMode): Promise<OpenFile>;
  list(directory: string): Promise<readonly string[]>;
  /** Creates the directory and its missing parents durably, accessible only to this user. */
  makeDirectory(path: string): Promise<void>;
  rename(step: { readonly from: string; readonly to: string }): Promise<void>;
  remove(path: string): Promise<void>;
  /** Makes the creation, renaming and removal of files in the directory durable. */
  syncDirectory(path: string): Promise<void>;
  /**
   * Locks the directory for this store. A log and a snapshot store can share a directory, because their locks have different
   * names.
   */
  lock(directory: string, name: LockName): Promise<DirectoryLock>;
  /** Describes the holder of the lock; undefined if the directory is not locked. */
  holder(directory: string, name: LockName): Promise<string | undefined>;
};

/** The directory of a store. */
export type Place = { readonly fileSystem: FileSystem; readonly directory: string };
export type LockedPlace = Place & { readonly lock: DirectoryLock };

/** Bytes and their position in a file. */
export type FilePart = {
  readonly path: string;
  readonly position: number;
  readonly bytes: Uint8Array;
};

// Two calls need two round trips to the thread pool, half the cost of a small write. On Linux, O_DSYNC is equivalent to
// fdatasync. On other systems it may stop at the disk's cache, unlike Node's datasync.
const writesThrough = process.platform === "linux";
const flags: Readonly<Record<OpenMode, string | number>> = {
  read: "r",
  write: "r+",
  writeThrough: writesThrough ? constants.O_RDWR | constants.O_DSYNC : "r+",
  create: "w+",
};

// Yarn's Plug'n'Play replaces Node's file handles with its own, which cannot sync.
const isYarn = process.versions["pnp"] !== undefined;

/** Other users of the machine must not read the data of a cluster. */
const privateFile = 0o600;
const privateDirectory = 0o700;

/** The file system of the machine. */
export const nodeFileSystem: FileSystem = {
  open: openFile,
  list: async (directory) => readdir(directory),
  makeDirectory,
  rename: async ({ from, to }) => rename(from, to),
  remove: async (path) => unlink(path),
  syncDirectory,
  lock: lockDirectory,
  holder: findHolder,
};

/** Creates and locks a directory, and runs `load`. Releases the lock if that fails. */
export async function loadLocked<Loaded>(
  place: Place,
  name: LockName,
  load: (locked: LockedPlace) => Promise<Loaded>,
): Promise<Loaded> {
  await place.fileSystem.makeDirectory(place.directory);
  const lock = await place.fileSystem.lock(place.directory, name);
  return load({ ...place, lock }).catch(async (error: unknown) => {
    await lock.release();
    throw error;
  });
}

/** Throws if the lock was lost, because another store may then use the directory. */
export async function checkLock({ lock }: LockedPlace): Promise<void> {
  if (!(await lock.isHeld()))
    throw new Error("the lock file was removed from the directory while it was in use");
}

/** Keeps a file open while `work` runs. */
export async function withFile<Result>(
  fileSystem: FileSystem,
  { path, mode }: { readonly path: string; readonly mode: OpenMode },
  work: (file: OpenFile) => Promise<Result>,
): Promise<Result> {
  const file = await fileSystem.open(path, mode);
  try {
    return await work(file);
  } finally {
    await file.close();
  }
}

/** Returns the bytes of a file, at most `maxBytes`. Rejects with `QUORATE_STORAGE_FAILED`. */
export function readFile(
  fileSystem: FileSystem,
  path: string,
  maxBytes: number = Infinity,
): Promise<Uint8Array> {
  const read = async (file: OpenFile) =>
    readBytes(file, { position: 0, length: Math.min(maxBytes, await file.sizeBytes()) });
  return withFile(fileSystem, { path, mode: "read" }, read).catch(
    failedTo({ action: "read", path }),
  );
}

/** Returns `length` bytes, or fewer at the end of the file. */
export async function readBytes(
  file: OpenFile,
  span: { readonly position: number; readonly length: number },
): Promise<Uint8Array> {
  const bytes = new Uint8Array(span.length);
  return bytes.subarray(0, await file.read(bytes, span.position));
}

/** Creates a file durably from its parts. It gets its name only when it is complete. */
export async function createFile(
  fileSystem: FileSystem,
  path: string,
  parts: Iterable<Uint8Array>,
): Promise<void> {
  const temporary = `${path}.tmp`;
  try {
    await withFile(fileSystem, { path: temporary, mode: "create" }, async (file) => {
      let position = 0;
      for (const part of parts) {
        await file.write(part, position);
        position += part.length;
      }
      await file.sync();
    });
    await fileSystem.rename({ from: temporary, to: path });
  } catch (error) {
    // If the disk is full, this frees the space of the incomplete file.
    await fileSystem.remove(temporary).catch(() => undefined);
    throw error;
  }
  await fileSystem.syncDirectory(dirname(path));
}

/** Replaces bytes inside a file durably. This changes no metadata and needs no space. */
export function overwrite(
  fileSystem: FileSystem,
  { path, position, bytes }: FilePart,
): Promise<void> {
  return withFile(fileSystem, { path, mode: "write" }, async (file) => {
    await file.write(bytes, position);
    await file.datasync();
  });
}

/** Returns a handler for a rejection, which throws `QUORATE_STORAGE_FAILED`. */
export function failedTo(facts: {
  readonly action: string;
  readonly path: string;
}): (cause: unknown) => never {
  return (cause) => {
    throw storageFailed({ ...facts, cause });
  };
}

/** Returns the numbers in the names that match a pattern with one group, ascending. */
export function numbersIn(names: readonly string[], pattern: RegExp): readonly number[] {
  const numbers = names.flatMap((name) => pattern.exec(name)?.[1] ?? []).map(Number);
  return numbers.toSorted((left, right) => left - right);
}

async function openFile(path: string, mode: OpenMode): Promise<OpenFile> {
  const handle = await open(path, flags[mode], privateFile);
  const syncData = () => (isYarn ? promisify(fdatasync)(handle.fd) : handle.datasync());
  if (mode === "writeThrough") await syncData();
  return {
    async read(target, position) {
      let done = 0;
      while (done < target.length) {
        const { bytesRead } = await handle.read(
          target,
          done,
          target.length - done,
          position + done,
        );
        if (bytesRead === 0) break;
        done += bytesRead;
      }
      return done;
    },
    async write(bytes, position) {
      let done = 0;
      while (done < bytes.length) {
        const rest = done === 0 ? bytes : bytes.subarray(done);
        if (mode === "writeThrough") done += await writeDirectly(handle, rest, position + done);
        else done += (await handle.write(rest, 0, rest.length, position + done)).bytesWritten;
      }
    },
    datasync: async () => {
      if (mode !== "writeThrough" || !writesThrough) await syncData();
    },
    sync: async () => (isYarn ? promisify(fsync)(handle.fd) : handle.sync()),
    sizeBytes: async () => (await handle.stat()).size,
    close: async () => handle.close(),
  };
}

/** Returns the number of written bytes. Costs less than `FileHandle.write`, but `close` does not wait for it. */
function writeDirectly({ fd }: FileHandle, bytes: Uint8Array, position: number): Promise<number> {
  return new Promise((resolve, reject) => {
    write(fd, bytes, 0, bytes.length, position, (error, written) =>
      error === null ? resolve(written) : reject(error),
    );
  });
}

async function makeDirectory(path: string): Promise<void> {
  const firstMade = (await mkdir(path, { recursive: true, mode: privateDirectory })) ?? path;
  // A new directory is durable after a sync of its parent. Also sync the parents of existing directories: the process that
  // created them may have ended before its sync.
  for (
    let made = path;
    made.length >= firstMade.length && made !== dirname(made);
    made = dirname(made)
  ) {
    await syncDirectory(dirname(made)).catch((error: unknown) => {
      // The parent need not be readable, nor on a file system that can be synced.
      if (!["EACCES", "EINVAL", "EROFS", "ERR_ACCESS_DENIED"].includes(codeOf(error) ?? ""))
        throw error;
    });
  }
}

function syncDirectory(path: string): Promise<void> {
  return withFile(nodeFileSystem, { path, mode: "read" }, (directory) => directory.sync());
}

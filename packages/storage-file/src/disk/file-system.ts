// The file operations that the log and the snapshots use, and the durable steps built from them.
// `FileSystem` is an interface so that tests can replace the disk with one that fails and crashes.

import { constants, fdatasync, fsync, statSync, write } from "node:fs";
import { type FileHandle, mkdir, open, readdir, rename, statfs, unlink } from "node:fs/promises";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { codeOf } from "@quorate/contracts";
import { type StatFile, storageFailed } from "@quorate/contracts/adapter-kit";
import { type DirectoryLock, findHolder, lockDirectory, type LockName } from "./lock.ts";

/** An open file. A read or write is never partial: it completes or rejects. */
export type OpenFile = {
  /** Fills `target` from `position` on. Returns the number of bytes read. */
  read(target: Uint8Array, position: number): Promise<number>;
  write(bytes: Uint8Array, position: number): Promise<void>;
  /** Cuts the file, or extends it with zeros. Like a write, this is durable after a sync. */
  truncate(sizeBytes: number): Promise<void>;
  /** Makes the written data durable, with the metadata that is necessary to read it again. */
  datasync(): Promise<void>;
  /** Makes the written data and all metadata of the file durable. */
  sync(): Promise<void>;
  sizeBytes(): Promise<number>;
  close(): Promise<void>;
};

/**
 * How a file is opened.
 *
 * - `read` and `write` open an existing file.
 * - `create` creates the file, accessible only to this user, or empties an existing file.
 * - `writeThrough` is for a file that is synced after every write. If the system can write and sync
 *   in one call, it does, and `datasync` then covers only the writes of this handle. So opening the
 *   file syncs it once, in case a previous process crashed before its sync. Do not close the file
 *   while a write is in progress.
 */
export type OpenMode = "read" | "write" | "writeThrough" | "create";

export type FileSystem = {
  open(path: string, mode: OpenMode): Promise<OpenFile>;
  list(directory: string): Promise<readonly string[]>;
  /** Creates the directory and its missing parents durably, accessible only to this user. */
  makeDirectory(path: string): Promise<void>;
  rename(step: { readonly from: string; readonly to: string }): Promise<void>;
  remove(path: string): Promise<void>;
  /** Makes the creation, renaming and removal of files durable. Does nothing on Windows. */
  syncDirectory(path: string): Promise<void>;
  /**
   * Locks the directory for one store. A log and a snapshot store can share a directory, because
   * their locks have different names.
   */
  lock(directory: string, name: LockName): Promise<DirectoryLock>;
  /** Describes the holder of the lock; undefined if the directory is not locked. */
  holder(directory: string, name: LockName): Promise<string | undefined>;
  /** Returns the space that this user may still fill. A simulated disk may omit it. */
  freeBytes?(directory: string): Promise<number>;
  /** A simulated disk may omit it. */
  readonly stat?: StatFile;
};

/** The directory of a store, and the file system that contains it. */
export type Place = { readonly fileSystem: FileSystem; readonly directory: string };
export type LockedPlace = Place & { readonly lock: DirectoryLock };

/** Bytes and their position in a file. */
export type FilePart = {
  readonly path: string;
  readonly position: number;
  readonly bytes: Uint8Array;
};

// A separate sync needs a second round trip to the thread pool, which is half the cost of a small
// write. On Linux, O_DSYNC is as safe as fdatasync and saves that trip. On other systems O_DSYNC
// may stop at the disk's cache, where a loss of power would destroy the data.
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
const PRIVATE_FILE_PERMISSIONS = 0o600;
const PRIVATE_DIRECTORY_PERMISSIONS = 0o700;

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
  stat: statSync,
  async freeBytes(directory) {
    const { bavail, bsize } = await statfs(directory);
    return bavail * bsize;
  },
};

/** Creates and locks a directory, and runs `load`. Releases the lock if `load` fails. */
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

/**
 * Throws if the lock's file was removed, because a second store may then write to the directory.
 */
export async function checkLock({ lock }: LockedPlace): Promise<void> {
  if (!(await lock.isHeld())) {
    throw new Error("the lock file was removed from the directory while it was in use");
  }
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

/** Creates a file durably from its parts. After a crash, the file is complete or does not exist. */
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
      // Sync before the rename, or a loss of power could leave the final name on an incomplete
      // file.
      await file.sync();
    });
    await fileSystem.rename({ from: temporary, to: path });
  } catch (error) {
    // If the disk is full, this frees the space of the incomplete file.
    await fileSystem.remove(temporary).catch(() => undefined);
    throw error;
  }
  // Until the directory is synced, a loss of power can undo the rename.
  await fileSystem.syncDirectory(dirname(path));
}

/**
 * Replaces bytes inside a file and syncs them. This needs no disk space. It is not atomic: a crash
 * can leave a mix of old and new bytes.
 */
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
export function failedTo(details: {
  readonly action: string;
  readonly path: string;
}): (cause: unknown) => never {
  return (cause) => {
    throw storageFailed({ ...details, cause });
  };
}

/** Returns the numbers that the pattern's first group captures in the names, ascending. */
export function numbersIn(names: readonly string[], pattern: RegExp): readonly number[] {
  const numbers = names.flatMap((name) => pattern.exec(name)?.[1] ?? []).map(Number);
  return numbers.toSorted((left, right) => left - right);
}

async function openFile(path: string, mode: OpenMode): Promise<OpenFile> {
  const handle = await open(path, flags[mode], PRIVATE_FILE_PERMISSIONS);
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
        if (mode === "writeThrough") {
          done += await writeDirectly(handle, rest, position + done);
        } else {
          const { bytesWritten } = await handle.write(rest, 0, rest.length, position + done);
          done += bytesWritten;
        }
      }
    },
    truncate: async (sizeBytes) => handle.truncate(sizeBytes),
    datasync: async () => {
      if (mode !== "writeThrough" || !writesThrough) await syncData();
    },
    sync: async () => (isYarn ? promisify(fsync)(handle.fd) : handle.sync()),
    sizeBytes: async () => (await handle.stat()).size,
    close: async () => handle.close(),
  };
}

/**
 * Writes to the file descriptor and returns the number of bytes written. This is cheaper than
 * `FileHandle.write`, but `FileHandle.close` does not wait for it.
 */
function writeDirectly({ fd }: FileHandle, bytes: Uint8Array, position: number): Promise<number> {
  return new Promise((resolve, reject) => {
    write(fd, bytes, 0, bytes.length, position, (error, written) =>
      error === null ? resolve(written) : reject(error),
    );
  });
}

async function makeDirectory(path: string): Promise<void> {
  const options = { recursive: true, mode: PRIVATE_DIRECTORY_PERMISSIONS } as const;
  const firstMade = (await mkdir(path, options).catch(throwRealCause)) ?? path;
  // Until its parent is synced, a loss of power can remove a new directory with all its files. Sync
  // the parent even if the directory existed: its creator may have crashed before that sync.
  for (
    let made = path;
    made.length >= firstMade.length && made !== dirname(made);
    made = dirname(made)
  ) {
    await syncDirectory(dirname(made)).catch((error: unknown) => {
      // Ignore a parent that is not readable, or whose file system does not support a sync.
      if (!["EACCES", "EINVAL", "EROFS", "ERR_ACCESS_DENIED"].includes(codeOf(error) ?? "")) {
        throw error;
      }
    });
  }
}

/** Node reports EROFS, EDQUOT and EIO of a recursive `mkdir` as ENOENT. A plain one names them. */
async function throwRealCause(error: NodeJS.ErrnoException): Promise<never> {
  if (error.code !== "ENOENT" || error.path === undefined) throw error;
  try {
    await mkdir(error.path, PRIVATE_DIRECTORY_PERMISSIONS);
  } catch (cause) {
    // For a broken symbolic link, ENOENT is right.
    if (codeOf(cause) !== "EEXIST") throw cause;
  }
  throw error;
}

async function syncDirectory(path: string): Promise<void> {
  // Windows rejects this sync with EPERM. There, a loss of power can undo the latest renames.
  if (process.platform === "win32") return;
  await withFile(nodeFileSystem, { path, mode: "read" }, (directory) => directory.sync());
}

// The file operations used by the log and the snapshot store, plus crash-safe helpers built on
// them. `FileSystem` is an interface so that tests can simulate disk errors and crashes.

import { constants, fdatasync, fsync, statSync, write } from "node:fs";
import { type FileHandle, mkdir, open, readdir, rename, statfs, unlink } from "node:fs/promises";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { codeOf } from "@quorate/contracts";
import { type StatFile, storageFailed } from "@quorate/contracts/adapter-kit";
import { type DirectoryLock, findHolder, lockDirectory, type LockName } from "./lock.ts";

/** An open file. There are no short reads or writes: each call either completes or rejects. */
export type OpenFile = {
  /** Reads into `target`, starting at file offset `position`. Returns the number of bytes read. */
  read(target: Uint8Array, position: number): Promise<number>;
  write(bytes: Uint8Array, position: number): Promise<void>;
  /** True if `write` also flushes, so there's no need to call `datasync`. */
  readonly isWriteDurable?: boolean;
  /** Shrinks the file or extends it with zeros. The new size isn't durable until the next fsync. */
  truncate(sizeBytes: number): Promise<void>;
  /**
   * Flushes the file's data to disk, along with any metadata needed to read it back (fdatasync).
   */
  datasync(): Promise<void>;
  /** Flushes the file's data and all of its metadata to disk (fsync). */
  sync(): Promise<void>;
  sizeBytes(): Promise<number>;
  close(): Promise<void>;
};

/**
 * How to open a file.
 *
 * - `read` and `write` open an existing file.
 * - `create` creates a file that only the current user can access, or truncates an existing one.
 * - `writeThrough` is for files that are flushed after every write. Where the OS supports it, the
 *   write and the flush are a single system call, so `datasync` only covers writes made through
 *   this handle. The file is therefore flushed once on open, in case a previous process crashed
 *   with unflushed writes. Don't close the file while a write is in progress.
 */
export type OpenMode = "read" | "write" | "writeThrough" | "create";

export type FileSystem = {
  open(path: string, mode: OpenMode): Promise<OpenFile>;
  list(directory: string): Promise<readonly string[]>;
  /** Durably creates the directory and any missing parents. Only the current user gets access. */
  makeDirectory(path: string): Promise<void>;
  rename(step: { readonly from: string; readonly to: string }): Promise<void>;
  remove(path: string): Promise<void>;
  /** Fsyncs a directory so that creates, renames and deletes are durable. A no-op on Windows. */
  syncDirectory(path: string): Promise<void>;
  /**
   * Takes the named lock on a directory. The log and the snapshot store use different lock names so
   * that they can share a directory.
   */
  lock(directory: string, name: LockName): Promise<DirectoryLock>;
  /** Returns a description of the lock holder, or undefined if the directory isn't locked. */
  holder(directory: string, name: LockName): Promise<string | undefined>;
  /** Returns the disk space available to the current user. Optional for simulated disks. */
  freeBytes?(directory: string): Promise<number>;
  /** Optional for simulated disks. */
  readonly stat?: StatFile;
};

/** A store's directory and the file system it's on. */
export type Place = { readonly fileSystem: FileSystem; readonly directory: string };
export type LockedPlace = Place & { readonly lock: DirectoryLock };

export type FilePart = {
  readonly path: string;
  readonly position: number;
  readonly bytes: Uint8Array;
};

// Calling fdatasync separately takes a second round trip to the thread pool, which accounts for
// half the cost of a small write. On Linux, O_DSYNC avoids that and is just as safe. We don't use
// it on other platforms because the data may only reach the drive's cache and be lost in a power
// failure.
const writesThrough = process.platform === "linux";
const flags: Readonly<Record<OpenMode, string | number>> = {
  read: "r",
  write: "r+",
  writeThrough: writesThrough ? constants.O_RDWR | constants.O_DSYNC : "r+",
  create: "w+",
};

// Yarn Plug'n'Play replaces Node.js file handles with its own, which don't support fsync.
const isYarn = process.versions["pnp"] !== undefined;

/** Prevent other users on the host from reading the cluster's data. */
const PRIVATE_FILE_PERMISSIONS = 0o600;
const PRIVATE_DIRECTORY_PERMISSIONS = 0o700;

/** The real file system, backed by `node:fs`. */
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

/** Creates and locks a directory, then calls `load`. Releases the lock if `load` fails. */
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
 * Throws if the lock file has been deleted, since another store could now write to the directory.
 */
export async function checkLock({ lock }: LockedPlace): Promise<void> {
  if (!(await lock.isHeld())) {
    throw new Error("the lock file was deleted while the directory was in use");
  }
}

/** Opens a file, passes it to `work`, and closes it afterwards even if `work` fails. */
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

/**
 * Reads up to `maxBytes` from the start of a file. Rejects with `QUORATE_STORAGE_FAILED` on error.
 */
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

/** Reads `length` bytes, or fewer if the end of the file is reached first. */
export async function readBytes(
  file: OpenFile,
  span: { readonly position: number; readonly length: number },
): Promise<Uint8Array> {
  const bytes = new Uint8Array(span.length);
  return bytes.subarray(0, await file.read(bytes, span.position));
}

/**
 * Atomically and durably creates a file from `parts`. A crash never leaves a partial file at
 * `path`.
 */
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
      // Fsync before renaming. Otherwise a power failure could leave an incomplete file under the
      // final name.
      await file.sync();
    });
    await fileSystem.rename({ from: temporary, to: path });
  } catch (error) {
    // Delete the partial file to get its space back, in case the disk is full.
    await fileSystem.remove(temporary).catch(() => undefined);
    throw error;
  }
  // Fsync the directory too, or a power failure could undo the rename.
  await fileSystem.syncDirectory(dirname(path));
}

/**
 * Overwrites part of a file in place and flushes it, which works even when the disk is full. This
 * isn't atomic, so a crash can leave a mix of old and new bytes.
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

/** Returns a `catch` handler that rethrows the error as `QUORATE_STORAGE_FAILED`. */
export function failedTo(details: {
  readonly action: string;
  readonly path: string;
}): (cause: unknown) => never {
  return (cause) => {
    throw storageFailed({ ...details, cause });
  };
}

/**
 * Extracts a number from each name using the pattern's first group, and sorts them in ascending
 * order.
 */
export function numbersIn(names: readonly string[], pattern: RegExp): readonly number[] {
  const numbers = names.flatMap((name) => pattern.exec(name)?.[1] ?? []).map(Number);
  return numbers.toSorted((left, right) => left - right);
}

async function openFile(path: string, mode: OpenMode): Promise<OpenFile> {
  const handle = await open(path, flags[mode], PRIVATE_FILE_PERMISSIONS);
  const syncData = () => (isYarn ? promisify(fdatasync)(handle.fd) : handle.datasync());
  if (mode === "writeThrough") await syncData();
  return {
    isWriteDurable: mode === "writeThrough" && writesThrough,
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
    write: (bytes, position) =>
      mode === "writeThrough"
        ? writeDirectly(handle, bytes, position)
        : writeWithHandle(handle, bytes, position),
    truncate: async (sizeBytes) => handle.truncate(sizeBytes),
    datasync: async () => {
      if (mode !== "writeThrough" || !writesThrough) await syncData();
    },
    sync: async () => (isYarn ? promisify(fsync)(handle.fd) : handle.sync()),
    sizeBytes: async () => (await handle.stat()).size,
    close: async () => handle.close(),
  };
}

async function writeWithHandle(
  handle: FileHandle,
  bytes: Uint8Array,
  position: number,
): Promise<void> {
  for (let done = 0; done < bytes.length;) {
    done += (await handle.write(bytes, done, bytes.length - done, position + done)).bytesWritten;
  }
}

/**
 * Writes straight to the file descriptor. This is faster than `FileHandle.write`, but note that
 * `FileHandle.close` won't wait for the write to finish.
 */
function writeDirectly(handle: FileHandle, bytes: Uint8Array, position: number): Promise<void> {
  return new Promise((resolve, reject) => {
    write(handle.fd, bytes, 0, bytes.length, position, (error, written) => {
      if (error !== null) reject(error);
      else if (written === bytes.length) resolve();
      else resolve(writeDirectly(handle, bytes.subarray(written), position + written));
    });
  });
}

async function makeDirectory(path: string): Promise<void> {
  const options = { recursive: true, mode: PRIVATE_DIRECTORY_PERMISSIONS } as const;
  const firstMade = (await mkdir(path, options).catch(throwRealCause)) ?? path;
  // A new directory and everything in it can vanish in a power failure until its parent is fsynced.
  // Do this even if the directory already existed, since the process that created it may have
  // crashed before the fsync.
  for (
    let made = path;
    made.length >= firstMade.length && made !== dirname(made);
    made = dirname(made)
  ) {
    await syncDirectoryIfPossible(dirname(made));
  }
}

/** Fsyncs a directory, unless we can't read it or it's on a file system without fsync. */
export async function syncDirectoryIfPossible(path: string): Promise<void> {
  await syncDirectory(path).catch((error: unknown) => {
    if (!["EACCES", "EINVAL", "EROFS", "ERR_ACCESS_DENIED"].includes(codeOf(error) ?? "")) {
      throw error;
    }
  });
}

/**
 * A recursive `mkdir` in Node.js reports EROFS, EDQUOT and EIO as ENOENT, so retry non-recursively
 * to get the real error.
 */
async function throwRealCause(error: NodeJS.ErrnoException): Promise<never> {
  if (error.code !== "ENOENT" || error.path === undefined) throw error;
  try {
    await mkdir(error.path, PRIVATE_DIRECTORY_PERMISSIONS);
  } catch (cause) {
    // EEXIST means the path is a broken symlink, in which case the original ENOENT was correct.
    if (codeOf(cause) !== "EEXIST") throw cause;
  }
  throw error;
}

async function syncDirectory(path: string): Promise<void> {
  // Fsyncing a directory fails with EPERM on Windows, so a power failure there can undo recent
  // renames.
  if (process.platform === "win32") return;
  await withFile(nodeFileSystem, { path, mode: "read" }, (directory) => directory.sync());
}

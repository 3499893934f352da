// The file operations that the store needs, as a port. Tests implement it with faults and crashes.

import { constants, fdatasync, fsync } from "node:fs";
import { type FileHandle, mkdir, open, readdir, rename, unlink } from "node:fs/promises";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { codeOf } from "@quorate/contracts";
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
 * `datasync` covers only writes of this handle. If the system can write and sync in one call, it does.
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
const syncAll = (handle: FileHandle) => (isYarn ? promisify(fsync)(handle.fd) : handle.sync());
const syncData = (handle: FileHandle) => (isYarn ? promisify(fdatasync)(handle.fd) : handle.datasync());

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
  lock: async (directory, name) => lockDirectory(directory, name),
  holder: async (directory, name) => findHolder(directory, name),
};

/**
 * Returns the bytes of a file from `position` on: `length` bytes, or fewer at the end of the file. Without `length`, returns
 * all remaining bytes, up to `limit`.
 */
export async function readBytes(
  fileSystem: FileSystem,
  span: { readonly path: string; readonly position: number; readonly length?: number; readonly limit?: number },
): Promise<Uint8Array> {
  const file = await fileSystem.open(span.path, "read");
  try {
    const { position, limit = Number.POSITIVE_INFINITY } = span;
    const bytes = new Uint8Array(span.length ?? Math.min(limit, Math.max(0, (await file.sizeBytes()) - position)));
    return bytes.subarray(0, await file.read(bytes, span.position));
  } finally {
    await file.close();
  }
}

/** Creates a file durably. It gets its name only when it is complete. */
export async function createFile(fileSystem: FileSystem, path: string, bytes: Uint8Array): Promise<void> {
  const file = await fileSystem.open(`${path}.tmp`, "create");
  try {
    await file.write(bytes, 0);
    await file.sync();
  } finally {
    await file.close();
  }
  await fileSystem.rename({ from: `${path}.tmp`, to: path });
  await fileSystem.syncDirectory(dirname(path));
}

/** Replaces bytes inside a file durably. This changes no metadata and needs no space. */
export async function overwrite(
  fileSystem: FileSystem,
  { path, position, bytes }: { readonly path: string; readonly position: number; readonly bytes: Uint8Array },
): Promise<void> {
  const file = await fileSystem.open(path, "write");
  try {
    await file.write(bytes, position);
    await file.datasync();
  } finally {
    await file.close();
  }
}

async function openFile(path: string, mode: OpenMode): Promise<OpenFile> {
  const handle = await open(path, flags[mode], privateFile);
  if (mode === "writeThrough") await syncData(handle);
  return {
    async read(target, position) {
      let done = 0;
      while (done < target.length) {
        const { bytesRead } = await handle.read(target, done, target.length - done, position + done);
        if (bytesRead === 0) break;
        done += bytesRead;
      }
      return done;
    },
    async write(bytes, position) {
      let done = 0;
      while (done < bytes.length) {
        const { bytesWritten } = await handle.write(bytes, done, bytes.length - done, position + done);
        done += bytesWritten;
      }
    },
    datasync: async () => {
      if (mode !== "writeThrough" || !writesThrough) await syncData(handle);
    },
    sync: async () => syncAll(handle),
    sizeBytes: async () => (await handle.stat()).size,
    close: async () => handle.close(),
  };
}

async function makeDirectory(path: string): Promise<void> {
  const firstMade = (await mkdir(path, { recursive: true, mode: privateDirectory })) ?? path;
  // A new directory is durable after a sync of its parent. Also sync the parents of existing directories: the process that
  // created them may have ended before its sync.
  for (let made = path; made.length >= firstMade.length; made = dirname(made)) {
    await syncDirectory(dirname(made)).catch((error: unknown) => {
      if (codeOf(error) !== "EACCES") throw error;
    });
  }
}

async function syncDirectory(path: string): Promise<void> {
  const handle = await open(path, "r");
  try {
    await syncAll(handle);
  } finally {
    await handle.close();
  }
}

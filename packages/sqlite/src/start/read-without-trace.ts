// Lets SQLite read a user's database file without creating any files next to it. In WAL mode, even
// a read-only connection creates `-wal` and `-shm` files, which fails on a read-only volume.

import { createHash } from "node:crypto";
import { closeSync, openSync, readSync, realpathSync, rmSync, statSync } from "node:fs";
import { open } from "node:fs/promises";
import { setImmediate as nextTurn } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { pathExists } from "@quorate/storage-file/internal";
import { PAGE_BYTES } from "../pages/page.ts";

type Place = {
  /** Where to put a temporary copy, if the file can't be read in place. */
  readonly scratch: string;
  readonly isEnded: () => boolean;
};

const COPY_CHUNK_BYTES = 2 ** 20;

/** Calls `read` with a path or URL that SQLite can safely open read-only. */
export async function readWithoutTrace(
  from: string,
  place: Place,
  read: (location: string | URL) => Promise<void>,
): Promise<void> {
  const file = realpathSync(from);
  const hasWal = pathExists(`${file}-wal`);
  // The offsets come from section 1.3 of SQLite's "Database File Format".
  const header = readStart(file, 20);
  const pageBytes = header.readUInt16BE(16);
  const isInWalMode = header[19] === 2;
  if (!hasWal && !isInWalMode) return read(file);

  const before = versionOfFile(file);
  try {
    // Opening the file as immutable avoids a copy, but SQLite then ignores the WAL and can't change
    // the page size.
    if (!hasWal && pageBytes === PAGE_BYTES) {
      await read(new URL("?immutable=1", pathToFileURL(file)));
    } else {
      removeSqliteFile(place.scratch);
      for (const suffix of hasWal ? ["", "-wal"] : [""]) await copyPart(file, suffix, place);
      await read(place.scratch);
    }
  } finally {
    removeSqliteFile(place.scratch);
  }
  // Neither approach takes SQLite's file locks, so check that nothing wrote to the file while we
  // were reading it.
  if (versionOfFile(file) !== before) {
    throw new Error("another process modified it while it was being copied");
  }
}

/** Returns the hex-encoded SHA-256 hash of a SQLite file and its WAL. */
export async function hashOfFile(from: string, isEnded: () => boolean): Promise<string> {
  const file = realpathSync(from);
  const hash = createHash("sha256");
  for (const path of [file, `${file}-wal`].filter((each) => pathExists(each))) {
    for await (const chunk of chunksOf(path, isEnded)) hash.update(chunk);
  }
  return hash.digest("hex");
}

export function removeSqliteFile(path: string): void {
  for (const suffix of ["", "-wal", "-shm", "-journal"]) rmSync(path + suffix, { force: true });
}

/**
 * Copies the file in chunks, because `copyFile` can't be cancelled and would preserve a read-only
 * file's permissions.
 */
async function copyPart(file: string, suffix: string, { scratch, isEnded }: Place): Promise<void> {
  await using copy = await open(scratch + suffix, "w", 0o600);
  for await (const chunk of chunksOf(file + suffix, isEnded)) await copy.appendFile(chunk);
}

/**
 * Reads a file in chunks. It only yields to the event loop after a full chunk, so reading a small
 * file takes no time under a virtual clock.
 */
async function* chunksOf(path: string, isEnded: () => boolean): AsyncGenerator<Buffer> {
  const descriptor = openSync(path, "r");
  try {
    for (;;) {
      if (isEnded()) throw new Error("startup was aborted");
      const chunk = Buffer.alloc(COPY_CHUNK_BYTES);
      const length = readSync(descriptor, chunk);
      if (length === 0) return;
      yield chunk.subarray(0, length);
      if (length === chunk.length) await nextTurn();
    }
  } finally {
    closeSync(descriptor);
  }
}

/** Returns a fingerprint of the file and its WAL that changes with every commit and checkpoint. */
export function versionOfFile(file: string): string {
  const parts = [file, `${file}-wal`].map((path) => statSync(path, { throwIfNoEntry: false }));
  return parts.map((part) => (part?.size ? `${part.size} ${part.mtimeMs}` : "")).join();
}

/** Reads the start of a file, padding it with zeros if the file is shorter than `lengthBytes`. */
export function readStart(file: string, lengthBytes: number): Buffer {
  const start = Buffer.alloc(lengthBytes);
  const descriptor = openSync(file, "r");
  try {
    readSync(descriptor, start);
  } finally {
    closeSync(descriptor);
  }
  return start;
}

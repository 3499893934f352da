// The open files of a database: the database file and its checksums, the WAL and its index.
//
// Only the store writes checkpoints to the database file. SQLite would also copy the WAL into that
// file when its last connection closes, and so would any other program that opens the file after a
// crash. Both would copy writes that were never committed.
//
// So SQLite opens the file through a hard link, which is removed at once. It makes no checkpoint of
// a file that has moved, and other programs do not find a WAL that is named after the link.

import { closeSync, linkSync, openSync, rmSync, statSync } from "node:fs";
import { devNull } from "node:os";
import { join } from "node:path";
import type { DatabaseSync, DatabaseSyncOptions } from "node:sqlite";
import { QuorateError } from "@quorate/contracts";
import { StoreFiles } from "@quorate/contracts/adapter-kit";
import { lacksDescriptor } from "@quorate/contracts/internal";
import { storageLost } from "@quorate/raft/internal";
import { checksumsPath, databasePath, type FilesName } from "../pages/file-names.ts";
import { CHECKSUM_BYTES, PAGE_BYTES } from "../pages/page.ts";
import { nodeSqlite } from "../sql/node-sqlite.ts";
import { isCorruptionReport, sqlErrorOf } from "../sql/errors.ts";
import { OpenFile } from "./open-file.ts";
import { WalIndex } from "./wal-index.ts";

/** "Database File Format", section 4.1. */
const WAL_HEADER_BYTES = 32;
const FRAME_HEADER_BYTES = 24;
export const FRAME_BYTES: number = FRAME_HEADER_BYTES + PAGE_BYTES;
/** The most frames that are in memory while they move within the WAL. */
const MOVED_FRAMES = 256;
const CHECKSUMS_PER_READ = 65_536;

/** A version of a page: in a frame of the WAL, counted from 1, or else in the database file. */
export type PagePlace = { readonly pageNumber: number; readonly frame: number | undefined };

export class DatabaseFiles {
  readonly name: FilesName;
  readonly index: WalIndex;
  readonly #link: string;
  readonly #database: OpenFile;
  readonly #checksums: OpenFile;
  #wal: OpenFile;
  readonly #checksum = Buffer.alloc(CHECKSUM_BYTES);
  readonly #opened: { close(): void }[] = [];
  readonly #inPlace = new StoreFiles(statSync);
  readonly #onLost: ((file: string) => void) | undefined;

  /**
   * Begins with an empty WAL. The log of Raft has everything after the last checkpoint. `onLost`
   * receives the path of a file that `checkInPlace` misses. Another process needs another
   * `linkName`, because the WAL is named after it.
   */
  constructor(name: FilesName, onLost?: (file: string) => void, linkName = "open") {
    this.name = name;
    this.#onLost = onLost;
    this.#link = join(name.directory, linkName);
    try {
      removeScratchFiles(this.#link);
      this.#database = this.#own(new OpenFile(databasePath(name), "existing"));
      this.#checksums = this.#own(new OpenFile(checksumsPath(name), "existing"));
      this.#wal = this.#own(new OpenFile(`${this.#link}-wal`, "create"));
      // SQLite opens a WAL that is not empty before it reads page 1, which may be corrupted.
      this.#wal.write(new Uint8Array(WAL_HEADER_BYTES), 0);
      // SQLite would report a lack of space for this file as SQLITE_CANTOPEN, like any other cause.
      new OpenFile(`${this.#link}-shm`, "create").close();
      // SQLite rebuilds the index when its first connection opens. This idle connection keeps every
      // later connection from being the first.
      this.#own(this.#connect({ readOnly: true }, openWalDespiteCorruption));
      this.index = this.#own(new WalIndex(`${this.#link}-shm`));
      // SQLite has used the index of an older connection, which no header of this node would reach.
      if (this.index.file.stats.size === 0) throw stillOpen(databasePath(name));
      const files = [this.#database, this.#checksums, this.#wal, this.index.file];
      for (const { path } of files) this.#inPlace.add(path);
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** The modification time of the database file. */
  get modifiedMs(): number {
    return this.#database.stats.mtimeMs;
  }

  get walPath(): string {
    return this.#wal.path;
  }

  /**
   * Makes later connections read their frames from the WAL of another process. The index stays
   * private. Those connections must be read-only, and the caller must add no frames.
   */
  borrowWal(path: string): void {
    this.#inPlace.forget(this.#wal.path);
    rmSync(this.#wal.path);
    linkSync(path, this.#wal.path);
    this.#wal = this.#own(new OpenFile(this.#wal.path, "existing"));
    this.#inPlace.add(this.#wal.path);
  }

  /** Opens a connection. The caller closes it before these files. */
  connect(options: DatabaseSyncOptions): DatabaseSync {
    this.checkInPlace();
    return this.#connect(options, openWal);
  }

  /**
   * Throws `QUORATE_STORAGE_LOST` if another program has removed or replaced one of the files.
   *
   * A new connection opens the files by name. So it would write to another WAL than the engine
   * reads, and a leader would replicate wrong pages with matching checksums. A checkpoint would go
   * to a file that the next start does not find.
   */
  checkInPlace(): void {
    const lost = this.findLost();
    if (lost === undefined) return;
    this.#onLost?.(lost);
    throw storageLost(lost);
  }

  /** Returns the path of an open file that another program has removed or replaced. */
  findLost(): string | undefined {
    return this.#opened.length === 0 ? undefined : this.#inPlace.findLost();
  }

  #connect(options: DatabaseSyncOptions, prepare: typeof openWal): DatabaseSync {
    return connectThrough({ link: this.#link, name: this.name }, options, prepare);
  }

  read({ pageNumber, frame }: PagePlace, target: Uint8Array): void {
    if (frame === undefined) this.#database.read(target, (pageNumber - 1) * PAGE_BYTES);
    else this.#wal.read(target, endOfFrames(frame) - PAGE_BYTES);
  }

  /** Replaces a corrupted page in place. */
  overwrite({ pageNumber, frame }: PagePlace, page: Uint8Array): void {
    if (frame === undefined) this.#database.write(page, (pageNumber - 1) * PAGE_BYTES);
    else this.#wal.write(page, endOfFrames(frame) - PAGE_BYTES);
  }

  /** Returns the file that has a frame, or the database file. */
  pathOf(frame: number | undefined): string {
    return frame === undefined ? this.#database.path : this.#wal.path;
  }

  /** Passes the result of `storedChecksum` for each of the first pages, with few reads. */
  forEachChecksum(pageCount: number, visit: (pageNumber: number, checksum: number) => void): void {
    const bytes = Buffer.alloc(Math.min(pageCount, CHECKSUMS_PER_READ) * CHECKSUM_BYTES);
    for (let before = 0; before < pageCount; before += 1) {
      const offset = (before % CHECKSUMS_PER_READ) * CHECKSUM_BYTES;
      if (offset === 0) this.#checksums.read(bytes, before * CHECKSUM_BYTES);
      visit(before + 1, bytes.readUInt32LE(offset));
    }
  }

  /** Returns the checksum that a page had at the last checkpoint. */
  storedChecksum(pageNumber: number): number {
    this.#checksums.read(this.#checksum, (pageNumber - 1) * CHECKSUM_BYTES);
    return this.#checksum.readUInt32LE(0);
  }

  /**
   * Writes frames after the first `after` frames. They are invisible until a header includes them.
   *
   * The header of each frame stays empty. SQLite reads it only to recover from a crash, and the
   * next start deletes this WAL instead.
   */
  addFrames(after: number, { pageNumbers, bytes }: NewFrames): void {
    this.#wal.write(bytes, endOfFrames(after));
    this.index.add(after, pageNumbers);
  }

  /** Removes the first `dropped` frames, and moves the `kept` frames after them to the front. */
  dropFrames({ dropped, kept }: { readonly dropped: number; readonly kept: number }): void {
    this.index.sharedView?.revoke();
    const pageNumbers = this.index.pageNumbers(dropped, kept);
    const buffer = Buffer.allocUnsafe(Math.min(kept, MOVED_FRAMES) * FRAME_BYTES);
    for (let moved = 0; moved < kept; moved += MOVED_FRAMES) {
      const frames = buffer.subarray(0, (kept - moved) * FRAME_BYTES);
      this.#wal.read(frames, endOfFrames(dropped + moved));
      this.#wal.write(frames, endOfFrames(moved));
    }
    this.index.add(0, pageNumbers);
  }

  /** The frames for which the WAL has space, including those that no version uses. */
  get allocatedFrames(): number {
    return Math.floor(this.#wal.stats.size / FRAME_BYTES);
  }

  /** Returns the space beyond this many frames to the file system. */
  shrinkWal(frameCount: number): void {
    this.#wal.truncate(endOfFrames(frameCount));
  }

  /** Idempotent. */
  close(): void {
    if (this.#opened.length === 0) return;
    for (const resource of this.#opened.splice(0).toReversed()) resource.close();
    removeScratchFiles(this.#link);
  }

  /** Deletes the database file and its checksums, after a later generation has replaced them. */
  remove(): void {
    this.close();
    rmSync(databasePath(this.name), { force: true });
    rmSync(checksumsPath(this.name), { force: true });
  }

  #own<Resource extends { close(): void }>(resource: Resource): Resource {
    this.#opened.push(resource);
    return resource;
  }
}

/** Opens a connection through a hard link, which exists only meanwhile. */
export function connectThrough(
  { link, name }: { readonly link: string; readonly name: FilesName },
  options: DatabaseSyncOptions,
  prepare: typeof openWal = openWal,
): DatabaseSync {
  linkSync(databasePath(name), link);
  let connection: DatabaseSync | undefined;
  try {
    connection = new (nodeSqlite().DatabaseSync)(link, options);
    prepare(connection);
    return connection;
  } catch (error) {
    const cause = withRealCause(error);
    rmSync(link);
    connection?.close();
    throw cause;
  } finally {
    rmSync(link, { force: true });
  }
}

/** Removes a link to the database file, and the WAL and the index that are named after it. */
export function removeScratchFiles(link: string): void {
  for (const suffix of ["", "-wal", "-shm"]) rmSync(link + suffix, { force: true });
}

/** Frames that the engine writes itself, instead of SQLite. */
export class NewFrames {
  readonly pageNumbers: Uint32Array;
  readonly bytes: Uint8Array;

  constructor(pageNumbers: Uint32Array) {
    this.pageNumbers = pageNumbers;
    this.bytes = new Uint8Array(pageNumbers.length * FRAME_BYTES);
  }

  /** Returns the memory of the page in one of the frames, counted from 0. */
  page(position: number): Uint8Array {
    const end = (position + 1) * FRAME_BYTES;
    return this.bytes.subarray(end - PAGE_BYTES, end);
  }
}

/** The first read of a connection opens the WAL. */
function openWal(connection: DatabaseSync): void {
  connection.exec("pragma schema_version");
}

/** A node with a corrupted page 1 must start, so that it can fetch that page from a peer. */
function openWalDespiteCorruption(connection: DatabaseSync): void {
  try {
    openWal(connection);
  } catch (error) {
    if (!isCorruptionReport(sqlErrorOf(error).code)) throw error;
  }
}

/** SQLite reports a lack of file descriptors as SQLITE_CANTOPEN, like any other cause. */
function withRealCause(error: unknown): unknown {
  if (sqlErrorOf(error).code !== "SQLITE_CANTOPEN") return error;
  try {
    closeSync(openSync(devNull, "r"));
  } catch (cause) {
    if (lacksDescriptor(cause)) return cause;
  }
  return error;
}

function stillOpen(file: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_DATA_LOCKED",
    message: `another connection of this process has ${file} open`,
    hint: "close that connection, and start this node again",
    details: { file },
  });
}

function endOfFrames(frameCount: number): number {
  return WAL_HEADER_BYTES + frameCount * FRAME_BYTES;
}

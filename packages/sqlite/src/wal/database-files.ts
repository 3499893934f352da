// Manages a database's open files: the database file, its checksums, the WAL and the WAL index.
//
// Only the snapshot store is allowed to checkpoint into the database file. Normally SQLite would
// also copy the WAL into it when the last connection closes, and so would any other process that
// opened the file after a crash. Either could copy in writes that Raft never committed.
//
// To prevent that, SQLite opens the file through a hard link that we remove straight away. SQLite
// doesn't checkpoint a file that has moved, and other processes can't find the WAL because it's
// named after the link.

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

/** These sizes are defined in section 4.1 of SQLite's "Database File Format". */
const WAL_HEADER_BYTES = 32;
const FRAME_HEADER_BYTES = 24;
export const FRAME_BYTES: number = FRAME_HEADER_BYTES + PAGE_BYTES;
/** The maximum number of frames to buffer in memory when moving frames within the WAL. */
const MOVED_FRAMES = 256;
const CHECKSUMS_PER_READ = 65_536;

/**
 * Locates one version of a page. `frame` is a 1-based WAL frame number, or undefined if the page is
 * in the database file.
 */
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
   * Opens the files with an empty WAL, since everything after the last checkpoint can be replayed
   * from the Raft log. `onLost` is called with the path of any file that `checkInPlace` finds
   * missing. Each process must use a different `linkName`, because the WAL is named after it.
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
      // Write a blank header so that the WAL isn't empty. SQLite then opens the WAL before it reads
      // page 1, which may be corrupted.
      this.#wal.write(new Uint8Array(WAL_HEADER_BYTES), 0);
      // Create the index file ourselves, because SQLite would report a full disk as a generic
      // SQLITE_CANTOPEN.
      new OpenFile(`${this.#link}-shm`, "create").close();
      // SQLite rebuilds the WAL index whenever the first connection opens. Keep an idle connection
      // open so that later connections never trigger a rebuild.
      this.#own(this.#connect({ readOnly: true }, openWalDespiteCorruption));
      this.index = this.#own(new WalIndex(`${this.#link}-shm`));
      // If our index file is still empty, SQLite has reused the index from an older connection in
      // this process, and it would never see the headers we write.
      if (this.index.file.stats.size === 0) throw stillOpen(databasePath(name));
      const files = [this.#database, this.#checksums, this.#wal, this.index.file];
      for (const { path } of files) this.#inPlace.add(path);
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** The database file's modification time. */
  get modifiedMs(): number {
    return this.#database.stats.mtimeMs;
  }

  get walPath(): string {
    return this.#wal.path;
  }

  /**
   * Makes subsequent connections read frames from another process's WAL, while keeping a private
   * WAL index. Those connections must be read-only, and the caller must not add any frames.
   */
  borrowWal(path: string): void {
    this.#inPlace.forget(this.#wal.path);
    rmSync(this.#wal.path);
    linkSync(path, this.#wal.path);
    this.#wal = this.#own(new OpenFile(this.#wal.path, "existing"));
    this.#inPlace.add(this.#wal.path);
  }

  /** Opens a new connection, which the caller must close before closing these files. */
  connect(options: DatabaseSyncOptions): DatabaseSync {
    this.checkInPlace();
    return this.#connect(options, openWal);
  }

  /**
   * Throws `QUORATE_STORAGE_LOST` if another process has removed or replaced any of the files.
   *
   * New connections open the files by name, so they would end up writing to a different WAL from
   * the one the engine reads, and a leader would replicate the wrong pages with valid checksums.
   * Checkpoints would also go to a file that won't be there after a restart.
   */
  checkInPlace(): void {
    const lost = this.findLost();
    if (lost === undefined) return;
    this.#onLost?.(lost);
    throw storageLost(lost);
  }

  /**
   * Returns the path of an open file that another process has removed or replaced, if there is one.
   */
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

  /** Overwrites a corrupted page in place. */
  overwrite({ pageNumber, frame }: PagePlace, page: Uint8Array): void {
    if (frame === undefined) this.#database.write(page, (pageNumber - 1) * PAGE_BYTES);
    else this.#wal.write(page, endOfFrames(frame) - PAGE_BYTES);
  }

  /** Returns the WAL's path if `frame` is defined, and the database file's path otherwise. */
  pathOf(frame: number | undefined): string {
    return frame === undefined ? this.#database.path : this.#wal.path;
  }

  /**
   * Calls `visit` with the stored checksum of each of the first `pageCount` pages. This reads in
   * bulk, so it's cheaper than calling `storedChecksum` in a loop.
   */
  forEachChecksum(pageCount: number, visit: (pageNumber: number, checksum: number) => void): void {
    const bytes = Buffer.alloc(Math.min(pageCount, CHECKSUMS_PER_READ) * CHECKSUM_BYTES);
    for (let before = 0; before < pageCount; before += 1) {
      const offset = (before % CHECKSUMS_PER_READ) * CHECKSUM_BYTES;
      if (offset === 0) this.#checksums.read(bytes, before * CHECKSUM_BYTES);
      visit(before + 1, bytes.readUInt32LE(offset));
    }
  }

  /** Returns a page's checksum as of the last checkpoint. */
  storedChecksum(pageNumber: number): number {
    this.#checksums.read(this.#checksum, (pageNumber - 1) * CHECKSUM_BYTES);
    return this.#checksum.readUInt32LE(0);
  }

  /**
   * Writes new frames following the first `after` frames. Connections won't see them until a WAL
   * index header includes them.
   *
   * The frame headers are left blank. SQLite only reads those during crash recovery, which never
   * happens here because the WAL is deleted on startup.
   */
  addFrames(after: number, { pageNumbers, bytes }: NewFrames): void {
    this.#wal.write(bytes, endOfFrames(after));
    this.index.add(after, pageNumbers);
  }

  /**
   * Discards the first `dropped` frames and moves the next `kept` frames to the start of the WAL.
   */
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

  /** The number of frames that the WAL file has room for, including those that aren't in use. */
  get allocatedFrames(): number {
    return Math.floor(this.#wal.stats.size / FRAME_BYTES);
  }

  /** Truncates the WAL to `frameCount` frames to free up disk space. */
  shrinkWal(frameCount: number): void {
    this.#wal.truncate(endOfFrames(frameCount));
  }

  /** Closes the files and removes the WAL and its index. Safe to call more than once. */
  close(): void {
    if (this.#opened.length === 0) return;
    for (const resource of this.#opened.splice(0).toReversed()) resource.close();
    removeScratchFiles(this.#link);
  }

  /** Deletes the database file and its checksums once a newer generation has replaced them. */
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

/**
 * Opens a connection through a temporary hard link, which is removed again before this function
 * returns.
 */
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

/** Removes a hard link to the database file, along with the WAL and WAL index named after it. */
export function removeScratchFiles(link: string): void {
  for (const suffix of ["", "-wal", "-shm"]) rmSync(link + suffix, { force: true });
}

/** A buffer of WAL frames that the engine writes directly, bypassing SQLite. */
export class NewFrames {
  readonly pageNumbers: Uint32Array;
  readonly bytes: Uint8Array;

  constructor(pageNumbers: Uint32Array) {
    this.pageNumbers = pageNumbers;
    this.bytes = new Uint8Array(pageNumbers.length * FRAME_BYTES);
  }

  /** Returns a writable view of the page in the frame at `position` (0-based). */
  page(position: number): Uint8Array {
    const end = (position + 1) * FRAME_BYTES;
    return this.bytes.subarray(end - PAGE_BYTES, end);
  }
}

/** Forces SQLite to open the WAL, which it doesn't do until a connection's first read. */
function openWal(connection: DatabaseSync): void {
  connection.exec("pragma schema_version");
}

/**
 * Like `openWal`, but ignores corruption. A node has to be able to start even if page 1 is
 * corrupted, so that it can fetch the page from a peer.
 */
function openWalDespiteCorruption(connection: DatabaseSync): void {
  try {
    openWal(connection);
  } catch (error) {
    if (!isCorruptionReport(sqlErrorOf(error).code)) throw error;
  }
}

/**
 * SQLite reports running out of file descriptors as a generic SQLITE_CANTOPEN, so try opening a
 * file ourselves to find out whether that was the cause.
 */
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
    message: `another connection in this process already has "${file}" open`,
    hint: "close that connection, then restart this node",
    details: { file },
  });
}

function endOfFrames(frameCount: number): number {
  return WAL_HEADER_BYTES + frameCount * FRAME_BYTES;
}

// The port that stores snapshots of the state machine. They are written in chunks, become visible when they are complete and
// durable, and are read in chunks. Thesis chapter 5.

import type { Configuration } from "@quorate/core";

/** The last entry that a snapshot includes, and the configuration as of that entry. */
export type SnapshotPosition = {
  /**
   * The id of the cluster whose log has that entry. Index and term alone also match the logs of
   * other clusters. It has 1 to 256 characters; a store returns it unchanged.
   */
  readonly clusterId: string;
  /** At least 1. */
  readonly index: number;
  readonly term: number;
  readonly configuration: Configuration;
};

/** A complete, durable snapshot. */
export type StoredSnapshot = SnapshotPosition & {
  readonly sizeBytes: number;
  /**
   * CRC-32 of the whole content, as an unsigned number; see `crc32`. A store may omit it if only
   * reading everything would tell it, as with a database file. Then only `read` can detect damage.
   */
  readonly checksum?: number;
};

/** A snapshot whose checksum is known, because all its bytes passed through a writer. */
export type ChecksummedSnapshot = StoredSnapshot & { readonly checksum: number };

/**
 * Writes a new snapshot, which becomes visible when `commit` has resolved. After `commit` or `abort`, further calls of
 * `write` and `commit` reject with `QUORATE_CLOSED`.
 */
export type SnapshotWriter = {
  /** Number of bytes written so far. An interrupted transfer resumes at this offset. */
  readonly sizeBytes: number;
  /** Appends a chunk, which neither side modifies afterwards. Wait for each call before the next. */
  write(chunk: Uint8Array): Promise<void>;
  /**
   * Persists the snapshot and makes it the latest one. If it rejects, the previous snapshot stays the latest one and the
   * written data is deleted. Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the written data does not match `expected`, and with
   * `QUORATE_SNAPSHOT_STALE` if another writer has meanwhile committed a snapshot with the same or a higher index.
   */
  commit(expected?: {
    readonly sizeBytes: number;
    readonly checksum: number;
  }): Promise<StoredSnapshot>;
  /** Deletes the written data. Idempotent; does nothing after `commit`. */
  abort(): Promise<void>;
};

/** An open snapshot. It stays readable until it is closed, even after a newer snapshot has replaced it. */
export type SnapshotReader = {
  readonly snapshot: StoredSnapshot;
  /**
   * Returns up to `lengthBytes` bytes from `offsetBytes` on: fewer at the end, none after it. Rejects with
   * `QUORATE_SNAPSHOT_CORRUPT` if the stored bytes are damaged, and with `QUORATE_CLOSED` once the reader or the store is
   * closed.
   */
  read(offsetBytes: number, lengthBytes: number): Promise<Uint8Array>;
  /** Idempotent. */
  close(): Promise<void>;
};

/**
 * Storage of one server's snapshots.
 *
 * - At any time there is at most one latest snapshot; the previous one is deleted only after the new one is durable.
 * - After a crash, the latest snapshot is either the old or the new one, and complete. `load` deletes uncommitted snapshots.
 * - Several snapshots may be written and read at the same time: a server may create one while it receives another from the
 *   leader.
 * - Fail closed like `LogStorage`: after a failed write everything rejects with `QUORATE_STORAGE_FAILED` until the store is
 *   opened again. On a full disk, an adapter that can free the space of an unfinished snapshot may reject with
 *   `QUORATE_STORAGE_FULL` instead: it deletes that snapshot, and the store stays usable.
 */
export type SnapshotStore = {
  /**
   * Deletes unfinished snapshots, verifies the latest one and returns it. Called once, before any other method. Rejects with
   * `QUORATE_SNAPSHOT_CORRUPT` if the snapshot is damaged, and with `QUORATE_DATA_LOCKED` if another process has the store
   * open.
   */
  load(): Promise<StoredSnapshot | undefined>;
  /** Begins a snapshot. Rejects with `QUORATE_SNAPSHOT_STALE` unless its index is higher than that of the latest snapshot. */
  create(position: SnapshotPosition): Promise<SnapshotWriter>;
  /** Opens the latest snapshot. Resolves to undefined if the store has no snapshot. */
  openLatest(): Promise<SnapshotReader | undefined>;
  /** Aborts unfinished snapshots and releases all resources. Idempotent. Later calls reject with `QUORATE_CLOSED`. */
  close(): Promise<void>;
};

// The port that stores snapshots of the state machine. Thesis chapter 5.
//
// Snapshots are written and read in chunks. A snapshot becomes visible only when it is complete and
// durable.

import type { Configuration } from "@quorate/core";

/** The last entry that a snapshot includes, and the configuration as of that entry. */
export type SnapshotPosition = {
  /**
   * The id of the cluster whose log contains the entry, in 1 to 256 characters. Index and term
   * alone could also match the log of another cluster. A store returns the id unchanged.
   */
  readonly clusterId: string;
  /** At least 1. */
  readonly index: number;
  readonly term: number;
  /** Store it whole, such as in JSON. The loss of a field such as `ticket` allows two leaders. */
  readonly configuration: Configuration;
};

/** A complete, durable snapshot. */
export type StoredSnapshot = SnapshotPosition & {
  readonly sizeBytes: number;
  /**
   * The CRC-32 of the whole content, as `crc32` of the adapter kit computes it.
   *
   * A store may omit the checksum if it would have to read the whole content to compute it, as with
   * a database file. Only `read` can then detect corruption. The node computes the checksum while
   * it sends such a snapshot, because the core requires it in the last chunk.
   */
  readonly checksum?: number;
};

/** A snapshot whose checksum is known, because all its bytes passed through a writer. */
export type ChecksummedSnapshot = StoredSnapshot & { readonly checksum: number };

/**
 * Writes a new snapshot, which becomes visible when `commit` has resolved. After `commit` or
 * `abort`, `write` and `commit` reject with `QUORATE_CLOSED`.
 */
export type SnapshotWriter = {
  /** The number of bytes written so far. An interrupted transfer resumes at this offset. */
  readonly sizeBytes: number;
  /**
   * Appends a chunk. Neither the caller nor the store modifies the chunk afterwards. Wait for each
   * call before you make the next.
   */
  write(chunk: Uint8Array): Promise<void>;
  /**
   * Persists the snapshot and makes it the latest snapshot. If the call rejects, the written data
   * is deleted and the previous snapshot stays the latest.
   *
   * - Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the written data does not match `expected`.
   * - Rejects with `QUORATE_SNAPSHOT_STALE` if another writer has committed a snapshot with the
   *   same or a higher index.
   */
  commit(expected?: {
    readonly sizeBytes: number;
    readonly checksum: number;
  }): Promise<StoredSnapshot>;
  /** Deletes the written data. Idempotent; does nothing after `commit`. */
  abort(): Promise<void>;
};

/**
 * An open snapshot. It stays readable until it is closed, even after a newer snapshot has replaced
 * it.
 */
export type SnapshotReader = {
  readonly snapshot: StoredSnapshot;
  /**
   * Returns `lengthBytes` bytes, beginning at `offsetBytes`. Returns fewer bytes, or none, if the
   * snapshot ends earlier.
   *
   * Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the stored bytes are corrupted, and with
   * `QUORATE_CLOSED` if the reader or the store is closed. A store that overwrites its snapshot in
   * place rejects with `QUORATE_SNAPSHOT_STALE` if it could not keep the bytes for this reader.
   *
   * Corruption stops a leader that is sending the snapshot, unless the error is `retryable`. The
   * leader then reports it as a condition, and later opens a new reader.
   */
  read(offsetBytes: number, lengthBytes: number): Promise<Uint8Array>;
  /** Idempotent. */
  close(): Promise<void>;
};

/**
 * Stores the snapshots of one node.
 *
 * - The previous snapshot is deleted only after the new snapshot is durable.
 * - After a crash, the latest snapshot is either the previous or the new snapshot, and it is
 *   complete.
 * - Several snapshots may be written and read at the same time. For example, a node may take its
 *   own snapshot while it receives another from the leader.
 * - After a write has failed, every call rejects with `QUORATE_STORAGE_FAILED` until the store is
 *   opened again.
 * - On a full disk, or without a free file descriptor, a store may instead delete the unfinished
 *   snapshot, reject with `QUORATE_STORAGE_FULL`, and stay usable.
 */
export type SnapshotStore = {
  /**
   * Deletes unfinished snapshots, then verifies and returns the latest snapshot. Called once,
   * before any other method.
   *
   * Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the snapshot is corrupted, and with
   * `QUORATE_DATA_LOCKED` if another process has the store open. After that error, a node calls
   * `load` again for up to 30 s.
   */
  load(): Promise<StoredSnapshot | undefined>;
  /**
   * Begins a snapshot. Rejects with `QUORATE_SNAPSHOT_STALE` unless its index is higher than that
   * of the latest snapshot.
   */
  create(position: SnapshotPosition): Promise<SnapshotWriter>;
  /** Opens the latest snapshot. Resolves to undefined if the store has no snapshot. */
  openLatest(): Promise<SnapshotReader | undefined>;
  /** See `LogStorage.findLostFile`. */
  findLostFile?(): string | undefined;
  /**
   * Aborts unfinished snapshots and releases all resources. Idempotent. Later calls reject with
   * `QUORATE_CLOSED`.
   */
  close(): Promise<void>;
};

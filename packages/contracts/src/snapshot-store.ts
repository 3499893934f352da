// The interface for storing state machine snapshots (thesis chapter 5).
//
// Snapshots are written and read in chunks, and only become visible once they're complete and
// durable.

import type { Configuration } from "@quorate/core";

/**
 * Identifies the last entry included in a snapshot, along with the cluster configuration as of that
 * entry.
 */
export type SnapshotPosition = {
  /**
   * The ID of the cluster that the snapshot came from (1 to 256 characters). It's needed because
   * another cluster's log could have the same index and term. Stores must return it unchanged.
   */
  readonly clusterId: string;
  /** The index of the last entry in the snapshot. Always at least 1. */
  readonly index: number;
  readonly term: number;
  /**
   * Store the entire configuration, for example as JSON. Dropping a field such as `ticket` could
   * allow two leaders to be elected.
   */
  readonly configuration: Configuration;
};

/** A complete, durable snapshot. */
export type StoredSnapshot = SnapshotPosition & {
  readonly sizeBytes: number;
  /**
   * The CRC-32 of the entire snapshot, as computed by the adapter kit's `crc32`.
   *
   * A store can omit this if computing it would mean reading the whole snapshot, as with a database
   * file. In that case, corruption can only be detected by `read`, and the node computes the
   * checksum while sending the snapshot, because the core needs it for the final chunk.
   */
  readonly checksum?: number;
};

/**
 * A snapshot that's guaranteed to have a checksum, because all of its data went through a writer.
 */
export type ChecksummedSnapshot = StoredSnapshot & { readonly checksum: number };

/**
 * Writes a new snapshot, which becomes visible once `commit` resolves. After the writer has been
 * committed or aborted, `write` and `commit` reject with `QUORATE_CLOSED`.
 */
export type SnapshotWriter = {
  /** The number of bytes written so far. An interrupted transfer resumes from this offset. */
  readonly sizeBytes: number;
  /**
   * Appends a chunk, which neither the caller nor the store may modify afterwards. Wait for each
   * call to resolve before making the next one.
   */
  write(chunk: Uint8Array): Promise<void>;
  /**
   * Persists the snapshot and makes it the latest one. If the call rejects, the data written so far
   * is deleted and the previous snapshot remains the latest.
   *
   * - Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the data doesn't match `expected`.
   * - Rejects with `QUORATE_SNAPSHOT_STALE` if another writer has already committed a snapshot with
   *   the same or a higher index.
   */
  commit(expected?: {
    readonly sizeBytes: number;
    readonly checksum: number;
  }): Promise<StoredSnapshot>;
  /**
   * Deletes the data written so far. Safe to call more than once, and does nothing after `commit`.
   */
  abort(): Promise<void>;
};

/**
 * An open snapshot. It remains readable until it's closed, even if a newer snapshot replaces it.
 */
export type SnapshotReader = {
  readonly snapshot: StoredSnapshot;
  /**
   * Reads `lengthBytes` bytes starting at `offsetBytes`. Returns fewer bytes, possibly none, if the
   * range extends past the end of the snapshot.
   *
   * Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the stored data is corrupted, or `QUORATE_CLOSED` if
   * the reader or store is closed. A store that overwrites snapshots in place rejects with
   * `QUORATE_SNAPSHOT_STALE` if it couldn't preserve the data for this reader.
   *
   * If a leader hits corruption while sending a snapshot, it stops, unless the error is
   * `retryable`. In that case it reports a condition and tries again later with a new reader.
   */
  read(offsetBytes: number, lengthBytes: number): Promise<Uint8Array>;
  /** Releases the reader. Safe to call more than once. */
  close(): Promise<void>;
};

/**
 * Stores a single node's snapshots. Implementations must follow these rules:
 *
 * - The previous snapshot isn't deleted until the new one is durable.
 * - After a crash, the latest snapshot is a complete copy of either the previous one or the new
 *   one.
 * - Multiple snapshots can be read and written concurrently. For example, a node may take its own
 *   snapshot while receiving one from the leader.
 * - Once a write fails, every call rejects with `QUORATE_STORAGE_FAILED` until the store is
 *   reopened.
 * - If it runs out of disk space or file descriptors, the store may instead delete the unfinished
 *   snapshot, reject with `QUORATE_STORAGE_FULL` and remain usable.
 */
export type SnapshotStore = {
  /**
   * Cleans up any unfinished snapshots, then verifies and returns the latest one. Called once,
   * before any other method.
   *
   * Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the snapshot is corrupted, or `QUORATE_DATA_LOCKED`
   * if another process has the store open. If the store is locked, the node retries `load` for up
   * to 30 s.
   */
  load(): Promise<StoredSnapshot | undefined>;
  /**
   * Starts writing a new snapshot. Rejects with `QUORATE_SNAPSHOT_STALE` unless its index is higher
   * than the latest snapshot's.
   */
  create(position: SnapshotPosition): Promise<SnapshotWriter>;
  /** Opens the latest snapshot for reading, or resolves to undefined if there isn't one. */
  openLatest(): Promise<SnapshotReader | undefined>;
  /** See `LogStorage.findLostFile`. */
  findLostFile?(): string | undefined;
  /**
   * Aborts any unfinished snapshots and releases all resources. Safe to call more than once. Any
   * other method called afterwards rejects with `QUORATE_CLOSED`.
   */
  close(): Promise<void>;
};

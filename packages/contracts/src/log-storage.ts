// The interface for storing a node's persistent state: its identity, term, vote and log.
//
// Raft's safety depends on one guarantee: once `write` resolves, the data must survive a crash or
// power failure.

import type { Entry, EntryId, HardState, LogSummary } from "@quorate/core";

/**
 * Identifies the node that owns a store. Once the store holds a term or an entry, this never
 * changes. The node verifies it on every startup, because it must never use another node's votes or
 * log entries.
 */
export type StoreIdentity = {
  readonly clusterName: string;
  readonly nodeId: string;
  /**
   * A random ID generated when the store is created. If a node loses its disk, it comes back with a
   * different incarnation.
   */
  readonly incarnation: string;
};

/** The maximum length, in UTF-8 bytes, of the string passed to `LogStorage.writeMetadata`. */
export const maxMetadataBytes: number = 60 * 1024;

/** The persisted state returned by `LogStorage.load`. */
export type StoredState = {
  /** The node that owns the store, or undefined if `initialise` has never been called. */
  readonly identity: StoreIdentity | undefined;
  /**
   * The current term and vote, or `{ term: 0, votedFor: undefined }` if they've never been written.
   */
  readonly hardState: HardState;
  readonly log: LogSummary;
  /** All `configuration` entries in the log, in ascending index order. */
  readonly configurations: readonly Entry[];
  /** The last string passed to `writeMetadata`, or undefined if it has never been called. */
  readonly metadata: string | undefined;
};

/**
 * A single atomic update that can truncate the log, append entries and replace the hard state.
 *
 * After a crash, a write must be either fully present or entirely absent. If it's absent, all later
 * writes must be absent too.
 */
export type LogWrite = {
  /** The new term and vote. If omitted, the stored values are left unchanged. */
  readonly hardState?: HardState | undefined;
  /**
   * Deletes all entries from this index onwards before appending `entries`. The maximum value is
   * `lastIndex + 1`, which doesn't delete anything.
   */
  readonly truncateFrom?: number | undefined;
  /**
   * Zero or more consecutive entries to append. The first must directly follow the last entry left
   * after truncation.
   */
  readonly entries: readonly Entry[];
};

/** An inclusive range of log entries. */
export type LogRange = {
  readonly firstIndex: number;
  readonly lastIndex: number;
  /**
   * Limits the combined size of the returned entries' `data`. The first entry is always returned,
   * even if it exceeds the limit.
   */
  readonly maxBytes: number;
};

/**
 * The guarantees that an adapter provides. These are shown to users and verified by the conformance
 * suite.
 */
export type LogStorageSupports = {
  /** True if a write survives process crashes and power failures once it has resolved. */
  readonly durable: boolean;
  /**
   * True if the store reserves disk space in advance. It must then set `isDiskLow` before the disk
   * fills up, delay writes rather than failing them, and be able to open on a full disk.
   *
   * Defaults to false, which means that writes fail when the disk is full.
   */
  readonly reservesSpace?: boolean;
};

/**
 * Persists a single node's identity, term, vote and log.
 *
 * Calls must take effect in the order they're made, even when several are in flight.
 *
 * Once a write fails, every call must reject with `QUORATE_STORAGE_FAILED` until the store is
 * reopened. Never retry a failed fsync, because the operating system may already have discarded the
 * data it couldn't write.
 *
 * Entries and their data are shared rather than copied, so neither the caller nor the store may
 * modify them.
 *
 * @category Start here
 */
export type LogStorage = {
  readonly supports: LogStorageSupports;
  /**
   * True when there's only enough disk space left for terms, votes and in-flight writes. A leader
   * stops accepting new commands while this is set. Only provided by stores that support
   * `reservesSpace`.
   */
  readonly isDiskLow?: boolean;
  /**
   * The free space on the store's disk, if it has been measured within the last few megabytes of
   * writes. When there's plenty of space, the node snapshots less often for logs with large
   * entries.
   */
  readonly freeBytes?: number | undefined;
  /** The directory containing the store's files, if any. The dashboard shows its disk usage. */
  readonly directory?: string;
  /**
   * Opens the store and returns its persisted state. Called once, before any other method.
   *
   * Rejects with `QUORATE_LOG_CORRUPT` if the data is corrupted, or `QUORATE_DATA_LOCKED` if
   * another process has the store open. If the store is locked, the node retries `load` for up to
   * 30 s.
   */
  load(): Promise<StoredState>;
  /**
   * Persists the store's identity. May be called before or after the first writes.
   *
   * While the store's term and last index are both 0, this atomically replaces any earlier
   * identity, so that a mistyped name can be corrected. After that, it rejects with
   * `QUORATE_STORAGE_REJECTED/alreadyInitialised` if the store already has an identity.
   */
  initialise(identity: StoreIdentity): Promise<void>;
  /**
   * Applies a write, and resolves once it **and all earlier writes** are durable. The store may
   * batch queued writes into a single disk operation (group commit).
   *
   * The write must be a valid continuation of the log left by earlier writes. In any of the
   * following cases, it's rejected with `QUORATE_STORAGE_REJECTED/invalidWrite`, nothing changes,
   * and the store remains usable:
   *
   * - The entries' indexes aren't consecutive.
   * - An entry has a lower term than the preceding entry or base.
   * - `truncateFrom` is at or before the base, or greater than `lastIndex + 1`.
   *
   * If the disk is full, the write fails, unless the store supports `reservesSpace`. In that case
   * it waits until space is available or the store is closed, and reads keep working in the
   * meantime.
   */
  write(write: LogWrite): Promise<void>;
  /**
   * Atomically replaces the metadata, and resolves once it's durable. The metadata is a string of
   * up to `maxMetadataBytes` that the node stores alongside its log.
   *
   * It only changes about once a minute, so store it separately rather than including it in every
   * write.
   */
  writeMetadata(metadata: string): Promise<void>;
  /**
   * Returns the entries in a range. The result must reflect all earlier `write` calls, even those
   * that aren't durable yet, and none that were made later.
   *
   * Rejects with `QUORATE_OUT_OF_RANGE` if any part of the range is outside the log.
   */
  read(range: LogRange): Promise<readonly Entry[]>;
  /**
   * Deletes the log up to and including `base`, which is now covered by a durable snapshot. The
   * term, vote and identity aren't affected.
   *
   * - If the log contains an entry matching `base`'s index and term, the entries after it are kept.
   * - If `base` is beyond the last entry or its term doesn't match, the whole log is discarded and
   *   resumes after `base`.
   * - If `base.index` is at or before the current base, nothing changes, regardless of the term.
   *
   * Resolves once the compaction and all earlier writes are durable, although disk space may be
   * reclaimed later. Reads at or before `base.index` then reject with `QUORATE_OUT_OF_RANGE`.
   *
   * If earlier writes are blocked waiting for disk space, the store may delete durable entries up
   * to `base` without waiting for them. After a crash, the log's base may then be any of the
   * deleted entries.
   */
  compact(base: EntryId): Promise<void>;
  /**
   * Checks whether another program has deleted, moved or replaced any of the store's files, and
   * returns the affected path. If so, the node stops acknowledging anything and reports
   * `QUORATE_STORAGE_LOST`.
   *
   * Called every 1 to 3 s, before each vote, and after the store fails. Must not throw.
   */
  findLostFile?(): string | undefined;
  /**
   * Waits for all in-flight writes, including metadata, and then releases all resources. Safe to
   * call more than once. Any other method called afterwards rejects with `QUORATE_CLOSED`.
   */
  close(): Promise<void>;
};

// The port for the persistent state of a node: its identity, term, vote and log.
//
// Raft's safety depends on one guarantee: the data of a resolved `write` survives a crash and a
// loss of power.

import type { Entry, EntryId, HardState, LogSummary } from "@quorate/core";

/**
 * The node to which a store belongs. A node writes the identity once and checks it at every
 * start, because a node must never use the votes and entries of another node.
 */
export type StoreIdentity = {
  readonly clusterName: string;
  readonly nodeId: string;
  /**
   * A random id, chosen when the store is created. A node that lost its disk restarts with a new
   * incarnation.
   */
  readonly incarnation: string;
};

/** The maximum size of the argument of `LogStorage.writeMetadata`, in bytes of UTF-8. */
export const maxMetadataBytes: number = 60 * 1024;

/** The result of `LogStorage.load`. */
export type StoredState = {
  /** Undefined for a store that was never initialised. */
  readonly identity: StoreIdentity | undefined;
  /** `{ term: 0, votedFor: undefined }` if none was written yet. */
  readonly hardState: HardState;
  readonly log: LogSummary;
  /** All stored entries of kind `configuration`, ascending by index. */
  readonly configurations: readonly Entry[];
  /**
   * The string most recently passed to `writeMetadata`. Undefined if metadata was never written.
   */
  readonly metadata: string | undefined;
};

/**
 * One atomic change that truncates the log, appends entries, and replaces the hard state.
 *
 * After a crash, the store contains either the whole write, or no part of it and no later write.
 */
export type LogWrite = {
  /** The new term and vote. If it is omitted, the stored term and vote are kept. */
  readonly hardState?: HardState | undefined;
  /**
   * Deletes the entry at this index and all later entries, before `entries` are appended. The
   * maximum is `lastIndex + 1`, which deletes nothing.
   */
  readonly truncateFrom?: number | undefined;
  /**
   * Consecutive entries, possibly none. The first entry follows the last entry that remains after
   * the truncation.
   */
  readonly entries: readonly Entry[];
};

/** A range of the log, both ends inclusive. */
export type LogRange = {
  readonly firstIndex: number;
  readonly lastIndex: number;
  /**
   * The limit for the total length of the entries' `data`. The first entry is returned even if it
   * exceeds the limit.
   */
  readonly maxBytes: number;
};

/** The guarantees of an adapter. They are shown to users and checked by the conformance suite. */
export type LogStorageSupports = {
  /** True if a resolved write survives a crash of the process and a loss of power. */
  readonly durable: boolean;
  /**
   * True if the store reserves disk space in advance. Such a store sets `isDiskLow` before the
   * disk is full, delays writes instead of failing them, and can be opened on a full disk.
   *
   * Default false: a write to a full disk fails.
   */
  readonly reservesSpace?: boolean;
};

/**
 * Stores the identity, term, vote and log of one node.
 *
 * Calls take effect in the order in which they are made, even if several are in flight.
 *
 * After a write has failed, every call rejects with `QUORATE_STORAGE_FAILED` until the store is
 * opened again. A store must not retry a failed flush, because the operating system may have
 * discarded the data that it could not write.
 *
 * Entries and their bytes are shared without copying. Neither the caller nor the store modifies
 * them afterwards.
 */
export type LogStorage = {
  readonly supports: LogStorageSupports;
  /**
   * True while the remaining space suffices only for terms, votes and the writes in flight. A
   * leader then accepts no new commands. Only stores with `reservesSpace` have this property.
   */
  readonly isDiskLow?: boolean;
  /**
   * The free space of the store's disk, if it was measured during the latest megabytes of writes.
   * With ample space, a node takes fewer snapshots of a log of large entries.
   */
  readonly freeBytes?: number | undefined;
  /** The directory of the store's files, if it has one. The cluster page shows its disk use. */
  readonly directory?: string;
  /**
   * Opens the store and returns its state. Called once, before any other method.
   *
   * Rejects with `QUORATE_LOG_CORRUPT` if the data is corrupted, and with `QUORATE_DATA_LOCKED` if
   * another process has the store open. After that error, a node calls `load` again for up to 30 s.
   */
  load(): Promise<StoredState>;
  /**
   * Persists the identity of a new store, before or after the first writes. Rejects with
   * `QUORATE_STORAGE_REJECTED/alreadyInitialised` if the store already has an identity.
   */
  initialise(identity: StoreIdentity): Promise<void>;
  /**
   * Resolves when this write **and all earlier writes** are durable. A store may combine waiting
   * writes into one disk operation (group commit).
   *
   * Rejects with `QUORATE_STORAGE_REJECTED/invalidWrite`, changes nothing, and leaves the store
   * usable if the write does not continue the log that the earlier writes produce:
   *
   * - The indexes of the entries are not consecutive.
   * - An entry has a lower term than the entry or the base before it.
   * - `truncateFrom` is at or before the base, or greater than `lastIndex + 1`.
   *
   * On a full disk the write fails, unless the store has `reservesSpace`. Such a store delays
   * writes until there is space or until it is closed, and continues to serve reads.
   */
  write(write: LogWrite): Promise<void>;
  /**
   * Atomically replaces the metadata, a string of at most `maxMetadataBytes` that the node keeps
   * beside its log. Resolves when the metadata is durable.
   *
   * The metadata changes about once a minute. Store it separately, so that it does not enlarge
   * other writes.
   */
  writeMetadata(metadata: string): Promise<void>;
  /**
   * Returns the entries of a range. The result reflects every earlier call of `write`, durable or
   * not, and no later call.
   *
   * Rejects with `QUORATE_OUT_OF_RANGE` if the range is not inside the log.
   */
  read(range: LogRange): Promise<readonly Entry[]>;
  /**
   * Deletes the log up to and including `base`, which a durable snapshot now covers. The term, the
   * vote and the identity are kept.
   *
   * - If the log has an entry with the index and term of `base`, the later entries are kept.
   * - If `base` is after the last entry or has another term, the log becomes empty and continues
   *   after `base`.
   * - If `base.index` is at or before the current base, nothing changes, whatever the term.
   *
   * Resolves when the compaction and all earlier writes are durable. The disk space may be freed
   * later. Reads at or before `base.index` reject with `QUORATE_OUT_OF_RANGE`.
   *
   * While earlier writes wait for space, a store may delete durable entries up to `base` ahead of
   * those writes. After a crash, the base of the log may then be one of the deleted entries.
   */
  compact(base: EntryId): Promise<void>;
  /**
   * Returns the path of a file of this store that another program has deleted, moved or replaced.
   * The node then acknowledges nothing more, and reports `QUORATE_STORAGE_LOST`.
   *
   * Called every 1 to 3 s, before each vote, and after a failure of the store. Must not throw.
   */
  findLostFile?(): string | undefined;
  /**
   * Waits for all writes in flight, including metadata, and releases all resources. Idempotent.
   * Later calls of other methods reject with `QUORATE_CLOSED`.
   */
  close(): Promise<void>;
};

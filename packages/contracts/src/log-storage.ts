// The port for a server's persistent state: its identity, term, vote and log. Correctness depends on one guarantee: the data
// of a resolved `write` survives a crash and a loss of power.

import type { Entry, EntryId, HardState, LogSummary } from "@quorate/core";

/** The server that a store belongs to. Written once and checked at every start: a store must not be moved between servers. */
export type StoreIdentity = {
  readonly clusterName: string;
  readonly nodeId: string;
  /** A random id, chosen when the store is created. A server that lost its disk restarts with a new incarnation. */
  readonly incarnation: string;
};

/** Largest notes of a node in bytes; see `LogStorage.writeNotes`. */
export const maxNotesBytes: number = 60 * 1024;

/** The result of `load`. */
export type StoredState = {
  /** Undefined for a store that was never initialised. */
  readonly identity: StoreIdentity | undefined;
  /** `{ term: 0, votedFor: undefined }` if none was written yet. */
  readonly hardState: HardState;
  readonly log: LogSummary;
  /** All stored entries of kind `configuration`, ascending by index. */
  readonly configurations: readonly Entry[];
  /** The latest text of `writeNotes`; undefined if it was never called. */
  readonly notes: string | undefined;
};

/**
 * One atomic change: truncates the log, then appends entries, and replaces the hard state. After a crash the store contains
 * either the whole write or nothing of it and of later writes.
 */
export type LogWrite = {
  readonly hardState?: HardState | undefined;
  /**
   * Deletes the entry at this index and all after it, before `entries` are appended. At most `lastIndex + 1`, which deletes
   * nothing.
   */
  readonly truncateFrom?: number | undefined;
  /** Consecutive entries. The first one follows the last entry that remains after the truncation. May be empty. */
  readonly entries: readonly Entry[];
};

/** A range of the log, both ends inclusive. */
export type LogRange = {
  readonly firstIndex: number;
  readonly lastIndex: number;
  /** Stop before the sum of `data` lengths passes this many bytes, but return at least one entry. */
  readonly maxBytes: number;
};

/** The guarantees of an adapter. They are shown to users and checked by the conformance suite. */
export type LogStorageSupports = {
  /** A resolved write survives a crash of the process and loss of power. */
  readonly durable: boolean;
  /**
   * The store reserves disk space before it is needed. It reports early that space runs short, delays writes on a full disk
   * instead of failing, and can be opened on a full disk. Default false: a write to a full disk fails.
   */
  readonly reservesSpace?: boolean;
};

/**
 * Storage of one server's log.
 *
 * - `write` calls take effect in call order. Several may be in flight; each resolves when it **and all before it** are
 *   durable. An adapter may join waiting writes into one disk operation (group commit).
 * - `read` includes every write that was called before it, durable or not, and no write that was called after it.
 * - A write that does not match the log after the preceding writes (entries not consecutive, a term lower than the term
 *   before it or than the base's, `truncateFrom` outside the log or not behind the base) rejects with `QUORATE_WRITE_REFUSED`
 *   and changes nothing. The store stays usable.
 * - Fail closed: once a write has failed, every later call rejects with `QUORATE_STORAGE_FAILED` until the store is opened
 *   again. A failed flush is not retried: the operating system may have discarded the data that it could not write.
 * - A write to a full disk fails, unless the adapter `reservesSpace`. Such an adapter delays writes, in order, until there is
 *   space or the store is closed; reads continue.
 * - The caller does not copy entries and bytes that it passes in, and neither side modifies them afterwards.
 */
export type LogStorage = {
  readonly supports: LogStorageSupports;
  /**
   * True while the remaining space suffices only for terms, votes and writes in flight. A leader then accepts no new
   * commands. Only for adapters that reserve space.
   */
  readonly isShortOfSpace?: boolean;
  /**
   * Reads what is stored. Called once, before any other method. Rejects with `QUORATE_LOG_CORRUPT` if the data is damaged,
   * and with `QUORATE_DATA_LOCKED` if another process has the store open.
   */
  load(): Promise<StoredState>;
  /**
   * Persists the identity of a new store, before or after its first writes. Rejects with
   * `QUORATE_ALREADY_INITIALISED` if there is one.
   */
  initialise(identity: StoreIdentity): Promise<void>;
  write(write: LogWrite): Promise<void>;
  /**
   * Replaces the notes that the node keeps beside its log, atomically. Resolves when they are durable. Notes are text of at most
   * `maxNotesBytes` in UTF-8. They change about once a minute, and must not make other writes larger.
   */
  writeNotes(notes: string): Promise<void>;
  /** Returns the entries of a range. Rejects with `QUORATE_OUT_OF_RANGE` if the range is not inside the log. */
  read(range: LogRange): Promise<readonly Entry[]>;
  /**
   * Deletes the log up to and including `base`, whose content is now in a durable snapshot.
   *
   * If the log contains `base` with this term, the entries after it are kept. Otherwise (`base` is after the last entry, or
   * has another term) the log becomes empty and continues after `base`. A base at or before the current one changes nothing,
   * whatever its term. Term, vote and identity are kept.
   *
   * Takes effect in call order with `write`, and resolves when it and all preceding writes are durable. Disk space may be
   * freed later. Reads at or before `base.index` then reject with `QUORATE_OUT_OF_RANGE`.
   *
   * While preceding writes wait for space, an adapter may delete durable entries up to `base` ahead of them. After a crash,
   * its base may then be one of these entries.
   */
  compact(base: EntryId): Promise<void>;
  /** Waits for writes in flight, also of notes, and releases everything. Idempotent. Later calls reject with `QUORATE_CLOSED`. */
  close(): Promise<void>;
};

// Implements the port `LogStorage` with SQLite. This is the main thread's side: it validates calls
// and queues them until the worker (log-engine.ts) is free. The queued calls then become one
// transaction with one sync.
//
// After a failure of the disk, every call rejects until the store is opened again.

import { readdir } from "node:fs/promises";
import { join, resolve } from "node:path";
import type {
  Entry,
  EntryId,
  LogRange,
  LogStorage,
  LogWrite,
  StoredState,
  StoreIdentity,
} from "@quorate/contracts";
import {
  alreadyInitialised,
  check,
  checkBase,
  checkRange,
  checkStorageKind,
  checkWrite,
  portable,
  queueFull,
  schema,
  StoreLifecycle,
  writeTooLarge,
} from "@quorate/contracts/adapter-kit";
import { logDatabase, storageKind } from "../database/formats.ts";
import type { LogEngine } from "./log-engine.ts";
import { LogOutline } from "./log-outline.ts";
import {
  type LogOperation,
  type PackedEntries,
  packEntries,
  unpackEntries,
} from "./log-protocol.ts";
import { WorkerLink } from "../worker-link.ts";
import type { WorkerStart } from "../worker.ts";

/** The directory of the log, and its limits. All options except `directory` have a default. */
export type SqliteLogStorageOptions = {
  /**
   * The directory of the database, created if it does not exist. Each node needs its own
   * directory. It must be on a local disk, because SQLite's locks are unreliable over a network.
   */
  readonly directory: string;
  /**
   * Maximum bytes of queued writes. Further writes are rejected with `QUORATE_BUSY`. At least 1
   * MiB, default 256 MiB.
   */
  readonly maxQueuedBytes?: number | undefined;
  /**
   * Time without writes after which the write-ahead log is moved into the database. 1 to 60,000 ms,
   * default 100 ms.
   */
  readonly sealAfterMs?: number | undefined;
};

const mebibyte = 1024 * 1024;
/** A group accepts no further call above this size. */
const groupFullBytes = 4 * mebibyte;
/** SQLite accepts values of at most a billion bytes. */
const maxWriteBytes = 512 * mebibyte;
/** Memory of a queued entry in addition to its data. */
const entryOverheadBytes = 64;

const logOptions = schema.exactObject<SqliteLogStorageOptions>({
  directory: schema.text,
  maxQueuedBytes: schema.optional(schema.wholeNumber({ from: mebibyte })),
  sealAfterMs: schema.optional(schema.wholeNumber({ from: 1, to: 60_000 })),
});

/**
 * Returns a durable log storage in a SQLite database, for one node. `load` creates and locks the
 * database.
 *
 * A resolved `write` survives a crash of the process and a loss of power, provided that the disk
 * keeps the data that it has reported as synced.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option is out of its bounds.
 */
export function sqliteLogStorage(options: SqliteLogStorageOptions): LogStorage {
  const origin = { meta: import.meta, file: "log-storage", export: "sqliteLogStorage", options };
  return portable(openSqliteLogStorage(options), origin);
}

/** Like `sqliteLogStorage`, with a maximum number of database pages, to simulate a full disk. */
export function openSqliteLogStorage(
  options: SqliteLogStorageOptions,
  maxPages?: number,
): LogStorage {
  const hint = "Correct this option of the store. The options after it were not checked yet.";
  check(logOptions, { name: "", value: options, hint });
  return new SqliteLogStorage(options, maxPages);
}

/** A queued call. A read resolves with its entries. */
type Call = {
  readonly operation: LogOperation;
  readonly bytes: number;
  readonly result: PromiseWithResolvers<PackedEntries | undefined>;
};

type Link = WorkerLink<LogEngine>;
/** The state after a successful `load`. */
type LoadedLog = {
  readonly link: Link;
  readonly outline: LogOutline;
  readonly stored: StoredState;
};

class SqliteLogStorage implements LogStorage {
  readonly supports = { durable: true, reservesSpace: false };
  readonly #start: WorkerStart;
  readonly #maxQueuedBytes: number;
  readonly #sealAfterMs: number;
  readonly #lifecycle: StoreLifecycle<LoadedLog>;
  #identity: StoreIdentity | undefined;
  readonly #waiting: Call[] = [];
  #waitingBytes = 0;
  /** Resolves when all queued calls are done; undefined if the store is idle. */
  #working: Promise<void> | undefined;
  // Whether compacted rows remain to be deleted.
  #hasLeftovers = false;
  // Whether the write-ahead log was moved into the database after the last change.
  #isSealed = true;
  #sealTimer: NodeJS.Timeout | undefined;

  constructor(options: SqliteLogStorageOptions, maxPages: number | undefined) {
    const directory = resolve(options.directory);
    this.#start = {
      engine: "log",
      directory,
      file: join(directory, logDatabase.fileName),
      maxPages,
    };
    this.#maxQueuedBytes = options.maxQueuedBytes ?? 256 * mebibyte;
    this.#sealAfterMs = options.sealAfterMs ?? 100;
    this.#lifecycle = new StoreLifecycle(this.#start.file);
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "SqliteLogStorage";
  }

  async load(): Promise<StoredState> {
    const { link, stored } = await this.#lifecycle.load(async () => {
      const { directory } = this.#start;
      // Ignore errors here. The worker creates a missing directory and reports an unreadable
      // directory.
      const names = await readdir(directory).catch(() => []);
      checkStorageKind({ directory, names, kind: storageKind });
      const worker: Link = new WorkerLink(this.#start);
      const { hasLeftovers, ...found } = await worker.load();
      this.#identity = found.identity;
      this.#hasLeftovers = hasLeftovers;
      return { link: worker, stored: found, outline: new LogOutline(found.log) };
    });
    if (this.#hasLeftovers) this.#working ??= this.#work(link);
    return stored;
  }

  async initialise(identity: StoreIdentity): Promise<void> {
    this.#lifecycle.use();
    if (this.#identity !== undefined) throw alreadyInitialised(this.#identity);
    this.#identity = identity;
    await this.#enqueue({ type: "initialise", identity });
  }

  async write(write: LogWrite): Promise<void> {
    const { outline } = this.#lifecycle.use();
    checkWrite(outline, write);
    const { hardState, truncateFrom, entries } = write;
    const bytes = entries.reduce((sum, { data }) => sum + data.length + entryOverheadBytes, 0);
    if (bytes > maxWriteBytes) throw writeTooLarge({ bytes, maxBytes: maxWriteBytes });
    const queue = { queuedBytes: this.#waitingBytes + bytes, maxQueuedBytes: this.#maxQueuedBytes };
    // Always accept a write into an empty queue. Otherwise a write above the limit could never
    // succeed.
    if (this.#waitingBytes > 0 && queue.queuedBytes > queue.maxQueuedBytes) throw queueFull(queue);
    outline.write(write);
    await this.#enqueue(
      { type: "write", hardState, truncateFrom, entries: packEntries(entries) },
      bytes,
    );
  }

  async writeMetadata(metadata: string): Promise<void> {
    await this.#enqueue({ type: "metadata", metadata });
  }

  async read(range: LogRange): Promise<readonly Entry[]> {
    checkRange(this.#lifecycle.use().outline, range);
    const { firstIndex, lastIndex, maxBytes } = range;
    const packed = await this.#enqueue({ type: "read", firstIndex, lastIndex, maxBytes });
    return packed === undefined ? [] : unpackEntries(packed);
  }

  async compact(given: EntryId): Promise<void> {
    const { outline } = this.#lifecycle.use();
    checkBase(given);
    const base = { index: given.index, term: given.term };
    // Even a compaction without effect must resolve after the earlier calls, so it is queued too.
    if (base.index <= outline.base.index) await this.#enqueue({ type: "collect" });
    else await this.#enqueue({ type: "compact", base, keepsEntries: outline.compact(base) });
  }

  findLostFile(): string | undefined {
    return this.#lifecycle.loaded?.link.files.findLost();
  }

  close(): Promise<void> {
    clearTimeout(this.#sealTimer);
    return this.#lifecycle.close(async ({ link }) => {
      await this.#working;
      await link.close();
    });
  }

  #enqueue(operation: LogOperation, bytes = 0): Promise<PackedEntries | undefined> {
    const { link } = this.#lifecycle.use();
    const result: Call["result"] = Promise.withResolvers();
    this.#waiting.push({ operation, bytes, result });
    this.#waitingBytes += bytes;
    clearTimeout(this.#sealTimer);
    this.#working ??= this.#work(link);
    return result.promise;
  }

  /**
   * Sends groups to the worker until the queue is empty and all compacted rows are deleted. Then
   * schedules a seal.
   */
  async #work(link: Link): Promise<void> {
    // Wait for a microtask, so that the caller's next synchronous calls join the first group.
    await Promise.resolve();
    const isOpen = () => this.#lifecycle.failure === undefined && !this.#lifecycle.isClosed;
    while (this.#waiting.length > 0 || (this.#hasLeftovers && isOpen())) {
      await this.#sendGroup(link, this.#takeGroup());
    }
    this.#working = undefined;
    if (this.#isSealed || !isOpen()) return;
    // A failed seal fails the store, so the next call reports the error.
    const seal = () => void this.#enqueue({ type: "seal" }).catch(() => undefined);
    this.#sealTimer = setTimeout(seal, this.#sealAfterMs).unref();
  }

  /** Removes the calls of the next group from the queue. */
  #takeGroup(): readonly Call[] {
    let bytes = 0;
    const end = this.#waiting.findIndex((call) => {
      bytes += call.bytes;
      return bytes >= groupFullBytes;
    });
    return this.#waiting.splice(0, end < 0 ? this.#waiting.length : end + 1);
  }

  async #sendGroup(link: Link, calls: readonly Call[]): Promise<void> {
    const operations: LogOperation[] =
      calls.length > 0 ? calls.map(({ operation }) => operation) : [{ type: "collect" }];
    const buffers = operations.flatMap((each) =>
      each.type === "write" ? each.entries.bytes.buffer : [],
    );
    try {
      const { reads, hasLeftovers } = await link.call("run", [operations], buffers);
      this.#hasLeftovers = hasLeftovers;
      if (operations.some(({ type }) => type !== "read")) {
        this.#isSealed = operations.at(-1)?.type === "seal";
      }
      const found = reads.values();
      for (const { operation, result } of calls) {
        result.resolve(operation.type === "read" ? found.next().value : undefined);
      }
    } catch (error) {
      const failure = this.#lifecycle.fail(error);
      // Reads of this group reject with the corruption that was found; all other calls reject with
      // the failure of the store.
      for (const { operation, result } of calls) {
        result.reject(operation.type === "read" ? error : failure);
      }
      for (const { result } of this.#waiting.splice(0)) result.reject(failure);
    }
    this.#waitingBytes -= calls.reduce((sum, { bytes }) => sum + bytes, 0);
  }
}

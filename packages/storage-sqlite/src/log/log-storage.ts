// Implements `LogStorage` on top of SQLite. This half runs on the main thread, where it validates
// calls and queues them until the worker (log-engine.ts) is free. The queued calls are then
// committed as a single transaction with one fsync.
//
// After a disk failure, every call rejects until the store is reopened.

import { readdir } from "node:fs/promises";
import { join, resolve } from "node:path";
import { codeOf } from "@quorate/contracts";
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

/** Options for `sqliteLogStorage`. Only `directory` is required. */
export type SqliteLogStorageOptions = {
  /**
   * Where to store the database. Created if it doesn't exist. Each node needs its own directory,
   * which must be on a local disk because SQLite's locking is unreliable on network file systems.
   */
  readonly directory: string;
  /**
   * How many bytes of writes can be queued before further writes are rejected with `QUORATE_BUSY`.
   * Must be at least 1 MiB, and defaults to 256 MiB.
   */
  readonly maxQueuedBytes?: number | undefined;
  /**
   * How long to wait after the last write before checkpointing the write-ahead log into the
   * database. Must be between 1 and 60,000 ms, and defaults to 100 ms.
   */
  readonly sealAfterMs?: number | undefined;
};

const mebibyte = 1024 * 1024;
/** A group stops accepting calls once it reaches this size. */
const groupFullBytes = 4 * mebibyte;
/** Stays below SQLite's limit of one billion bytes per value. */
const maxWriteBytes = 512 * mebibyte;
/** The estimated memory used by each queued entry, not counting its data. */
const entryOverheadBytes = 64;

const logOptions = schema.exactObject<SqliteLogStorageOptions>({
  directory: schema.filePath,
  maxQueuedBytes: schema.optional(schema.wholeNumber({ from: mebibyte })),
  sealAfterMs: schema.optional(schema.wholeNumber({ from: 1, to: 60_000 })),
});

/**
 * Returns a durable, SQLite-backed log storage for one node. The database is created and locked
 * when `load` is called.
 *
 * Once `write` resolves, the data will survive a process crash or power failure, as long as the
 * disk honours fsync.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option is out of range.
 */
export function sqliteLogStorage(options: SqliteLogStorageOptions): LogStorage {
  const origin = { meta: import.meta, file: "log-storage", export: "sqliteLogStorage", options };
  return portable(openSqliteLogStorage(options), origin);
}

/** Like `sqliteLogStorage`, but can cap the number of database pages to simulate a full disk. */
export function openSqliteLogStorage(
  options: SqliteLogStorageOptions,
  maxPages?: number,
): LogStorage {
  const hint = "Fix this storage option. Any options after it haven't been checked yet.";
  check(logOptions, { name: "", value: options, hint });
  return new SqliteLogStorage(options, maxPages);
}

/** A queued call. For reads, `result` resolves with the entries. */
type Call = {
  readonly operation: LogOperation;
  readonly bytes: number;
  readonly result: PromiseWithResolvers<PackedEntries | undefined>;
};

type Link = WorkerLink<LogEngine>;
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
  #term = 0;
  readonly #waiting: Call[] = [];
  #waitingBytes = 0;
  /** Resolves once all queued calls have finished. Undefined while the store is idle. */
  #working: Promise<void> | undefined;
  // True if there are compacted rows still waiting to be deleted.
  #hasLeftovers = false;
  // True if the write-ahead log has been checkpointed since the last change.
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

  /** Stops Vue from wrapping this object in a proxy, which would break access to private fields. */
  get [Symbol.toStringTag](): string {
    return "SqliteLogStorage";
  }

  async load(): Promise<StoredState> {
    const { link, stored } = await this.#lifecycle.load(async () => {
      const { directory } = this.#start;
      const names = await readdir(directory).catch((error: unknown) => {
        // The worker creates a missing directory, or explains why it can't. After any other error,
        // the directory might contain another adapter's data.
        if (codeOf(error) === "ENOENT" || codeOf(error) === "ENOTDIR") return [];
        throw error;
      });
      checkStorageKind({ directory, names, kind: storageKind });
      const worker: Link = new WorkerLink(this.#start);
      const { hasLeftovers, ...found } = await worker.load();
      this.#identity = found.identity;
      this.#term = found.hardState.term;
      this.#hasLeftovers = hasLeftovers;
      return { link: worker, stored: found, outline: new LogOutline(found.log) };
    });
    if (this.#hasLeftovers) this.#working ??= this.#work(link);
    return stored;
  }

  async initialise(identity: StoreIdentity): Promise<void> {
    const { outline } = this.#lifecycle.use();
    const hasData = this.#term > 0 || outline.lastIndex > 0;
    if (this.#identity !== undefined && hasData) throw alreadyInitialised(this.#identity);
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
    // Always accept a write when the queue is empty. Otherwise a single write larger than the limit
    // could never succeed.
    if (this.#waitingBytes > 0 && queue.queuedBytes > queue.maxQueuedBytes) throw queueFull(queue);
    outline.write(write);
    this.#term = hardState?.term ?? this.#term;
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
    // Queue something even if the compaction is a no-op, since it mustn't resolve before earlier
    // calls.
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
   * Sends groups to the worker until the queue is empty and all compacted rows have been deleted,
   * then schedules a WAL checkpoint.
   */
  async #work(link: Link): Promise<void> {
    // Yield for one microtask so that any further synchronous calls end up in the first group.
    await Promise.resolve();
    const isOpen = () => this.#lifecycle.failure === undefined && !this.#lifecycle.isClosed;
    while (this.#waiting.length > 0 || (this.#hasLeftovers && isOpen())) {
      await this.#sendGroup(link, this.#takeGroup());
    }
    this.#working = undefined;
    if (this.#isSealed || !isOpen()) return;
    // We can ignore the rejection because a failed seal fails the store, and the next call will
    // report it.
    const seal = () => void this.#enqueue({ type: "seal" }).catch(() => undefined);
    this.#sealTimer = setTimeout(seal, this.#sealAfterMs).unref();
  }

  /** Dequeues the next group of calls, stopping once it reaches `groupFullBytes`. */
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
      // Reject this group's reads with the original error so that callers see any corruption.
      // Everything else is rejected with the store's failure error.
      for (const { operation, result } of calls) {
        result.reject(operation.type === "read" ? error : failure);
      }
      for (const { result } of this.#waiting.splice(0)) result.reject(failure);
    }
    this.#waitingBytes -= calls.reduce((sum, { bytes }) => sum + bytes, 0);
  }
}

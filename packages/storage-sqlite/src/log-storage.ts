// Implements the log storage port with SQLite. Calls are validated in call order and queued until the worker is free. All
// queued calls then become one transaction and one sync. After a failure, the store makes no further promises until it is
// opened again.

import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { Entry, EntryId, LogRange, LogStorage, LogWrite, StoredState, StoreIdentity } from "@quorate/contracts";
import {
  alreadyInitialised,
  checkBase,
  checkRange,
  checkWrite,
  queueFull,
  refuseOtherLogStorage,
  StoreLifecycle,
  writeTooLarge,
} from "@quorate/contracts/adapter-kit";
import { logDatabase } from "./log-format.ts";
import { LogOutline } from "./log-outline.ts";
import { type LogAnswer, type LogFound, type LogOperation, packEntries, unpackEntries } from "./log-protocol.ts";
import { checkOptions, type LogSettings, type SqliteLogStorageOptions } from "./options.ts";
import { WorkerLink } from "./worker-link.ts";

/** A group accepts no further call above this size. */
const groupFullBytes = 4 * 1024 * 1024;
/** SQLite accepts values of at most a billion bytes. */
const maxWriteBytes = 512 * 1024 * 1024;
/** Memory of a queued entry in addition to its data. */
const entryOverheadBytes = 64;

/**
 * Durable log storage in a SQLite database, for one server. `load` creates and locks the database.
 *
 * A resolved `write` survives a crash of the process and a loss of power, provided that the disk keeps data that it has
 * confirmed.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option is out of its bounds.
 */
export function sqliteLogStorage(options: SqliteLogStorageOptions): LogStorage {
  return openSqliteLogStorage(options);
}

/** Like `sqliteLogStorage`, with a maximum number of database pages, to simulate a full disk. */
export function openSqliteLogStorage(options: SqliteLogStorageOptions, maxPages?: number): LogStorage {
  return new SqliteLogStorage(checkOptions(options), maxPages);
}

type Call = {
  readonly operation: LogOperation;
  readonly bytes: number;
  /** Receives the entries of a read; an empty list for other calls. */
  readonly resolve: (entries: readonly Entry[]) => void;
  readonly reject: (error: unknown) => void;
};

type LoadedLog = { readonly link: WorkerLink; readonly found: LogFound; readonly outline: LogOutline };

class SqliteLogStorage implements LogStorage {
  readonly supports = { durable: true, reservesSpace: false };
  readonly #settings: LogSettings;
  readonly #maxPages: number | undefined;
  readonly #file: string;
  readonly #lifecycle: StoreLifecycle<LoadedLog>;
  #identity: StoreIdentity | undefined;
  #waiting: Call[] = [];
  #waitingBytes = 0;
  /** Resolves when all queued calls are done; undefined if the store is idle. */
  #working: Promise<void> | undefined;
  #hasLeftovers = false;
  #isSealed = true;
  #sealTimer: NodeJS.Timeout | undefined;

  constructor(settings: LogSettings, maxPages: number | undefined) {
    this.#settings = settings;
    this.#maxPages = maxPages;
    this.#file = join(settings.directory, logDatabase.fileName);
    this.#lifecycle = new StoreLifecycle(this.#file);
  }

  async load(): Promise<StoredState> {
    const { hasLeftovers, ...stored } = (await this.#lifecycle.load(() => this.#load())).found;
    this.#identity = stored.identity;
    this.#hasLeftovers = hasLeftovers;
    if (hasLeftovers && !this.#lifecycle.isClosed) this.#startWork();
    return stored;
  }

  initialise(identity: StoreIdentity): Promise<void> {
    return this.#change(() => {
      if (this.#identity !== undefined) throw alreadyInitialised(this.#identity);
      this.#identity = identity;
      return { operation: { type: "initialise", identity }, bytes: 0 };
    });
  }

  write(write: LogWrite): Promise<void> {
    return this.#change((outline) => {
      checkWrite(outline, write);
      const { hardState, truncateFrom } = write;
      const bytes = write.entries.reduce((sum, { data }) => sum + data.length + entryOverheadBytes, 0);
      this.#refuseTooMuch(bytes);
      outline.write(write);
      const operation = { type: "write", hardState, truncateFrom, entries: packEntries(write.entries) } as const;
      return { operation, bytes };
    });
  }

  writeNotes(notes: string): Promise<void> {
    return this.#change(() => ({ operation: { type: "notes", notes }, bytes: 0 }));
  }

  async read(range: LogRange): Promise<readonly Entry[]> {
    checkRange(this.#lifecycle.use().outline, range);
    const { firstIndex, lastIndex, maxBytes } = range;
    return this.#enqueue({ operation: { type: "read", firstIndex, lastIndex, maxBytes }, bytes: 0 });
  }

  compact(base: EntryId): Promise<void> {
    return this.#change((outline) => {
      const { index, term } = base;
      checkBase(base);
      const effect = outline.compact({ index, term });
      // A call without effect must also resolve after the preceding calls.
      if (effect === "ignored") return { operation: { type: "collect" }, bytes: 0 };
      return { operation: { type: "compact", base: { index, term }, keepsEntries: effect === "keeps" }, bytes: 0 };
    });
  }

  close(): Promise<void> {
    clearTimeout(this.#sealTimer);
    return this.#lifecycle.close(async ({ link }) => {
      while (this.#working !== undefined) await this.#working;
      await link.close();
    });
  }

  async #load(): Promise<LoadedLog> {
    const { directory } = this.#settings;
    // Opening the database creates a missing directory, and reports an unreadable one.
    const names = await readdir(directory).catch(() => []);
    refuseOtherLogStorage({ directory, names, own: logDatabase.fileName });
    const link = new WorkerLink({ engine: "log", directory, file: this.#file, maxPages: this.#maxPages });
    // The worker returns this type for `load`.
    const found = (await link.load()) as LogFound;
    return { link, found, outline: new LogOutline(found.log) };
  }

  /** Validates and records a call, then queues it. Rejects with the error of the validation. */
  async #change(check: (outline: LogOutline) => Pick<Call, "operation" | "bytes">): Promise<void> {
    await this.#enqueue(check(this.#lifecycle.use().outline));
  }

  #refuseTooMuch(bytes: number): void {
    if (bytes > maxWriteBytes) throw writeTooLarge({ bytes, maxBytes: maxWriteBytes });
    const queuedBytes = this.#waitingBytes + bytes;
    const { maxQueuedBytes } = this.#settings;
    // Always accept a write into an empty queue, even above the limit.
    if (this.#waitingBytes === 0 || queuedBytes <= maxQueuedBytes) return;
    throw queueFull({ queuedBytes, maxQueuedBytes });
  }

  #enqueue({ operation, bytes }: Pick<Call, "operation" | "bytes">): Promise<readonly Entry[]> {
    const { promise, resolve, reject } = Promise.withResolvers<readonly Entry[]>();
    this.#waiting.push({ operation, bytes, resolve, reject });
    this.#waitingBytes += bytes;
    this.#startWork();
    return promise;
  }

  #startWork(): void {
    clearTimeout(this.#sealTimer);
    this.#working ??= this.#work();
  }

  /** Sends group after group until the queue is empty, then deletes compacted rows while the store is idle. */
  async #work(): Promise<void> {
    // Calls of the same turn join the first group.
    await Promise.resolve();
    while (this.#lifecycle.failure === undefined && (this.#waiting.length > 0 || this.#hasLeftovers)) {
      await this.#sendGroup(this.#takeGroup());
      if (this.#lifecycle.isClosed && this.#waiting.length === 0) break;
    }
    this.#working = undefined;
    if (this.#lifecycle.failure === undefined && !this.#isSealed && !this.#lifecycle.isClosed) this.#sealLater();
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

  async #sendGroup(calls: readonly Call[]): Promise<void> {
    const operations = calls.map(({ operation }) => operation);
    try {
      const answer = await this.#run(operations.length === 0 ? [{ type: "collect" }] : operations);
      const reads = answer.reads.values();
      for (const { operation, resolve } of calls) {
        const packed = operation.type === "read" ? reads.next().value : undefined;
        resolve(packed === undefined ? [] : unpackEntries(packed));
      }
    } catch (error) {
      this.#lifecycle.fail(error);
      // Reads reject with the damage that was found; other calls reject with the failure of the store.
      for (const { operation, reject } of calls) reject(operation.type === "read" ? error : this.#lifecycle.failure);
      for (const { reject } of this.#waiting.splice(0)) reject(this.#lifecycle.failure);
    }
    this.#waitingBytes -= calls.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  async #run(operations: readonly LogOperation[]): Promise<LogAnswer> {
    const buffers = operations.flatMap((operation) =>
      operation.type === "write" ? operation.entries.bytes.buffer : [],
    );
    // The worker returns this type for groups of calls. Packed bytes have buffers of their own.
    const link = this.#lifecycle.loaded?.link;
    const answer = (await link?.request({ type: "log", operations }, buffers as ArrayBuffer[])) as LogAnswer;
    this.#hasLeftovers = answer.hasLeftovers;
    if (operations.some(({ type }) => type !== "read")) this.#isSealed = operations.at(-1)?.type === "seal";
    return answer;
  }

  #sealLater(): void {
    this.#sealTimer = setTimeout(() => {
      this.#working ??= this.#seal();
    }, this.#settings.sealAfterMs);
    this.#sealTimer.unref();
  }

  async #seal(): Promise<void> {
    await this.#run([{ type: "seal" }]).catch((error: unknown) => this.#lifecycle.fail(error));
    await this.#work();
  }
}

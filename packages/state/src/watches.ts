// Watches on queries. A query runs again when a key that it read was written. One that walks a table, or reads the time, would run
// after almost every command, so it runs at most every 100 ms.

import type { Clock } from "@quorate/contracts";
import { type HashParts, hashOf, isSameHash } from "./data-hash.ts";
import type { Data } from "./data.ts";
import type { Call } from "./call.ts";
import type { ReadObserver, Write } from "./journal.ts";
import type { TableStore } from "./table-store.ts";

/** Who watches a query. */
export type Watcher = {
  /** Decides when queries run again: after the present turn, and for some later. */
  readonly clock: Clock;
  /**
   * Called with the first answer, and with every later one that differs from the one before. `index`: of the last entry that was
   * applied before.
   */
  readonly onAnswer: (answer: unknown, index: number) => void;
  /** Called when the query throws. The watch has ended. */
  readonly onError: (error: unknown) => void;
};

type Watch = Watcher & {
  readonly call: Call;
  readonly keys: Map<TableStore, Set<string>>;
  /** The prefix that the query read of each table; empty for the whole table. */
  readonly tables: Map<TableStore, string>;
  readsTime: boolean;
  latest: HashParts | undefined;
  ranAt: number;
  isDue: boolean;
  /** Cancels the run that is due. */
  cancel: () => void;
};

const SCAN_INTERVAL_MS = 100;

/** The watches of one server. */
export class Watches {
  readonly #query: (call: Call, observer: ReadObserver) => unknown;
  readonly #lastApplied: () => number;
  readonly #all = new Set<Watch>();
  readonly #byKey = new Map<TableStore, Map<string, Set<Watch>>>();
  /** Watches on queries that walk a table or read the time. */
  readonly #scanning = new Set<Watch>();

  constructor(query: (call: Call, observer: ReadObserver) => unknown, lastApplied: () => number) {
    this.#query = query;
    this.#lastApplied = lastApplied;
  }

  /** Starts a watch. Returns the function that ends it. */
  add(call: Call, watcher: Watcher): () => void {
    const watch: Watch = {
      ...watcher,
      call,
      keys: new Map(),
      tables: new Map(),
      readsTime: false,
      latest: undefined,
      ranAt: -SCAN_INTERVAL_MS,
      isDue: false,
      cancel: () => {},
    };
    this.#all.add(watch);
    this.#schedule(watch);
    return () => this.#end(watch);
  }

  /** A command has written keys. */
  written(last: Write | undefined): void {
    if (this.#all.size === 0) return;
    for (let write = last; write !== undefined; write = write.previous) {
      const { table, cell } = write;
      for (const watch of this.#byKey.get(table)?.get(cell.key) ?? []) this.#schedule(watch);
      for (const watch of this.#scanning) {
        const prefix = watch.tables.get(table);
        if (prefix !== undefined && cell.key.startsWith(prefix)) this.#schedule(watch);
      }
    }
  }

  /** The time of the log has changed. */
  timePassed(): void {
    for (const watch of this.#scanning) if (watch.readsTime) this.#schedule(watch);
  }

  /** The whole state was replaced. */
  replaced(): void {
    for (const watch of this.#all) this.#schedule(watch);
  }

  #schedule(watch: Watch): void {
    if (watch.isDue) return;
    watch.isDue = true;
    const { clock, tables, readsTime, ranAt } = watch;
    const run = () => this.#run(watch);
    // Never at once: the caller is applying a batch.
    if (tables.size === 0 && !readsTime) clock.defer(run);
    else watch.cancel = clock.schedule(ranAt + SCAN_INTERVAL_MS, run);
  }

  #run(watch: Watch): void {
    if (!this.#all.has(watch)) return;
    this.#forgetReads(watch);
    watch.isDue = false;
    watch.ranAt = watch.clock.now();
    let answer: unknown;
    try {
      answer = this.#query(watch.call, this.#observerOf(watch));
    } catch (error) {
      this.#end(watch);
      watch.onError(error);
      return;
    }
    const hash = hashOf(answer as Data | undefined); // queries answer with plain data
    if (isSameHash(hash, watch.latest)) return;
    watch.latest = hash;
    watch.onAnswer(answer, this.#lastApplied());
  }

  #observerOf(watch: Watch): ReadObserver {
    return {
      onKey: (table, key) => this.#noteKey(watch, table, key),
      onScan: (table, prefix) => {
        // Two different prefixes count as the whole table.
        watch.tables.set(table, (watch.tables.get(table) ?? prefix) === prefix ? prefix : "");
        this.#scanning.add(watch);
      },
      onTime: () => {
        watch.readsTime = true;
        this.#scanning.add(watch);
      },
    };
  }

  #noteKey(watch: Watch, table: TableStore, key: string): void {
    const own = watch.keys.get(table) ?? new Set();
    watch.keys.set(table, own.add(key));
    const byKey = this.#byKey.get(table) ?? new Map<string, Set<Watch>>();
    this.#byKey.set(table, byKey.set(key, (byKey.get(key) ?? new Set()).add(watch)));
  }

  #forgetReads(watch: Watch): void {
    for (const [table, keys] of watch.keys) {
      const byKey = this.#byKey.get(table);
      for (const key of keys) {
        byKey?.get(key)?.delete(watch);
        if (byKey?.get(key)?.size === 0) byKey.delete(key);
      }
      if (byKey?.size === 0) this.#byKey.delete(table);
    }
    this.#scanning.delete(watch);
    watch.keys.clear();
    watch.tables.clear();
    watch.readsTime = false;
  }

  #end(watch: Watch): void {
    watch.cancel();
    this.#forgetReads(watch);
    this.#all.delete(watch);
  }
}

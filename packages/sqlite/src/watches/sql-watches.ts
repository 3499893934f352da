// Implements watches on SQL queries, and is the entry point for this directory. It reuses the watch
// mechanism from @quorate/state, tracking b-trees instead of tables: a query is rerun whenever a
// commit changes a page in a b-tree that it reads. Nothing extra is written to the log, so there's
// no overhead on nodes without watches.
//
//   watched-trees.ts   matches commits to the queries they affect
//   query-sources.ts   finds the b-trees that a query reads
//   tree-pages.ts      tracks which pages belong to a b-tree
//   page-links.ts      finds the pages that a page points to

import { type Clock, codeOf, QuorateError, reasonOf } from "@quorate/contracts";
import { queryWatcher } from "@quorate/node/internal";
import type { Call, WatchOptions } from "@quorate/state";
import { type ReadObserver, type Watcher, Watches } from "@quorate/state/internal";
import type { DatabaseNode } from "../calls/leader-link.ts";
import type { StartGate } from "../calls/start-gate.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import type { Repair } from "../repair/repair.ts";
import { noResult, type Statement } from "../sql/statement.ts";
import { rowsOf, type SqlRow } from "../values.ts";
import { WatchedTrees } from "./watched-trees.ts";

type Parts = {
  readonly node: DatabaseNode;
  readonly engine: SqlEngine;
  readonly repair: Repair;
  readonly gate: StartGate;
  readonly clock: Clock;
};

export class SqlWatches {
  readonly #parts: Parts;
  readonly #watches: Watches;
  readonly #iterate: ReturnType<typeof queryWatcher>;
  #trees: WatchedTrees | undefined;
  /** True while every page is being verified after a query hit a SQLite corruption error. */
  #isChecking = false;

  constructor(parts: Parts) {
    const { node, engine, clock } = parts;
    this.#parts = parts;
    this.#watches = new Watches({
      clock,
      query: (call, observer) => this.#query(call, observer),
      lastApplied: () => node.machine.layer.lastIndex,
      canRead: () => !engine.isRestoring && this.#isIntact(),
    });
    this.#iterate = queryWatcher({
      raft: { query: this.#confirm, currentStatus: () => node.raft.currentStatus() },
      machine: { watch: (call, watcher) => this.#add(call, watcher) },
      clock,
      closing: node.signal,
    });
    engine.observer = {
      onCommit: (pages) => this.#onCommit(pages),
      onReplaced: () => this.#onReplaced(),
    };
    node.machine.isDatabaseWatched = () => this.#watches.size > 0;
  }

  watch<Row>({ sql, args }: Statement, options: WatchOptions): AsyncIterableIterator<Row[]> {
    // The row type is supplied by the caller and isn't checked at run time.
    return this.#iterate({ path: sql, input: args }, options) as AsyncGenerator<Row[]>;
  }

  #add(call: Call, watcher: Watcher): () => void {
    const onError = (error: unknown) => watcher.onError(explainLimit(error));
    return this.#watches.add(call, { ...watcher, onError });
  }

  /**
   * Confirms that the node is up to date. Having applied the log isn't enough, because the node
   * must also be able to run SQL.
   */
  readonly #confirm: DatabaseNode["raft"]["query"] = async (call, options) => {
    const { node, gate } = this.#parts;
    const confirmed = await gate.pass(options ?? {}, (left) => node.raft.query(call, left));
    if (!this.#isIntact()) throw repairInProgress();
    return confirmed;
  };

  #isIntact(): boolean {
    const { engine } = this.#parts;
    if (!engine.isRestoring) engine.noticeOutsideWrites();
    return !engine.isSuspended && !this.#isChecking;
  }

  #query({ path, input }: Call, observer: ReadObserver): SqlRow[] {
    const { engine, repair } = this.#parts;
    // The cast is safe because `watch` built this call from a `Statement`.
    const statement = { sql: path, args: input } as Statement;
    try {
      const [result = noResult] = engine.read([statement]);
      this.#trees ??= new WatchedTrees(engine);
      this.#trees.noteRun(statement, observer);
      return rowsOf(result);
    } catch (error) {
      if (repair.suspect(codeOf(error))) void this.#pauseDuringCheck();
      throw error;
    }
  }

  /**
   * Pauses all watches while the pages are checked. The failed query's error is discarded, because
   * a repair may fix the cause.
   */
  async #pauseDuringCheck(): Promise<void> {
    this.#isChecking = true;
    // It's safe to ignore a rejection, which only happens if the node stops and ends all watches
    // anyway.
    await this.#parts.repair.untilChecked().catch(() => {});
    this.#isChecking = false;
    this.#onReplaced();
  }

  #onCommit(pages: ReadonlyMap<number, unknown>): void {
    if (this.#watches.size === 0) this.#trees = undefined;
    if (this.#trees === undefined) return;
    if (pages.has(1) && this.#trees.isOutdated) {
      this.#onReplaced();
      return;
    }
    for (const tree of this.#trees.noteCommit(pages)) this.#watches.written(tree, "");
  }

  #onReplaced(): void {
    this.#trees = undefined;
    this.#watches.replaced();
  }
}

/**
 * Translates a `notPlainData` error into `QUORATE_TOO_LARGE`. Rows are always plain data, so the
 * only way to get that error is to exceed the size limit.
 */
function explainLimit(cause: unknown): unknown {
  if (reasonOf(cause) !== "notPlainData") return cause;
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: "the rows returned by a watched query need more than 16 MiB of memory",
    hint: "watch fewer rows or columns, for example by adding a `LIMIT` clause",
    cause,
  });
}

function repairInProgress(): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_CORRUPT",
    message: "the node's database may be corrupted and is being checked or repaired",
    hint: "try again later, or use another node",
    retryable: true,
  });
}

// The watches on a database, and the entry to this folder. They are the watches of @quorate/state,
// with b-trees in the place of tables. A query runs again when a commit changes a page of a b-tree
// that the query reads. The log carries nothing for this, so a node without watches does no work.
//
//   watched-trees.ts   connects queries to commits
//   query-sources.ts   the b-trees that a query reads
//   tree-pages.ts      the pages of a b-tree
//   page-links.ts      the pages to which a page points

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
  /** True while all pages are checked, because SQLite has reported corruption to a query. */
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
    // The caller states the type of its rows. Nothing checks it.
    return this.#iterate({ path: sql, input: args }, options) as AsyncGenerator<Row[]>;
  }

  #add(call: Call, watcher: Watcher): () => void {
    const onError = (error: unknown) => watcher.onError(explainLimit(error));
    return this.#watches.add(call, { ...watcher, onError });
  }

  /** A node that has applied its log is still not current while it cannot run SQL. */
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
    // `watch` has made this call from a statement.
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

  /** The error of the query is then discarded, because a repair may remove its cause. */
  async #pauseDuringCheck(): Promise<void> {
    this.#isChecking = true;
    // This rejects only if the node stops, which ends all watches.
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

/** Rows are always plain data, so only their size can have caused that error. */
function explainLimit(cause: unknown): unknown {
  if (reasonOf(cause) !== "notPlainData") return cause;
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: "the rows of a watch need more than 16 MiB of memory",
    hint: "watch fewer rows or columns, for example with LIMIT",
    cause,
  });
}

function repairInProgress(): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_CORRUPT",
    message: "its database may be corrupted, and is being checked or repaired",
    hint: "use another node, or try again",
    retryable: true,
  });
}

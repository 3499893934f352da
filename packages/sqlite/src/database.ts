// The object that `openDatabase` returns. It checks the arguments, and passes the work to the
// `StatementRouter` in calls/.

import { isPromise } from "node:util/types";
import { codeOf, isQuorateError, messageOf, QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { copyError, rethrowAtCaller } from "@quorate/contracts/internal";
import type { StateCallOptions, StateNode } from "@quorate/node";
import type { CallOptions } from "@quorate/raft";
import { stopped } from "@quorate/raft/internal";
import type { State, WatchOptions } from "@quorate/state";
import { keySchema } from "@quorate/state/protocol";
import { isAloneWithLostFiles, writeBackup } from "./backup.ts";
import type { StatementRouter, ReadOptions } from "./calls/statement-router.ts";
import { checkNotWithdrawn } from "./calls/nested-calls.ts";
import type { OpenTransaction } from "./calls/open-transaction.ts";
import { PendingStatements } from "./calls/pending-statements.ts";
import { type MigrateOptions, runSteps } from "./calls/steps.ts";
import { sql as sqlTag, type SqlFragment, type SqlPart, type SqlTag } from "./fragments.ts";
import {
  type Executed,
  executedOf,
  fromArguments,
  fromString,
  type Queries,
  queriesOf,
} from "./queries.ts";
import { retriesSchema, retryIfLost } from "./retry-if-lost.ts";
import { inBatch, transactionLost } from "./sql/errors.ts";
import type { Statement } from "./sql/statement.ts";
import type { DatabaseEngine } from "./start/database-engine.ts";
import type { SqlArguments, SqlRow } from "./values.ts";

/** A statement of a batch: a fragment of the tag `sql`, or a string with values. */
export type BatchStatement = { readonly sql: string; readonly values?: SqlArguments };

/** The statements of one transaction. They see its earlier writes. */
export type Transaction = Queries;

/** The options of `transaction`. `timeoutMs` applies to each statement, and to the commit. */
export type TransactionOptions = CallOptions & {
  /**
   * How often the callback may run again after the cluster has rolled the transaction back. Set it
   * only if the callback does nothing but SQL and computation. Default: 0.
   */
  readonly retries?: number | undefined;
};

/** Checks the argument of the other entry points. */
export const databaseSchema: schema.Schema = schema.port("a database", "migrate", "backup");

const BATCH_HINT =
  "use the tag that the callback receives, without async: db.batch((sql) => [sql`…`])";

const boundFields = {
  timeoutMs: schema.optional(schema.duration),
  signal: schema.optional(schema.signal),
};
const bounds = schema.optional(schema.exactObject<CallOptions>(boundFields));
const writeOptions = schema.optional(
  schema.exactObject<StateCallOptions>({
    ...boundFields,
    idempotencyKey: schema.optional(keySchema),
  }),
);
const migrateOptions = schema.optional(
  schema.exactObject<MigrateOptions>({
    ...boundFields,
    trustUserVersion: schema.optional(schema.wholeNumber({ from: 0 })),
  }),
);
const transactionOptions = schema.optional(
  schema.exactObject<TransactionOptions>({
    ...boundFields,
    retries: schema.optional(retriesSchema),
  }),
);
const noOptions = schema.is(
  "absent, because the options of transaction apply to its statements",
  (value) => value === undefined,
);
const batchBuilder = schema.is(
  "a function such as (sql) => [sql`…`, sql`…`]",
  (value) => typeof value === "function",
);
const batchStatements = schema.listOf(
  schema.exactObject<BatchStatement>({ sql: schema.string, values: () => undefined }),
);

/**
 * A SQLite database that every node of a cluster holds. All methods work on every node.
 *
 * A call rejects with a `QuorateError`. An error of SQLite keeps its name as the code, such as
 * `SQLITE_CONSTRAINT_UNIQUE`. The `outcome` of an error says whether a write may have taken effect.
 */
export class Database<S extends State = State>
  implements Queries<StateCallOptions>, AsyncDisposable
{
  /**
   * Runs a statement, and resolves with its rows. Each `${value}` is a parameter, and each
   * `${fragment}` of the imported tag `sql` becomes a part of the statement.
   *
   * A write resolves when a majority has it on disk. It takes effect once, even if the leader fails
   * meanwhile. A read runs on this node's file, and sees every write that ended before it began.
   */
  readonly sql: Queries["sql"];
  /**
   * Like `sql`, for a fragment or a string. It also resolves with the number of changes.
   *
   * With a finite `timeoutMs` or a `signal`, a read runs in another process, and is ended there. It
   * then rejects with `QUORATE_READ_TIMEOUT` or `QUORATE_ABORTED`, or with `QUORATE_BUSY` if other
   * reads occupy all processes. The same holds for `stale.execute` and `batch`.
   */
  readonly execute: Queries<StateCallOptions>["execute"];
  /** Reads without the network. It may miss recent writes, but not those of this node. */
  readonly stale: Queries<CallOptions>;
  /** The node underneath, for its tables and its status. */
  readonly node: StateNode<S>;
  /** @internal */
  readonly router: StatementRouter;
  /** @internal */
  readonly engine: DatabaseEngine;
  #isBuildingBatch = false;

  /** @internal */
  constructor(node: StateNode<S>, router: StatementRouter, engine: DatabaseEngine) {
    const queries = queriesOf<StateCallOptions>((statement, options) => {
      checkArgument(writeOptions, "options", options);
      if (this.#isBuildingBatch) throw outsideOfBatch();
      return router.run({ place: "alone", statements: [statement] }, killableIfBounded(options));
    });
    this.sql = queries.sql;
    this.execute = queries.execute;
    this.stale = queriesOf<CallOptions>((statement, options) => {
      checkArgument(bounds, "options", options);
      return router.readStale([statement], killableIfBounded(options));
    });
    this.node = node;
    this.router = router;
    this.engine = engine;
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "Database";
  }

  /**
   * Aborted when the database is closed or has failed. After a failure, the reason is the error.
   */
  get signal(): AbortSignal {
    return this.node.signal;
  }

  /** The address of the port that the option `admin` has opened. */
  get adminUrl(): string | undefined {
    return this.node.adminUrl;
  }

  /**
   * Like `ready` of its node, and also waits until the database exists here. Earlier statements
   * wait for that too, within their timeouts. Rejects with the error that has ended the start.
   */
  async ready(options?: CallOptions): Promise<void> {
    checkArgument(bounds, "options", options);
    const patient = { ...options, timeoutMs: options?.timeoutMs ?? Infinity };
    const ready = this.router.gate.pass(patient, (remaining) => this.node.ready(remaining));
    await ready.catch(rethrowAtCaller);
  }

  /**
   * Runs statements as one transaction, in one round trip. Resolves with a result for each. If one
   * fails, none takes effect, and `details.statementIndex` of the error names it.
   *
   * @example
   * await db.batch((sql) => [sql`delete from cart where id = ${id}`, sql`insert into …`]);
   */
  async batch<Row = SqlRow>(
    build: (sql: SqlTag) => readonly BatchStatement[],
    options?: StateCallOptions,
  ): Promise<Executed<Row>[]> {
    checkArgument(batchBuilder, "build", build);
    checkArgument(writeOptions, "options", options);
    const built = this.#build(build);
    rejectPromises(built);
    checkArgument(batchStatements, "the result of build", built);
    const statements = built.map((statement, index) => fromBatch(statement, index));
    const work = { place: "transaction", statements } as const;
    const results = await this.router.run(work, killableIfBounded(options)).catch(rethrowAtCaller);
    return results.map((result) => executedOf(result));
  }

  /**
   * Runs `callback` in a transaction. Commits when it resolves, and rolls back when it rejects. All
   * other writes of the cluster wait meanwhile. The options apply to each statement. A
   * statement that the callback has not awaited is awaited at its end, and its error rolls back.
   *
   * Rejects with `QUORATE_TRANSACTION_LOST` if the leader changes, or if the callback runs no
   * statement for 5 s. The transaction then has no effect. With `retries`, the callback runs again
   * after such a loss, unless the callback has caused it. No other error is retried.
   */
  async transaction<Value>(
    callback: (tx: Transaction) => Value | Promise<Value>,
    options?: TransactionOptions,
  ): Promise<Value> {
    checkArgument(schema.callback, "callback", callback);
    checkArgument(transactionOptions, "options", options);
    const { retries = 0, ...limits } = options ?? {};
    let isRetry = false;
    const attempt = () => {
      // The node may have stopped since the previous run was lost.
      if (isRetry && this.signal.aborted) throw stopped(this.node.id, "none", this.signal.reason);
      isRetry = true;
      return this.#transaction(callback, limits);
    };
    return await retryIfLost(attempt, { retries, signal: limits.signal });
  }

  /**
   * Yields the rows of a query, and then its rows whenever a commit on any node has changed them.
   * The first result includes every acknowledged write. A slow reader skips results, but never the
   * latest one. The watch begins at its first `next()`, and ends when the database is closed.
   *
   * The watch throws the error of its query, or `QUORATE_TOO_LARGE` for rows of more than 16 MiB.
   * It throws `QUORATE_STALE_TOO_OLD` if this node may have missed writes, as when it is cut off.
   *
   * @example
   * for await (const rows of db.watch`select * from orders where item = ${item}`) show(rows);
   */
  watch<Row = SqlRow>(
    strings: TemplateStringsArray,
    ...parts: readonly SqlPart[]
  ): AsyncIterableIterator<Row[]>;
  /** Watches a query that is a fragment. The option `signal` ends the watch. */
  watch<Row = SqlRow>(fragment: SqlFragment, options?: WatchOptions): AsyncIterableIterator<Row[]>;
  /** Watches a query that is a string. The option `signal` ends the watch. */
  watch<Row = SqlRow>(
    sql: string,
    values?: SqlArguments,
    options?: WatchOptions,
  ): AsyncIterableIterator<Row[]>;
  watch(query: TemplateStringsArray | SqlFragment | string, ...rest: readonly unknown[]): unknown {
    // The tag checks its parts.
    if (isTemplate(query)) return this.watch(sqlTag(query, ...(rest as SqlPart[])));
    const { statement, options = {} } = fromArguments(query, rest);
    checkArgument(bounds, "options", options);
    return this.router.watches.watch(statement, options as WatchOptions);
  }

  /**
   * Runs the steps that this database has not run yet, each as one transaction. A step is a script
   * of one or more statements. Every node may call this at every start: each step runs once.
   *
   * Foreign keys are checked at the end of each step. `PRAGMA user_version` counts the steps. Waits
   * without limit, unless `timeoutMs` is given. Rejects with `QUORATE_SQL_REJECTED` if a step that
   * has run was changed, or if the `user_version` of an imported file may mean something else.
   * `details.step` of an error is the number of its step, from 1.
   *
   * A step may run for `timeoutMs`, or else for the option `statementHangMs`. A longer step is
   * discarded. If the call still waits then, it rejects with `QUORATE_POISON_COMMAND`.
   */
  async migrate(steps: readonly string[], options?: MigrateOptions): Promise<void> {
    checkArgument(schema.listOf(schema.string), "steps", steps);
    checkArgument(migrateOptions, "options", options);
    const parts = { router: this.router, engine: this.engine };
    await runSteps(parts, steps, options ?? {}).catch(rethrowAtCaller);
  }

  /**
   * Writes the database to an ordinary SQLite file, which replaces any file at `path` in one step.
   * It contains every write that ended before the call. Writes continue meanwhile.
   */
  async backup(path: string, options?: CallOptions): Promise<void> {
    checkArgument(schema.text, "path", path);
    checkArgument(bounds, "options", options);
    if (!isAloneWithLostFiles(this.node.raft.currentStatus())) {
      await this.router.catchUp(options).catch(rethrowAtCaller);
    }
    const write = () => writeBackup(this.engine, path, options?.signal);
    const limits = this.router.link.boundsOf(options ?? {});
    await this.engine.repair.whenIntact(write, limits).catch(rethrowAtCaller);
  }

  /** Like `close` of its node. Also completes the database file, within that time. Idempotent. */
  close(options?: { readonly timeoutMs?: number }): Promise<void> {
    return this.node.close(options);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #transaction<Value>(
    callback: (tx: Transaction) => Value | Promise<Value>,
    options: CallOptions,
  ): Promise<Value> {
    const open = this.router.begin(options);
    const pending = new PendingStatements();
    const tx = queriesIn(open, pending);
    let value: Value;
    try {
      value = await this.router.during(open, () => callback(tx));
      await pending.finish().catch(rethrowAtCaller);
    } catch (error) {
      open.span?.fail(error);
      throw await rollBack(open, error);
    }
    await open.commit().catch(rethrowAtCaller);
    return value;
  }

  /** `db.sql` in the place of the batch's own tag would commit its statement alone. */
  #build(build: (sql: SqlTag) => readonly BatchStatement[]): readonly BatchStatement[] {
    this.#isBuildingBatch = true;
    try {
      return build(sqlTag);
    } finally {
      this.#isBuildingBatch = false;
    }
  }
}

function isTemplate(query: unknown): query is TemplateStringsArray {
  return Array.isArray(query);
}

function queriesIn(open: OpenTransaction, pending: PendingStatements): Transaction {
  // After the end, only an unhandled rejection can report a statement without `await`.
  const track = <Result>(sent: Promise<Result>) => (open.isOpen ? pending.track(sent) : sent);
  return queriesOf(async (statement, options) => {
    checkArgument(noOptions, "options", options);
    // An outer tag may still withdraw this statement.
    await Promise.resolve();
    checkNotWithdrawn([statement]);
    return open.execute([statement]);
  }, track);
}

/** Only the caller's own limit counts. The default timeout would make every read pay a process. */
function killableIfBounded(options: StateCallOptions = {}): StateCallOptions & ReadOptions {
  const { timeoutMs = Infinity, signal } = options;
  return timeoutMs < Infinity || signal !== undefined ? { ...options, isKillable: true } : options;
}

function outsideOfBatch(): QuorateError {
  const message = "db.sql or db.execute in the callback of batch would run outside of the batch";
  return new QuorateError({ code: "QUORATE_ARGUMENT_INVALID", message, hint: BATCH_HINT });
}

/** The outcome is unknown, because a promise may stand for a statement that has already begun. */
function rejectPromises(built: unknown): void {
  const promises = [built].flat().filter((each) => isPromise(each));
  if (promises.length === 0) return;
  // The caller has no reference to them, so a rejection would end the process.
  for (const promise of promises) promise.catch(() => {});
  throw new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message:
      "the callback of batch has returned a promise instead of a statement; " +
      "a db.sql or db.execute from before or after that call runs outside of the batch",
    hint: BATCH_HINT,
    outcome: "unknown",
  });
}

function fromBatch({ sql, values }: BatchStatement, index: number): Statement {
  try {
    return fromString(sql, values);
  } catch (error) {
    throw error instanceof QuorateError ? inBatch(error, index) : error;
  }
}

/**
 * Returns the error for the caller. The callback may have thrown because of rows that it has read,
 * such as an empty stock. Its error is true only if those rows are committed.
 */
async function rollBack(open: OpenTransaction, thrown: unknown): Promise<unknown> {
  try {
    await open.rollback().catch(rethrowAtCaller);
    return thrown;
  } catch (failure) {
    const isReported = thrown instanceof QuorateError && thrown.message === messageOf(failure);
    if (isReported || codeOf(thrown) === "QUORATE_TRANSACTION_LOST") return thrown;
    if (codeOf(failure) === "QUORATE_ABORTED") return failure;
    return unconfirmed(failure, thrown);
  }
}

/**
 * Keeps the code of `failure`, and whether it is retryable. Otherwise a callback that wraps errors
 * would be retried after a close, a poison statement or a timeout.
 */
function unconfirmed(failure: unknown, thrown: unknown): QuorateError {
  const lost = transactionLost(`its reads were not confirmed: ${messageOf(failure)}`, thrown);
  if (!isQuorateError(failure)) return lost;
  return copyError(failure, { message: lost.message, outcome: "none", cause: thrown });
}

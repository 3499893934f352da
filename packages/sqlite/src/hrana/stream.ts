// A Hrana stream, which consists of a session and any SQL strings that the client has stored.

import { codeOf, type Outcome, QuorateError } from "@quorate/contracts";
import type { StatementRouter } from "../calls/statement-router.ts";
import { KyselyGuard } from "../sessions/kysely-guard.ts";
import { bind } from "../sessions/parameters.ts";
import { splitScript } from "../sessions/script.ts";
import { Session } from "../sessions/session.ts";
import type { SavedSettings } from "../sessions/settings.ts";
import { keywordOf, type Statement } from "../sql/statement.ts";
import { runBatch } from "./batch.ts";
import { entriesOfBatch, entriesOfFailure } from "./cursor.ts";
import { describe } from "./describe.ts";
import { checkReach, lastBeforeClose } from "./reach.ts";
import {
  type HranaStatement,
  type HranaStep,
  invalidRequest,
  type SqlSource,
  type StreamRequest,
} from "./requests.ts";
import { type EncodedBatch, encodeError, encodeResult, type HranaError } from "./responses.ts";
import { ResponseSizeBudget } from "./size-budget.ts";

const MAX_STORED_STRINGS = 256;
/** The maximum combined length of all stored strings, in characters. */
const MAX_STORED_LENGTH = 1024 * 1024;
/** A client opens a new stream for each statement, so a database's streams share one guard. */
const kyselyGuards = new WeakMap<StatementRouter, KyselyGuard>();

/**
 * Identifies who sent a request. A stream can only be resumed by the same caller with the same
 * permissions.
 */
export type Owner = {
  /** The name of the caller's token or certificate. */
  readonly client: string;
  /** Undefined unless the `authorize` option is set. */
  readonly userId: string | undefined;
  readonly mayWrite: boolean;
};

export class Stream {
  readonly #router: StatementRouter;
  readonly #session: Session;
  readonly #mayWrite: boolean;
  readonly #kyselyGuard: KyselyGuard;
  readonly #stored = new Map<number, string>();
  readonly #connection = new AbortController();

  constructor(router: StatementRouter, { client, userId, mayWrite }: Owner, saved?: SavedSettings) {
    this.#session = new Session(router, {
      mayWrite,
      saved,
      client: JSON.stringify([client, userId]),
      signal: this.#connection.signal,
      isKillable: true,
    });
    this.#router = router;
    this.#mayWrite = mayWrite;
    this.#kyselyGuard = kyselyGuards.getOrInsertComputed(router, () => new KyselyGuard());
  }

  get isClosed(): boolean {
    return this.#session.isClosed;
  }

  get isInTransaction(): boolean {
    return this.#session.isInTransaction;
  }

  /**
   * Returns the stream's complete state, or undefined if it has an open transaction or stored SQL.
   */
  save(): SavedSettings | undefined {
    return this.isInTransaction || this.#stored.size > 0 ? undefined : this.#session.save();
  }

  /**
   * Runs each request and returns its result. In Hrana, a failed request doesn't stop the rest of
   * the pipeline.
   */
  async runPipeline(requests: readonly StreamRequest[]): Promise<object[]> {
    const results: object[] = [];
    const room = new ResponseSizeBudget();
    const last = lastBeforeClose(requests);
    const wasOff = this.#session.hasForeignKeysOff;
    for (const request of requests) {
      try {
        if (request === last) {
          const staysOff = wasOff && this.#session.hasForeignKeysOff;
          await checkReach(this.#router, this.#sqlIn(request), staysOff);
        }
        const fields = await this.#run(request, room);
        results.push({ type: "ok", response: { type: request.type, ...fields } });
      } catch (error) {
        results.push({ type: "error", error: this.#encodeError(error) });
      }
    }
    return results;
  }

  /** Runs a batch and returns its results as cursor entries. */
  async runCursor(steps: readonly HranaStep[]): Promise<Iterable<object>> {
    try {
      return entriesOfBatch(await this.#runBatch(steps, new ResponseSizeBudget()));
    } catch (error) {
      return entriesOfFailure(this.#encodeError(error));
    }
  }

  /** Rolls back any open transaction and prevents further statements from starting. Idempotent. */
  close(): void {
    this.#session.close();
  }

  /** Like `close`, but also cancels any statement that's waiting for the write lock. */
  abort(): void {
    this.close();
    this.#connection.abort();
  }

  async #run(request: StreamRequest, room: ResponseSizeBudget): Promise<object> {
    const session = this.#session;
    if (session.isClosed) throw invalidRequest("the stream is closed");
    switch (request.type) {
      case "execute": {
        const statement = this.#statementOf(request.stmt);
        if (session.isInTransaction) this.#kyselyGuard.noteInTransaction(statement);
        else if (this.#mayWrite) this.#kyselyGuard.checkOutsideTransaction(statement);
        const result = await session.execute(statement);
        if (request.stmt.want_rows) room.take([result], this.#outcomeOf([statement]));
        return { result: encodeResult(result, request.stmt.want_rows) };
      }
      case "batch":
        return { result: await this.#runBatch(request.batch.steps, room) };
      case "sequence":
        await session.executeScript(this.#sqlOf(request));
        return {};
      case "describe":
        return { result: await describe(session, this.#sqlOf(request)) };
      case "store_sql":
        this.#store(request.sql_id, request.sql);
        return {};
      case "close_sql":
        this.#stored.delete(request.sql_id);
        return {};
      case "get_autocommit":
        return { is_autocommit: !session.isInTransaction };
      case "close":
        this.close();
        return {};
    }
  }

  async #runBatch(
    hranaSteps: readonly HranaStep[],
    room: ResponseSizeBudget,
  ): Promise<EncodedBatch> {
    const steps = hranaSteps.map(({ condition, stmt }) => {
      return { condition: condition ?? undefined, statement: this.#statementOf(stmt) };
    });
    // Clients send a transaction's statements as batches, to make each one conditional on `begin`.
    for (const { statement } of steps) this.#kyselyGuard.noteInTransaction(statement);
    const completions = await runBatch(this.#session, steps);
    const wanted = completions.flatMap((completion, at) => {
      return completion.type === "ok" && hranaSteps[at]?.stmt.want_rows ? [completion.result] : [];
    });
    room.take(wanted, this.#outcomeOf(steps.map(({ statement }) => statement)));
    return {
      step_results: completions.map((completion, at) => {
        const wantsRows = hranaSteps[at]?.stmt.want_rows === true;
        return completion.type === "ok" ? encodeResult(completion.result, wantsRows) : null;
      }),
      step_errors: completions.map((completion) => {
        return completion.type === "error" ? this.#encodeError(completion.error) : null;
      }),
    };
  }

  /** Returns the outcome to report if an error occurs after these statements have run. */
  #outcomeOf(statements: readonly Statement[]): Outcome {
    const onlySelects = statements.every(({ sql }) => keywordOf(sql) === "select");
    return this.#mayWrite && !onlySelects ? "unknown" : "none";
  }

  #sqlIn(request: StreamRequest): string[] {
    if (request.type === "execute") return [this.#sqlOf(request.stmt)];
    if (request.type === "sequence") return splitScript(this.#sqlOf(request));
    return request.type === "batch" ? request.batch.steps.map(({ stmt }) => this.#sqlOf(stmt)) : [];
  }

  #statementOf(statement: HranaStatement): Statement {
    const { args, named_args: named } = statement;
    const sql = this.#sqlOf(statement);
    if (named.length === 0) return bind(sql, args);
    if (args.length > 0) {
      throw invalidRequest("a statement can't have both `args` and `named_args`");
    }
    return bind(sql, Object.fromEntries(named.map(({ name, value }) => [name, value])));
  }

  #sqlOf({ sql, sql_id: id }: SqlSource): string {
    if (typeof sql === "string" && typeof id !== "number") return sql;
    if (typeof sql === "string" || typeof id !== "number") {
      throw invalidRequest("a statement must have exactly one of `sql` and `sql_id`");
    }
    const stored = this.#stored.get(id);
    if (stored === undefined) throw invalidRequest(`no SQL is stored with ID ${id} on this stream`);
    return stored;
  }

  #store(id: number, sql: string): void {
    if (this.#stored.has(id)) {
      throw invalidRequest(`SQL is already stored with ID ${id} on this stream`);
    }
    const length = [...this.#stored.values()].reduce(
      (sum, other) => sum + other.length,
      sql.length,
    );
    if (this.#stored.size >= MAX_STORED_STRINGS || length > MAX_STORED_LENGTH) {
      const limits = `${MAX_STORED_STRINGS} SQL strings totalling ${MAX_STORED_LENGTH} characters`;
      const message = `a stream can store at most ${limits}`;
      throw new QuorateError({
        code: "QUORATE_TOO_LARGE",
        message,
        hint: "use `close_sql` to release SQL that you no longer need",
      });
    }
    this.#stored.set(id, sql);
  }

  #encodeError(error: unknown): HranaError {
    if (this.#mayWrite || codeOf(error) !== "SQLITE_READONLY") return encodeError(error);
    const message = "this caller has read-only access, but the statement is a write";
    const hint = "use a token with the `write` role, and check the server's `authorize` option";
    return encodeError(new QuorateError({ code: "QUORATE_FORBIDDEN", message, hint }));
  }
}

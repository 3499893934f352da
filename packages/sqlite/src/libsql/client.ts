// The client returned by `libsql`. It's a thin wrapper around a session that converts arguments,
// results and errors.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { StatementRouter } from "../calls/statement-router.ts";
import { KyselyGuard } from "../sessions/kysely-guard.ts";
import { type AtomicMode, Session } from "../sessions/session.ts";
import { type Statement } from "../sql/statement.ts";
import { clientClosed, rethrow, rethrowOfBatch } from "./errors.ts";
import { LibsqlResultSet } from "./result-set.ts";
import { statementOf, statementsOf } from "./statements.ts";
import { LibsqlTransaction } from "./transaction.ts";
import type {
  Client,
  InArgs,
  InStatement,
  IntMode,
  ResultSet,
  Transaction,
  TransactionMode,
} from "./types.ts";

const modeSchema = schema.oneOf("write", "read", "deferred");

export class LibsqlClient implements Client {
  readonly protocol = "file";
  readonly #router: StatementRouter;
  readonly #intMode: IntMode;
  readonly #kyselyGuard = new KyselyGuard();
  #session: Session;

  constructor(router: StatementRouter, intMode: IntMode) {
    this.#router = router;
    this.#intMode = intMode;
    this.#session = new Session(router);
  }

  get closed(): boolean {
    return this.#session.isClosed;
  }

  async execute(statement: InStatement, args?: InArgs): Promise<ResultSet> {
    this.#checkOpen();
    const bound = statementOf(statement, args);
    try {
      this.#kyselyGuard.checkOutsideTransaction(bound);
    } catch (error) {
      rethrow(error);
    }
    const result = await this.#session.execute(bound).catch(rethrow);
    return new LibsqlResultSet(result, this.#intMode);
  }

  async batch(
    listed: Parameters<Client["batch"]>[0],
    mode: TransactionMode = "deferred",
  ): Promise<ResultSet[]> {
    this.#checkOpen();
    checkArgument(modeSchema, "mode", mode);
    return this.#runAtomically(statementsOf(listed), mode === "read" ? "read" : "write");
  }

  async migrate(listed: readonly InStatement[]): Promise<ResultSet[]> {
    this.#checkOpen();
    return this.#runAtomically(statementsOf(listed), "migration");
  }

  async transaction(mode: TransactionMode = "write"): Promise<Transaction> {
    this.#checkOpen();
    checkArgument(modeSchema, "mode", mode);
    const fork = await this.#session.fork(mode).catch(rethrow);
    return new LibsqlTransaction(fork, this.#intMode, this.#kyselyGuard);
  }

  async executeMultiple(sql: string): Promise<void> {
    this.#checkOpen();
    checkArgument(schema.string, "sql", sql);
    await this.#session.executeScript(sql, "rollBackOpen").catch(rethrow);
  }

  async sync(): Promise<undefined> {
    this.#checkOpen();
    await this.#router.catchUp().catch(rethrow);
    return undefined;
  }

  close(): void {
    this.#session.close();
  }

  reconnect(): void {
    this.close();
    this.#session = new Session(this.#router);
  }

  async #runAtomically(statements: readonly Statement[], mode: AtomicMode): Promise<ResultSet[]> {
    const results = await this.#session.runAtomically(statements, mode).catch(rethrowOfBatch);
    return results.map((result) => new LibsqlResultSet(result, this.#intMode));
  }

  #checkOpen(): void {
    if (this.closed) throw clientClosed();
  }
}

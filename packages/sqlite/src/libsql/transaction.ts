// Implements libsql transactions. Each one has its own session, which closes when the transaction
// ends.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Session } from "../sessions/session.ts";
import { rethrowOfBatch, rethrowOfTransaction, transactionClosed } from "./errors.ts";
import type { KyselyGuard } from "../sessions/kysely-guard.ts";
import { LibsqlResultSet } from "./result-set.ts";
import { statementOf, statementsOf } from "./statements.ts";
import type { InArgs, InStatement, IntMode, ResultSet, Transaction } from "./types.ts";

export class LibsqlTransaction implements Transaction {
  readonly #session: Session;
  readonly #intMode: IntMode;
  readonly #kyselyGuard: KyselyGuard;

  constructor(session: Session, intMode: IntMode, kyselyGuard: KyselyGuard) {
    this.#session = session;
    this.#intMode = intMode;
    this.#kyselyGuard = kyselyGuard;
  }

  get closed(): boolean {
    return this.#session.isClosed || !this.#session.isInTransaction;
  }

  async execute(statement: InStatement, args?: InArgs): Promise<ResultSet> {
    this.#checkOpen();
    const bound = statementOf(statement, args);
    this.#kyselyGuard.noteInTransaction(bound);
    const result = await this.#session.execute(bound).catch(rethrowOfTransaction);
    return new LibsqlResultSet(result, this.#intMode);
  }

  async batch(statements: Parameters<Transaction["batch"]>[0]): Promise<ResultSet[]> {
    this.#checkOpen();
    const results = await this.#session
      .run(statementsOf(statements))
      .catch((error) => rethrowOfTransaction(error, rethrowOfBatch));
    return results.map((result) => new LibsqlResultSet(result, this.#intMode));
  }

  async executeMultiple(sql: string): Promise<void> {
    this.#checkOpen();
    checkArgument(schema.string, "sql", sql);
    await this.#session.executeScript(sql).catch(rethrowOfTransaction);
  }

  async commit(): Promise<void> {
    this.#checkOpen();
    await this.#end("commit");
  }

  /**
   * Does nothing if the transaction is already closed. Tools roll back after a failed commit, and
   * throwing here would mask the commit's outcome.
   */
  async rollback(): Promise<void> {
    if (!this.closed) await this.#end("rollback");
  }

  close(): void {
    this.#session.close();
  }

  async #end(type: "commit" | "rollback"): Promise<void> {
    const ending = this.#session.end(type);
    this.#session.close();
    await ending.catch(rethrowOfTransaction);
  }

  #checkOpen(): void {
    if (this.closed) throw transactionClosed();
  }
}

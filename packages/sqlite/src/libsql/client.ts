// The client that `libsql` returns. It converts arguments, results and errors, and passes the work
// to the driver or to a session.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Driver } from "../calls/driver.ts";
import { type AtomicMode, Session } from "../sessions/session.ts";
import { noResult, type Statement } from "../sql/statement.ts";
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
  readonly #driver: Driver;
  readonly #intMode: IntMode;
  /** The sessions of the transactions that may still be open. */
  readonly #sessions = new Set<Session>();
  #isClosed = false;

  constructor(driver: Driver, intMode: IntMode) {
    this.#driver = driver;
    this.#intMode = intMode;
  }

  get closed(): boolean {
    return this.#isClosed;
  }

  async execute(statement: InStatement, args?: InArgs): Promise<ResultSet> {
    this.#checkOpen();
    const statements = [statementOf(statement, args)];
    const [result] = await this.#driver.run({ place: "alone", statements }).catch(rethrow);
    return new LibsqlResultSet(result ?? noResult, this.#intMode);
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
    const session = new Session(this.#driver);
    session.begin(mode);
    for (const earlier of this.#sessions) {
      if (!earlier.isInTransaction) this.#sessions.delete(earlier);
    }
    this.#sessions.add(session);
    return new LibsqlTransaction(session, this.#intMode);
  }

  async executeMultiple(sql: string): Promise<void> {
    this.#checkOpen();
    checkArgument(schema.string, "sql", sql);
    const session = new Session(this.#driver);
    try {
      await session.executeScript(sql).catch(rethrow);
    } finally {
      session.close();
    }
  }

  async sync(): Promise<undefined> {
    this.#checkOpen();
    await this.#driver.catchUp().catch(rethrow);
    return undefined;
  }

  close(): void {
    this.#isClosed = true;
    for (const session of this.#sessions) session.close();
    this.#sessions.clear();
  }

  reconnect(): void {
    this.close();
    this.#isClosed = false;
  }

  async #runAtomically(statements: readonly Statement[], mode: AtomicMode): Promise<ResultSet[]> {
    const session = new Session(this.#driver);
    const results = await session.runAtomically(statements, mode).catch(rethrowOfBatch);
    return results.map((result) => new LibsqlResultSet(result, this.#intMode));
  }

  #checkOpen(): void {
    if (this.#isClosed) throw clientClosed();
  }
}

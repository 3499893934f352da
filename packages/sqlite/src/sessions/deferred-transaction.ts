// A transaction that reads from this node's local database until its first write, and only then
// takes the write lock.
//
// If anyone else has written in the meantime, plain SQLite fails with `SQLITE_BUSY_SNAPSHOT`. Most
// applications never see that error, because they only have one connection. To avoid it where
// possible, the leader repeats the transaction's earlier reads. If they return the same rows, the
// transaction could just as well have started now, so it's allowed to continue.

import { hash } from "node:crypto";
import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import type { ReadTransaction } from "../calls/read-transaction.ts";
import { encodePayload } from "../engine/requests.ts";
import { beginsLikeWrite, categoryOf, mayBeQuery } from "../sql/categories.ts";
import { flagPragmas } from "../sql/pragmas.ts";
import type { Result, Statement } from "../sql/statement.ts";
import { pragmaOf } from "./control.ts";
import type { WriteTransaction } from "./write-transaction.ts";

type Begin = { readonly read: () => ReadTransaction; readonly write: () => WriteTransaction };

/**
 * The maximum number of queries to repeat. A transaction that has run more can only write if nobody
 * else has written since it began.
 */
const MAX_REPEATED = 1000;
/**
 * The limit for failed statements is much lower, because repeating each one takes a round trip
 * while holding the write lock.
 */
const MAX_REPEATED_FAILURES = 10;
const SQLITE_BUSY_SNAPSHOT = 517;

/** Not safe for concurrent use: await each method call before making the next. */
export class DeferredTransaction {
  readonly #begin: Begin;
  #reading: ReadTransaction | undefined;
  #writing: WriteTransaction | undefined;
  /**
   * The statements run before the first write, including savepoints, each with a hash of the rows
   * it returned.
   */
  readonly #reads: { readonly statement: Statement; readonly rowsHash: string }[] = [];
  /**
   * Failed statements count as reads too, because an error can tell the application something, such
   * as that a table doesn't exist.
   */
  readonly #failures: { readonly statement: Statement; readonly message: string }[] = [];
  #hasAllReads = true;

  constructor(begin: Begin) {
    this.#begin = begin;
  }

  /** True once the transaction has sent a statement to the leader. */
  get hasBegun(): boolean {
    return this.#writing !== undefined;
  }

  get blocksWrites(): boolean {
    return this.#writing?.blocksWrites === true;
  }

  async execute(statements: readonly Statement[]): Promise<readonly Result[]> {
    const mayOnlyRead = this.#writing === undefined && !statements.some(needsLock);
    const results = mayOnlyRead ? await this.#tryToRead(statements) : undefined;
    if (results !== undefined) return results;
    const writing = this.#writing ?? (await this.#takeLock(statements[0]?.session));
    return writing.execute(statements);
  }

  async commit(): Promise<void> {
    await (this.#writing ?? this.#reading)?.commit();
  }

  async rollback(): Promise<void> {
    await (this.#writing ?? this.#reading)?.rollback();
  }

  /**
   * Tries to run the statements locally. Returns undefined if one of them writes, or if a
   * checkpoint has invalidated the read view.
   */
  async #tryToRead(statements: readonly Statement[]): Promise<readonly Result[] | undefined> {
    this.#reading ??= this.#begin.read();
    try {
      const results = await this.#reading.execute(statements);
      if (statements[0]?.isOnlyCompiled !== true) this.#remember(statements, results);
      return results;
    } catch (error) {
      const code = codeOf(error);
      if (code === "SQLITE_READONLY" || code === "QUORATE_TRANSACTION_LOST") return undefined;
      if (code === "SQLITE_ERROR") this.#rememberFailure(statements, error);
      throw error;
    }
  }

  #remember(statements: readonly Statement[], results: readonly Result[]): void {
    for (const [at, statement] of statements.entries()) {
      // Skip flag pragmas. They aren't part of the database, and the transaction may still change
      // them.
      if (flagPragmas.has(pragmaOf(statement.sql)?.name ?? "")) continue;
      const category = categoryOf(statement.sql);
      const isQuery = mayBeQuery(category) || category === "explain";
      if (isQuery && this.#reads.length >= MAX_REPEATED) this.#hasAllReads = false;
      else this.#reads.push({ statement, rowsHash: hashOf(results[at]) });
    }
  }

  #rememberFailure(statements: readonly Statement[], error: unknown): void {
    const statement = statements[Object(error).details?.statementIndex ?? 0];
    // Don't repeat transaction control statements, because a `RELEASE` that failed the first time
    // could wrongly succeed later.
    if (statement === undefined || categoryOf(statement.sql) === "transaction") return;
    if (this.#failures.length >= MAX_REPEATED_FAILURES) this.#hasAllReads = false;
    else this.#failures.push({ statement, message: messageOf(error) });
  }

  /**
   * Takes the write lock and validates the earlier reads. If that fails, the transaction can still
   * read, and its next write will try again.
   */
  async #takeLock(session: Statement["session"]): Promise<WriteTransaction> {
    const writing = this.#begin.write();
    try {
      const hasRead = this.#reads.length > 0 || this.#failures.length > 0;
      const isValid = !hasRead || (await this.#areReadsValid(writing, session));
      if (!isValid) throw outdated();
    } catch (error) {
      // There's no need to wait for this rollback, because the caller hasn't seen any rows from the
      // write transaction.
      writing.rollback().catch(() => {});
      throw error;
    }
    this.#writing = writing;
    await this.#reading?.commit();
    return writing;
  }

  async #areReadsValid(writing: WriteTransaction, session: Statement["session"]): Promise<boolean> {
    const first = { sql: "", ...(session && { session }) };
    const statements = this.#reads.map(({ statement }) => statement);
    try {
      const [, ...results] = await writing.execute([first, ...statements]);
      // If the database hasn't changed, don't compare rows. Queries that use random values or the
      // current time would differ even at the same version.
      if (writing.version !== undefined && writing.version === this.#reading?.version) return true;
      const areSame = this.#reads.every(({ rowsHash }, at) => rowsHash === hashOf(results[at]));
      return areSame && this.#hasAllReads && (await this.#areFailuresSame(writing));
    } catch (error) {
      // A read that used to succeed now fails, for example because another connection dropped a
      // table.
      if (codeOf(error) === "SQLITE_ERROR") return false;
      throw error;
    }
  }

  async #areFailuresSame(writing: WriteTransaction): Promise<boolean> {
    for (const { statement, message } of this.#failures) {
      try {
        // If the statement succeeds this time it may write, but `#takeLock` will then roll it back.
        await writing.execute([statement]);
        return false;
      } catch (error) {
        if (codeOf(error) !== "SQLITE_ERROR") throw error;
        if (messageOf(error) !== message) return false;
      }
    }
    return true;
  }
}

function needsLock(statement: Statement): boolean {
  const isSavepoint = categoryOf(statement.sql) === "transaction";
  return statement.isOnlyCompiled !== true && !isSavepoint && beginsLikeWrite(statement);
}

function hashOf(result: Result | undefined): string {
  return hash("sha256", encodePayload(result?.rows ?? null), "base64");
}

function outdated(): QuorateError {
  return new QuorateError({
    code: "SQLITE_BUSY_SNAPSHOT",
    message: "database is locked",
    hint:
      "another connection changed data that this transaction had read; retry the transaction, " +
      "or start it with `BEGIN IMMEDIATE`",
    outcome: "none",
    details: { errcode: SQLITE_BUSY_SNAPSHOT },
  });
}

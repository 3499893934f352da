// A transaction that reads this node's file until its first write, which takes the write lock.
//
// Others may have written in between. SQLite then always fails with `SQLITE_BUSY_SNAPSHOT`, which
// most programs never meet, because they have one connection. So the leader runs the earlier reads
// again. If their rows are the same, the transaction might as well have begun now, and continues.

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

/** After more queries, the transaction can write only if nobody else has written. */
const MAX_REPEATED = 1000;
/** Each of these needs a round trip under the write lock. */
const MAX_REPEATED_FAILURES = 10;
const SQLITE_BUSY_SNAPSHOT = 517;

/** Await each call of a method before the next one. */
export class DeferredTransaction {
  readonly #begin: Begin;
  #reading: ReadTransaction | undefined;
  #writing: WriteTransaction | undefined;
  /** The statements before the first write, including savepoints, with a hash of their rows. */
  readonly #reads: { readonly statement: Statement; readonly rowsHash: string }[] = [];
  /** A program may learn from an error, for example that a table does not exist. */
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

  /** Returns undefined if a statement writes, or if a checkpoint has ended the view. */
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
      // A flag is not a part of the database, and the transaction may still change it.
      if (flagPragmas.has(pragmaOf(statement.sql)?.name ?? "")) continue;
      const category = categoryOf(statement.sql);
      const isQuery = mayBeQuery(category) || category === "explain";
      if (isQuery && this.#reads.length >= MAX_REPEATED) this.#hasAllReads = false;
      else this.#reads.push({ statement, rowsHash: hashOf(results[at]) });
    }
  }

  #rememberFailure(statements: readonly Statement[], error: unknown): void {
    const statement = statements[Object(error).details?.statementIndex ?? 0];
    // A `RELEASE` that has failed could succeed later, and must not.
    if (statement === undefined || categoryOf(statement.sql) === "transaction") return;
    if (this.#failures.length >= MAX_REPEATED_FAILURES) this.#hasAllReads = false;
    else this.#failures.push({ statement, message: messageOf(error) });
  }

  /** After a failure, the transaction can still read, and its next write tries again. */
  async #takeLock(session: Statement["session"]): Promise<WriteTransaction> {
    const writing = this.#begin.write();
    try {
      const hasRead = this.#reads.length > 0 || this.#failures.length > 0;
      const isValid = !hasRead || (await this.#areReadsValid(writing, session));
      if (!isValid) throw outdated();
    } catch (error) {
      // The caller has seen none of its rows, so nothing depends on this rollback.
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
      // Rows that depend on chance or on the time differ even in the same version.
      if (writing.version !== undefined && writing.version === this.#reading?.version) return true;
      const areSame = this.#reads.every(({ rowsHash }, at) => rowsHash === hashOf(results[at]));
      return areSame && this.#hasAllReads && (await this.#areFailuresSame(writing));
    } catch (error) {
      // Another connection has dropped a table, for example.
      if (codeOf(error) === "SQLITE_ERROR") return false;
      throw error;
    }
  }

  async #areFailuresSame(writing: WriteTransaction): Promise<boolean> {
    for (const { statement, message } of this.#failures) {
      try {
        // A statement that has become valid may write. The rollback of the caller takes that back.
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
      "another connection has changed what this transaction has read: " +
      "run it again, or begin it with BEGIN IMMEDIATE",
    outcome: "none",
    details: { errcode: SQLITE_BUSY_SNAPSHOT },
  });
}

// Runs writing SQL on the leader, on top of all pending writes. Each commit of SQLite appends
// frames to the WAL, and becomes the new pending version.

import { codeOf, type QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { ReplicatedPages } from "../replication/replicated-pages.ts";
import type { Catalog } from "../replication/summary.ts";
import type { TransactionSize } from "../space/admission.ts";
import { RESET_TABLE } from "../sql/authorizer.ts";
import { Connection, type Hooks } from "../sql/connection.ts";
import { rejected, sqlErrorOf } from "../sql/errors.ts";
import type { Result, SessionState, Statement } from "../sql/statement.ts";
import { migrate } from "./migration.ts";
import type { Work } from "./requests.ts";

/** Throws if the disks cannot take a transaction. */
export type Admit = (transaction: TransactionSize) => void;

const TEMPORARY_OBJECTS = `select name from temp.sqlite_schema where tbl_name <> '${RESET_TABLE}'`;

export class Writer {
  readonly #pages: ReplicatedPages;
  readonly #hooks: Hooks;
  readonly #admit: Admit | undefined;
  #connection: Connection | undefined;

  constructor(pages: ReplicatedPages, hooks: Hooks, admit?: Admit) {
    this.#admit = admit;
    this.#pages = pages;
    this.#hooks = hooks;
  }

  get isInTransaction(): boolean {
    return this.#connection?.isInTransaction === true;
  }

  /**
   * Runs and commits statements, and returns what `encode` makes of their results. If this method
   * throws, nothing was written, unless the error has the outcome `unknown`.
   */
  write(work: Work, encode: (results: readonly Result[]) => Uint8Array): Uint8Array {
    const { pending } = this.#pages.versions;
    const connection = this.#connect();
    let done: { readonly results: readonly Result[]; readonly catalog?: Catalog };
    try {
      connection.reset((work.steps ?? pending.catalog.steps).length, sessionOf(work));
      done =
        work.place === "migration"
          ? migrate(connection, work, pending.catalog)
          : { results: this.#runWork(connection, work) };
    } catch (error) {
      throw this.#afterFailure(error);
    }
    try {
      this.#checkTemporaryObjects(connection);
      const encoded = encode(done.results);
      this.#addPending(done.catalog);
      return encoded;
    } catch (error) {
      this.#discardCommit();
      throw error;
    }
  }

  begin(session: SessionState | undefined): void {
    const connection = this.#connect();
    connection.reset(this.#pages.versions.pending.catalog.steps.length, session);
    connection.runOwn("begin immediate");
  }

  /** Runs statements in the open transaction. */
  execute(statements: readonly Statement[]): Result[] {
    try {
      return this.#connect().runAll(statements, "transaction");
    } catch (error) {
      // A write with too many rows has failed, but SQLite has kept its changes.
      const hasEnded = codeOf(error) === "QUORATE_TOO_LARGE" || !this.isInTransaction;
      if (hasEnded) this.#abandon();
      throw error;
    }
  }

  /** Commits the open transaction. If this method throws, the transaction is rolled back. */
  commit(): void {
    const connection = this.#connect();
    try {
      this.#checkTemporaryObjects(connection);
      connection.runOwn("commit");
    } catch (error) {
      throw this.#afterFailure(error);
    }
    this.#addPending();
  }

  rollback(): void {
    if (this.isInTransaction) this.#abandon();
  }

  /**
   * Closes the connection. Call it before the pending version changes by other means than SQL.
   *
   * The connection would notice the new pages, but not a new schema with the number of the schema
   * that it has cached. That happens when an undone `create table` is followed by another one.
   */
  close(): void {
    if (this.#connection === undefined) return;
    this.#showPending();
    this.#connection.close();
    this.#connection = undefined;
  }

  #connect(): Connection {
    this.#showPending();
    this.#connection ??= new Connection(this.#pages.versions.files, "writer", this.#hooks);
    return this.#connection;
  }

  #showPending(): void {
    const { files, pending } = this.#pages.versions;
    files.index.show(pending.header);
  }

  #runWork(connection: Connection, { place, statements }: Work): Result[] {
    // `VACUUM` cannot run in a transaction.
    if (place === "alone") return connection.runAll(statements, place);
    connection.runOwn("begin immediate");
    const results = connection.runAll(statements, place);
    connection.runOwn("commit");
    return results;
  }

  /** Returns true if SQLite has written pages. Throws after it has discarded too many pages. */
  #addPending(catalog?: Catalog): boolean {
    const { files, pending } = this.#pages.versions;
    const header = files.index.readHeader();
    try {
      this.#admit?.(this.#pages.writes.sizeOf(header));
    } catch (error) {
      this.#discardCommit();
      throw error;
    }
    this.#pages.writes.add({ header, catalog: catalog ?? pending.catalog });
    return header !== pending.header;
  }

  /** Rolls back, and returns the error for the caller. */
  #afterFailure(cause: unknown): QuorateError {
    const error = sqlErrorOf(cause);
    if (this.isInTransaction) this.#connection?.runOwn("rollback");
    if (error.code === "QUORATE_TOO_LARGE") this.#discardCommit();
    // `INSERT OR FAIL` and a script outside of a transaction keep their work before the failure.
    const hasWritten = this.#addPending();
    this.#pages.writes.releaseFrames();
    if (this.#connection?.hasUsedTemporaryObject) this.close();
    if (!hasWritten) return error;
    return copyError(error, { outcome: "unknown" });
  }

  /** Takes back what SQLite has just committed. No other transaction has seen it. */
  #discardCommit(): void {
    const { versions } = this.#pages;
    versions.files.index.readHeader();
    versions.rewindTo(versions.pending);
    this.close();
    this.#pages.writes.releaseFrames();
  }

  #abandon(): void {
    if (this.isInTransaction) this.#connect().runOwn("rollback");
    this.#pages.writes.releaseFrames();
  }

  #checkTemporaryObjects(connection: Connection): void {
    if (!connection.hasUsedTemporaryObject) return;
    const [[name] = []] = connection.runOwn(TEMPORARY_OBJECTS);
    if (name === undefined) {
      connection.hasUsedTemporaryObject = false;
      return;
    }
    throw rejected(
      `the temporary object ${String(name)} would outlive its transaction, on only one node`,
      "create, use and drop it in one batch or transaction",
    );
  }
}

/** A migration switches foreign keys off itself, and then checks them, even if its caller did. */
function sessionOf({ place, statements }: Work): SessionState | undefined {
  const session = statements[0]?.session;
  if (session === undefined || place !== "migration") return session;
  const { foreign_keys: _ignored, ...flags } = session.flags;
  return { ...session, flags };
}

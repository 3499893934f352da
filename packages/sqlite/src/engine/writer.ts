// Executes writes on the leader, on top of any pending writes. Each SQLite commit appends frames to
// the WAL and becomes the new pending version.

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

/** Throws if there isn't enough disk space for a transaction. */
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
   * Runs and commits statements, and returns their results as encoded by `encode`. If this throws,
   * nothing was written unless the error's outcome is `unknown`.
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
    connection.runInternal("begin immediate");
  }

  /** Runs statements in the open transaction. */
  execute(statements: readonly Statement[]): Result[] {
    try {
      return this.#connect().runAll(statements, "transaction");
    } catch (error) {
      // If a write fails because it returned too many rows, SQLite still keeps its changes, so we
      // have to roll back.
      const hasEnded = codeOf(error) === "QUORATE_TOO_LARGE" || !this.isInTransaction;
      if (hasEnded) this.#abandon();
      throw error;
    }
  }

  /** Commits the open transaction, or rolls it back and throws if the commit fails. */
  commit(): void {
    const connection = this.#connect();
    try {
      this.#checkTemporaryObjects(connection);
      connection.runInternal("commit");
    } catch (error) {
      throw this.#afterFailure(error);
    }
    this.#addPending();
  }

  rollback(): void {
    if (this.isInTransaction) this.#abandon();
  }

  /**
   * Closes the connection. Call this before changing the pending version by any means other than
   * SQL.
   *
   * An open connection would notice the new pages, but it would miss a new schema that has the same
   * version number as the one it has cached. That can happen if a `create table` is undone and a
   * different one takes its place.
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
    // Don't wrap standalone statements in a transaction, because `VACUUM` can't run inside one.
    if (place === "alone") return connection.runAll(statements, place);
    connection.runInternal("begin immediate");
    const results = connection.runAll(statements, place);
    connection.runInternal("commit");
    return results;
  }

  /**
   * Adds SQLite's last commit to the pending writes, and returns true if it wrote any pages. If the
   * commit is too large, discards it and throws.
   */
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

  /** Rolls back after a failure and returns the error to report to the caller. */
  #afterFailure(cause: unknown): QuorateError {
    const error = sqlErrorOf(cause);
    if (this.isInTransaction) this.#connection?.runInternal("rollback");
    if (error.code === "QUORATE_TOO_LARGE") this.#discardCommit();
    // `INSERT OR FAIL` and scripts that run outside a transaction both keep any changes made before
    // the failure.
    const hasWritten = this.#addPending();
    this.#pages.writes.releaseFrames();
    if (this.#connection?.hasUsedTemporaryObject) this.close();
    if (!hasWritten) return error;
    return copyError(error, { outcome: "unknown" });
  }

  /**
   * Reverts the commit that SQLite just made. This is safe because no other transaction has seen it
   * yet.
   */
  #discardCommit(): void {
    const { versions } = this.#pages;
    versions.files.index.readHeader();
    versions.rewindTo(versions.pending);
    this.close();
    this.#pages.writes.releaseFrames();
  }

  #abandon(): void {
    if (this.isInTransaction) this.#connect().runInternal("rollback");
    this.#pages.writes.releaseFrames();
  }

  #checkTemporaryObjects(connection: Connection): void {
    if (!connection.hasUsedTemporaryObject) return;
    const [[name] = []] = connection.runInternal(TEMPORARY_OBJECTS);
    if (name === undefined) {
      connection.hasUsedTemporaryObject = false;
      return;
    }
    throw rejected(
      `temporary object "${String(name)}" can't outlive its transaction, because it only ` +
        "exists on one node",
      "create, use and drop it within a single batch or transaction",
    );
  }
}

/**
 * Returns the session state to run with. Migrations ignore the caller's `foreign_keys` setting,
 * because they disable foreign keys themselves and should check them afterwards even if the caller
 * turned them off.
 */
function sessionOf({ place, statements }: Work): SessionState | undefined {
  const session = statements[0]?.session;
  if (session === undefined || place !== "migration") return session;
  const { foreign_keys: _ignored, ...flags } = session.flags;
  return { ...session, flags };
}

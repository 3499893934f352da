// Reads a lent version in a thread other than the node's. See lender.ts.
//
// It returns rows or nothing. After nothing, the node runs the statement, so errors, repairs and
// the user's functions are the node's work alone. No function of the user ever runs here: it could
// get the values of a revoked view, and would run again in the node.

import { linkSync, statSync } from "node:fs";
import { join } from "node:path";
import type { DatabaseSync, DatabaseSyncOptions } from "node:sqlite";
import { codeOf } from "@quorate/contracts";
import { LeaseBorrower } from "@quorate/node/internal";
import type { SqlConsistency } from "../calls/statement-router.ts";
import { LINK_PREFIX } from "../killable/protocol.ts";
import { replaySetup } from "../killable/setup-replay.ts";
import { databasePath } from "../pages/file-names.ts";
import { Connection } from "../sql/connection.ts";
import { isCorruptionReport } from "../sql/errors.ts";
import type { Result, Statement } from "../sql/statement.ts";
import { connectThrough, removeScratchFiles } from "../wal/database-files.ts";
import { SharedView } from "../wal/shared-view.ts";
import { findForeignWriter } from "../wal/write-protection.ts";
import type { LentVersion, Loan, LoanOpening } from "./lender.ts";

/** As often as the node looks for outside writes. */
const LOOK_EVERY_MS = 1;
/** On a full disk, each attempt to open a connection would need a loan, and pause the node. */
const PAUSE_AFTER_FAILURE_MS = 1000;

type Opened = {
  readonly connection: Connection;
  readonly view: SharedView;
  readonly lease: LeaseBorrower | undefined;
  readonly path: string;
  loan: Loan;
};

export class Borrower {
  /** How often a statement has ended here because it needs a function of the user. */
  functionCalls = 0;
  readonly #revocations: Int32Array;
  #opened: Opened | undefined;
  #nextLookMs = 0;
  #pausedUntilMs = 0;

  constructor(revocations: Int32Array) {
    this.#revocations = revocations;
  }

  /** The version that `read` sees. It has the node's committed schema, but may lack rows. */
  get held(): LentVersion | undefined {
    const loan = this.#unrevoked()?.loan;
    return loan && { revocations: loan.revocations, frameCount: loan.frameCount };
  }

  /** True if a loan would be in vain. */
  get isPaused(): boolean {
    return performance.now() < this.#pausedUntilMs;
  }

  /** Returns true if a read that begins now needs no new loan, and counts that read. */
  admitsRead(consistency: SqlConsistency): boolean {
    const opened = this.#unrevoked();
    if (opened === undefined || this.#suspectsOutsideWrite(opened)) return false;
    return opened.lease?.admitsRead(opened.loan.appliedIndex, consistency) === true;
  }

  /** Switches to the version of a loan for `held`. Returns false if that has failed. */
  accept(loan: Loan): boolean {
    try {
      return loan.opening === undefined ? this.#advance(loan) : this.#open(loan, loan.opening);
    } catch {
      this.close();
      this.#pausedUntilMs = performance.now() + PAUSE_AFTER_FAILURE_MS;
      return false;
    }
  }

  /** Runs a query, or compiles any statement. Returns undefined if the node must do that. */
  read(statement: Statement): Result | undefined {
    const opened = this.#unrevoked();
    if (opened === undefined) return undefined;
    const { connection, view } = opened;
    // SQLite ends a transaction after some errors. The next read would see any version.
    if (!connection.isInTransaction) {
      this.close();
      return undefined;
    }
    try {
      view.beginRead();
      const [result] = connection.runAll([statement], "read");
      return this.#unrevoked() && result;
    } catch (error) {
      // The page cache would keep the bad bytes, even if the node finds the file intact.
      if (isCorruptionReport(codeOf(error))) this.close();
      return undefined;
    } finally {
      view.endRead();
    }
  }

  /** Idempotent. A later loan opens a connection again. */
  close(): void {
    const connection = this.#opened?.connection;
    if (connection === undefined) return;
    this.#opened = undefined;
    connection.close();
    // Ends the wait of `#closeWhenRevoked`.
    Atomics.notify(this.#revocations, 0);
  }

  #unrevoked(): Opened | undefined {
    if (this.#opened?.loan.revocations !== Atomics.load(this.#revocations, 0)) this.close();
    return this.#opened;
  }

  #open(loan: Loan, opening: LoanOpening): boolean {
    this.close();
    const view = new SharedView(this.#revocations, opening.words);
    const lease = opening.lease && new LeaseBorrower(opening.lease);
    const setup = replaySetup(opening.setup, () => {
      this.functionCalls += 1;
      throw new Error("only the node calls the functions of the user");
    });
    const files = { connect: (options: DatabaseSyncOptions) => connect(opening, options) };
    // A new connection reads the header too, so it opens while the node holds still.
    return view.takeOffer(() => {
      const connection = new Connection(files, "reader", { setup, keepsContext: true });
      this.#opened = { connection, view, lease, path: databasePath(opening.name), loan };
      this.#closeWhenRevoked(loan);
      beginTransaction(connection);
    });
  }

  #advance(loan: Loan): boolean {
    const opened = this.#opened;
    if (opened === undefined) return false;
    const { connection, view } = opened;
    const isSame = loan.frameCount === opened.loan.frameCount;
    if (!isSame && !view.takeOffer(() => beginTransaction(connection))) return false;
    opened.loan = loan;
    return true;
  }

  /**
   * An idle connection would keep the space of a replaced file. It would also keep the WAL index of
   * a stopped node, with which no other node of this process can start.
   */
  #closeWhenRevoked({ revocations }: Loan): void {
    const { value } = Atomics.waitAsync(this.#revocations, 0, revocations);
    void Promise.resolve(value).then(() => this.#unrevoked());
  }

  /** The node looks at its files before it lends again, and suspends SQL if it agrees. */
  #suspectsOutsideWrite({ path, loan }: Opened): boolean {
    const nowMs = performance.now();
    if (nowMs < this.#nextLookMs) return false;
    this.#nextLookMs = nowMs + LOOK_EVERY_MS;
    try {
      return statSync(path).mtimeMs !== loan.modifiedMs || findForeignWriter(path) !== undefined;
    } catch {
      return true;
    }
  }
}

function beginTransaction(connection: Connection): void {
  if (connection.isInTransaction) connection.runOwn("commit");
  connection.runOwn("begin");
  // SQLite chooses the version at the first read, not at `begin`.
  connection.runOwn("select 1 from sqlite_schema limit 1");
}

/**
 * The node may use its own link at any moment, so this thread has another name for both files.
 * SQLite finds the WAL index by the identity of the database file.
 */
function connect({ name, walPath }: LoanOpening, options: DatabaseSyncOptions): DatabaseSync {
  const link = join(name.directory, `${LINK_PREFIX}thread`);
  try {
    linkSync(walPath, `${link}-wal`);
    return connectThrough({ link, name }, options);
  } finally {
    removeScratchFiles(link);
  }
}

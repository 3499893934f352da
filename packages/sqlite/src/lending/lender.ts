// Lends the committed version of the database to one other thread in this process. This is the
// entry point for the directory.
//
// With the better-sqlite3 driver, the application and the node run in different threads, and a
// round trip to the node costs 30 times as much as a small read. To avoid that cost, the
// application's thread gets its own connection.
//
//   lender.ts               in the node's thread: confirms reads and describes the version
//   borrower.ts             in the other thread: reads that version while its lease is valid
//   ../wal/shared-view.ts   stops the other thread from seeing any other version

import type { LentLease } from "@quorate/node/internal";
import { stopped } from "@quorate/raft/internal";
import type { StatementRouter } from "../calls/statement-router.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import type { SetupStep } from "../killable/protocol.ts";
import type { FilesName } from "../pages/file-names.ts";
import type { Repair } from "../repair/repair.ts";
import { SharedView } from "../wal/shared-view.ts";

/** The WAL is append-only between revocations, so these two numbers uniquely identify a version. */
export type LentVersion = { readonly revocations: number; readonly frameCount: number };

export type Loan = LentVersion & {
  /** The index of the last log entry included in this version. */
  readonly appliedIndex: number;
  /**
   * The database file's expected modification time. Any other value suggests that another program
   * has written to the file.
   */
  readonly modifiedMs: number;
  /** Set if the borrower needs to open a new connection. */
  readonly opening: LoanOpening | undefined;
};

export type LoanOpening = {
  readonly name: FilesName;
  readonly walPath: string;
  readonly setup: readonly SetupStep[];
  readonly words: Int32Array;
  /** Undefined if Raft runs in the node's thread, in which case every read needs its own loan. */
  readonly lease: LentLease | undefined;
};

type Parts = {
  readonly router: StatementRouter;
  readonly engine: SqlEngine & { readonly repair: Repair };
  /** The revocation counter, which is shared with the borrower. */
  readonly revocations: Int32Array;
};

export class Lender {
  readonly view: SharedView;
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.view = new SharedView(parts.revocations);
  }

  /**
   * Lends out this node's committed version. Call the router's `confirmRead` first if the read must
   * be up to date. Hand the loan to the borrower immediately, because the node's next statement
   * blocks until the borrower has taken it.
   */
  lend(held: LentVersion | undefined, setup: readonly SetupStep[]): Promise<Loan> {
    const { router, engine } = this.#parts;
    return router.gate.pass({}, (remaining) =>
      engine.repair.whenIntact(() => this.#lend(held, setup), router.link.boundsOf(remaining)),
    );
  }

  #lend(held: LentVersion | undefined, setup: readonly SetupStep[]): Loan {
    const { router, engine } = this.#parts;
    const { node } = router.link;
    if (node.signal.aborted) throw stopped(node.id, "none", node.signal.reason);
    engine.share(this.view);
    const { files, committed } = engine.pages.versions;
    const { frameCount } = committed.header;
    const revocations = Atomics.load(this.#parts.revocations, 0);
    let opening: LoanOpening | undefined;
    if (held?.revocations !== revocations) {
      files.checkInPlace();
      const lease = node.raft.lendLease?.();
      opening = { name: files.name, walPath: files.walPath, setup, words: this.view.words, lease };
    }
    if (opening !== undefined || held?.frameCount !== frameCount) {
      files.index.show(committed.header);
      this.view.offer();
    }
    const { appliedIndex = 0 } = node.raft;
    const { knownMs: modifiedMs } = engine.corruption.outsideWrites;
    return { revocations, frameCount, appliedIndex, modifiedMs, opening };
  }
}

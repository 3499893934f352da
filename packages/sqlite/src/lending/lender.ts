// Lends the committed version to one other thread of this process. Start reading here.
//
// The program of the better-sqlite3 driver runs in another thread than its node, and a request to
// the node costs thirty times as much as a small read. So that thread has its own connection.
//
//   lender.ts               in the node's thread: confirms a read, and describes the version
//   borrower.ts             in the other thread: reads that version while a lease covers it
//   ../wal/shared-view.ts   keeps that thread from seeing anything else

import type { LentLease } from "@quorate/node/internal";
import { stopped } from "@quorate/raft/internal";
import type { StatementRouter } from "../calls/statement-router.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import type { SetupStep } from "../killable/protocol.ts";
import type { FilesName } from "../pages/file-names.ts";
import type { Repair } from "../repair/repair.ts";
import { SharedView } from "../wal/shared-view.ts";

/** Between two revocations, the WAL only grows. So these numbers name a version. */
export type LentVersion = { readonly revocations: number; readonly frameCount: number };

export type Loan = LentVersion & {
  /** The version has the entries up to this index. */
  readonly appliedIndex: number;
  /** The database file has this modification time, unless another program has written it. */
  readonly modifiedMs: number;
  /** Present if the borrower must open a connection. */
  readonly opening: LoanOpening | undefined;
};

export type LoanOpening = {
  readonly name: FilesName;
  readonly walPath: string;
  readonly setup: readonly SetupStep[];
  readonly words: Int32Array;
  /** Undefined if Raft runs in the node's thread. Each read then needs a loan. */
  readonly lease: LentLease | undefined;
};

type Parts = {
  readonly router: StatementRouter;
  readonly engine: SqlEngine & { readonly repair: Repair };
  /** The counter that the borrower has too. */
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
   * Lends this node's committed version. For a current read, call `confirmRead` of the router
   * first. Pass the result on at once, because the node's next statement waits for the borrower.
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

// Holds one generation of a node's database files, along with all the objects that have them open.

import type { QuorateError } from "@quorate/contracts";
import type { FilesName } from "../pages/file-names.ts";
import { Corruption } from "../repair/corruption.ts";
import { type PageLimits, ReplicatedPages } from "../replication/replicated-pages.ts";
import type { Summary } from "../replication/summary.ts";
import { DatabaseFiles } from "../wal/database-files.ts";
import { findForeignWriter, protectFromWrites } from "../wal/write-protection.ts";
import { ReadViews } from "./read-views.ts";
import { Reader } from "./reader.ts";
import { RequestRunner, type RunnerSettings } from "./request-runner.ts";

export type ReplicaSettings = RunnerSettings & {
  readonly limits: PageLimits;
  /**
   * Called with the first corrupted page found, or with no argument if every page needs to be
   * checked.
   */
  readonly onCorruption: (pageNumber?: number) => void;
  /** Called if another process removes or replaces a database file. */
  readonly onFileLost: (file: string) => void;
  /** Called if an external connection writes to the database. The callback must stop the node. */
  readonly onForeignWriter: (error: QuorateError) => void;
};

export class OpenReplica {
  readonly files: DatabaseFiles;
  readonly pages: ReplicatedPages;
  readonly reader: Reader;
  readonly views: ReadViews;
  readonly runner: RequestRunner;
  readonly corruption: Corruption;
  /** True if a logged call has run since the last seal or undo. */
  hasUnsealedCalls = false;
  /**
   * True if pending writes or results may be based on a corrupted page. Cleared by the next undo.
   */
  isTainted = false;
  readonly #onForeignWriter: ReplicaSettings["onForeignWriter"];

  /** `summary` must describe the current contents of the database file. */
  constructor(name: FilesName, summary: Summary, settings: ReplicaSettings) {
    const { limits } = settings;
    const onCorruption = (pageNumber: number): void => this.corruption.report(pageNumber);
    this.#onForeignWriter = settings.onForeignWriter;
    protectFromWrites(name);
    this.files = new DatabaseFiles(name, settings.onFileLost);
    this.pages = new ReplicatedPages({ files: this.files, limits, onCorruption }, summary);
    this.reader = new Reader(this.pages.versions, settings);
    this.views = new ReadViews(this.pages.versions, settings);
    this.runner = new RequestRunner(this.pages, settings);
    this.corruption = new Corruption(this.pages, (pageNumber) => {
      this.#suspend();
      settings.onCorruption(pageNumber);
    });
    // Check page 1 up front, because SQLite can't open a connection if it's corrupted.
    this.corruption.check(1);
  }

  /** Suspends SQL execution if another process has written to the database. */
  noticeOutsideWrites(): void {
    if (this.corruption.isSuspended) return;
    const error = findForeignWriter(this.files.pathOf(undefined));
    if (error !== undefined) this.#onForeignWriter(error);
    if (error !== undefined || this.corruption.outsideWrites.take()) this.corruption.suspect();
  }

  close(): void {
    this.runner.reset();
    this.reader.close();
    this.views.closeAll();
    this.pages.close();
  }

  /** Closes all connections, because their page caches may contain corrupted data. */
  #suspend(): void {
    this.isTainted ||= this.hasUnsealedCalls || this.pages.writes.isSpreading;
    this.runner.reset("the leader found a corrupted page");
    this.reader.close();
    // Don't let a cursor load its remaining rows from a corrupted file.
    this.files.index.sharedView?.revokeNow();
    this.views.closeAll();
  }
}

// One generation of a node's database files, with everything that has them open.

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
  /** Called for the first corrupted page, or without a page if all pages need a check. */
  readonly onCorruption: (pageNumber?: number) => void;
  /** Called if another program has removed or replaced a file. */
  readonly onFileLost: (file: string) => void;
  /** Called if another connection has written to the database. It must stop the node. */
  readonly onForeignWriter: (error: QuorateError) => void;
};

export class OpenReplica {
  readonly files: DatabaseFiles;
  readonly pages: ReplicatedPages;
  readonly reader: Reader;
  readonly views: ReadViews;
  readonly runner: RequestRunner;
  readonly corruption: Corruption;
  /** True from a logged call until the next seal or undo. */
  hasUnsealedCalls = false;
  /** True until the next undo, if pending writes or results may rest on a corrupted page. */
  isTainted = false;
  readonly #onForeignWriter: ReplicaSettings["onForeignWriter"];

  /** `summary` describes the database file. */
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
    // No connection opens with a corrupted page 1.
    this.corruption.check(1);
  }

  /** Suspends SQL if another program has written to the database. */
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

  /** Closes the connections, because their caches may have the corrupted bytes. */
  #suspend(): void {
    this.isTainted ||= this.hasUnsealedCalls || this.pages.writes.isSpreading;
    this.runner.reset("the leader has found a corrupted page");
    this.reader.close();
    this.views.closeAll();
  }
}

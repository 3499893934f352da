// One generation of a member's database files, with everything that has them open.

import type { QuorateError } from "@quorate/contracts";
import type { FilesName } from "../pages/file-names.ts";
import { Damage } from "../repair/damage.ts";
import { type PageLimits, ReplicatedPages } from "../replication/replicated-pages.ts";
import type { Summary } from "../replication/summary.ts";
import { DatabaseFiles } from "../wal/database-files.ts";
import { findForeignWriter, protectFromWrites } from "../wal/write-protection.ts";
import { ReadViews } from "./read-views.ts";
import { Reader } from "./reader.ts";
import { RequestRunner, type RunnerSettings } from "./request-runner.ts";

export type ReplicaSettings = RunnerSettings & {
  readonly limits: PageLimits;
  /** Called for the first damaged page, or without a page if all pages need a check. */
  readonly onDamage: (pageNumber?: number) => void;
  /** Called if another program has removed or replaced a file. It must stop the member. */
  readonly onFileLost: (error: QuorateError) => void;
};

export class OpenReplica {
  readonly files: DatabaseFiles;
  readonly pages: ReplicatedPages;
  readonly reader: Reader;
  readonly views: ReadViews;
  readonly runner: RequestRunner;
  readonly damage: Damage;
  /** True from a logged call until the next seal or undo. */
  hasUnsealedCalls = false;
  /** True until the next undo, if pending writes or results may rest on a damaged page. */
  isTainted = false;
  readonly #onFileLost: ReplicaSettings["onFileLost"];

  /** `summary` describes the database file. */
  constructor(name: FilesName, summary: Summary, settings: ReplicaSettings) {
    const { limits } = settings;
    const onDamage = (pageNumber: number): void => this.damage.report(pageNumber);
    this.#onFileLost = settings.onFileLost;
    protectFromWrites(name);
    this.files = new DatabaseFiles(name, settings.onFileLost);
    this.pages = new ReplicatedPages({ files: this.files, limits, onDamage }, summary);
    this.reader = new Reader(this.pages.versions, settings);
    this.views = new ReadViews(this.pages.versions, settings);
    this.runner = new RequestRunner(this.pages, settings);
    this.damage = new Damage(this.pages, (pageNumber) => {
      this.#suspend();
      settings.onDamage(pageNumber);
    });
    // No connection opens with a damaged page 1.
    this.damage.check(1);
  }

  /** Suspends SQL if another program has written to the database. */
  noticeOutsideWrites(): void {
    if (this.damage.isSuspended) return;
    const error = findForeignWriter(this.files.pathOf(undefined));
    if (error !== undefined) this.#onFileLost(error);
    if (error !== undefined || this.damage.outsideWrites.take()) this.damage.suspect();
  }

  close(): void {
    this.runner.reset();
    this.reader.close();
    this.views.closeAll();
    this.pages.close();
  }

  /** Closes the connections, because their caches may have the damaged bytes. */
  #suspend(): void {
    this.isTainted ||= this.hasUnsealedCalls || this.pages.writes.isSpreading;
    this.runner.reset("the leader has found a damaged page");
    this.reader.close();
    this.views.closeAll();
  }
}

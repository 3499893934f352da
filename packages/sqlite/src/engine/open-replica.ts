// One generation of a member's database files, with everything that has them open.

import type { FilesName } from "../pages/file-names.ts";
import { type PageLimits, ReplicatedPages } from "../replication/replicated-pages.ts";
import type { Summary } from "../replication/summary.ts";
import { DatabaseFiles } from "../wal/database-files.ts";
import { Reader } from "./reader.ts";
import { RequestRunner, type RunnerSettings } from "./request-runner.ts";

export type ReplicaSettings = RunnerSettings & {
  readonly limits: PageLimits;
  readonly onDamage: (pageNumber: number) => void;
};

export class OpenReplica {
  readonly files: DatabaseFiles;
  readonly pages: ReplicatedPages;
  readonly reader: Reader;
  readonly runner: RequestRunner;

  /** `summary` describes the database file. */
  constructor(name: FilesName, summary: Summary, settings: ReplicaSettings) {
    const { limits, onDamage, setup } = settings;
    this.files = new DatabaseFiles(name);
    this.pages = new ReplicatedPages({ files: this.files, limits, onDamage }, summary);
    this.reader = new Reader(this.pages.versions, setup);
    this.runner = new RequestRunner(this.pages, settings);
  }

  close(): void {
    this.runner.reset();
    this.reader.close();
    this.pages.close();
  }
}

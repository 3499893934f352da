// Runs an operator's SQL from the cluster page. Start reading here.
//
// `node:sqlite` cannot interrupt a statement, not even in a worker thread. An endless query would
// stop the node, so each query runs in a process of its own, which can be killed.
//
//   protocol.ts       the task of that process, and its report
//   main.ts           the process
//   private-view.ts   gives it the committed version of the database
//   select.ts         runs the statement, if it only reads
//   watchdog.ts       ends the process when it has used too much time or memory

import { execFile } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Inspection, QuorateError } from "@quorate/contracts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { removeScratchFiles } from "../wal/database-files.ts";
import { LINK_NAME, type Report, type Task } from "./protocol.ts";

const MAX_ATTEMPTS = 3;
/** The watchdog counts the time of the processor. This limit ends a process that waits. */
const TIMEOUT_MS = 20_000;
const MAX_REPORT_BYTES = 16 * 2 ** 20;
/** The process copies the pages that wait for a checkpoint. This many pages are 256 MiB. */
const MAX_COPIED_PAGES = 65_536;

export class Inspector {
  readonly #engine: SqlEngine;
  #isRunning = false;

  constructor(engine: SqlEngine) {
    this.#engine = engine;
  }

  /** Rejects with `QUORATE_BUSY`, `QUORATE_SQL_REJECTED` or an error of SQLite. */
  async inspect(sql: string, signal: AbortSignal): Promise<Inspection> {
    if (this.#isRunning) throw busy("another query of the cluster page is running on this node");
    this.#isRunning = true;
    try {
      for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
        const report = await this.#attempt(sql, signal);
        if (report.type === "rows") return report.inspection;
        if (report.type === "failed") throw new QuorateError({ ...report.error, outcome: "none" });
      }
      throw busy(`a checkpoint has changed the database in each of ${MAX_ATTEMPTS} attempts`);
    } finally {
      this.#isRunning = false;
    }
  }

  async #attempt(sql: string, signal: AbortSignal): Promise<Report> {
    if (this.#engine.isSuspended) throw busy("this node repairs corrupted pages of its database");
    const { versions, checkpoints } = this.#engine.pages;
    const { files, committed } = versions;
    if (committed.pages.size > MAX_COPIED_PAGES) throw busy("too many pages await a checkpoint");
    const task: Task = {
      sql,
      name: files.name,
      walPath: files.pathOf(1),
      pageCount: committed.header.pageCount,
      pages: [...committed.pages.values()],
    };
    const begunBefore = checkpoints.begun;
    try {
      const report = await runProcess(task, signal);
      // A later checkpoint writes newer pages to the file, so the query may have mixed versions.
      const isSameFile = this.#engine.pages.checkpoints === checkpoints;
      return isSameFile && checkpoints.begun === begunBefore ? report : { type: "outdated" };
    } finally {
      removeScratchFiles(join(files.name.directory, LINK_NAME));
    }
  }
}

function runProcess(task: Task, signal: AbortSignal): Promise<Report> {
  const extension = /\.ts(\?.*)?$/.test(import.meta.url) ? "ts" : "js";
  const program = fileURLToPath(new URL(`main.${extension}`, import.meta.url));
  const flags = extension === "ts" ? ["--conditions=quorate-source"] : [];
  const options = { signal, timeout: TIMEOUT_MS, maxBuffer: MAX_REPORT_BYTES };
  return new Promise((resolve, reject) => {
    const child = execFile(
      process.execPath,
      [...flags, program],
      { ...options, killSignal: "SIGKILL" },
      (cause, output) => {
        // The watchdog reports before it kills, so a report counts even after an error. A module
        // that `NODE_OPTIONS` preloads may print lines of its own.
        const line = output.split("\n").slice(0, -1).findLast(isReport);
        if (line === undefined) reject(processFailed(cause));
        else resolve(JSON.parse(line));
      },
    );
    // The callback above reports a process that ends before it has read its task.
    child.stdin?.on("error", () => {});
    child.stdin?.end(JSON.stringify(task));
  });
}

function isReport(line: string): boolean {
  return /^\{"type":"(rows|failed|outdated)"/.test(line);
}

function busy(message: string): QuorateError {
  return new QuorateError({ code: "QUORATE_BUSY", message, hint: "retry the query in a moment" });
}

function processFailed(cause: Error | null): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `the process of the query has ended without a result: ${cause?.message}`,
    hint: "check that this node has free memory and may start processes, and retry the query",
    cause,
  });
}

// Runs in the child process, where it injects the fault for a single trial and reports progress to
// the parent.

import fs from "node:fs";
import { basename } from "node:path";
import { type FileOperation, unintercepted } from "./file-operations.ts";
import { type Fault, type Progress, PROGRESS_FD } from "./protocol.ts";
import { UnsyncedFiles } from "./unsynced-files.ts";

export class Injector {
  readonly progress: Progress;
  readonly #fault: Fault;
  readonly #unsynced = new UnsyncedFiles();
  /** The files that have already had an fsync fail. Undefined until `failSyncs` is called. */
  #failedSyncs: Set<string> | undefined;
  #hasSynchronousFile = false;

  constructor(trial: number, fault: Fault) {
    this.progress = {
      trial,
      begun: 0,
      acknowledged: 0,
      steps: 0,
      unsyncedSteps: 0,
      operations: 0,
      isFinished: false,
    };
    this.#fault = fault;
  }

  get hasFault(): boolean {
    return this.progress.fault !== undefined;
  }

  /**
   * Sends a progress report. The write is synchronous so that the parent receives it even if this
   * process is killed immediately afterwards.
   */
  report(changes: Partial<Progress> = {}): void {
    const line = JSON.stringify(Object.assign(this.progress, changes));
    unintercepted(() => fs.writeSync(PROGRESS_FD, `${line}\n`));
  }

  /**
   * Marks a possible crash point, where the stored data may have changed since the previous one.
   * Kills the process if this is the step chosen for the trial.
   */
  step(moment: string, beforeKill?: () => void): void {
    this.progress.steps += 1;
    if (this.#fault.type !== "kill" || this.#fault.step !== this.progress.steps) return;
    this.report({ fault: `a SIGKILL ${moment}`, hasKilledItself: true });
    beforeKill?.();
    process.kill(process.pid, "SIGKILL");
  }

  /**
   * Marks a point where the store may be relying on its writes being durable. It only counts as a
   * step if some of those writes haven't been fsynced.
   */
  unsyncedStep(moment: string): void {
    const fault = this.#fault;
    if (fault.type !== "powerLoss" || this.#hasSynchronousFile) return;
    unintercepted(() => {
      if (!this.#unsynced.canLoseWrites) return;
      this.progress.unsyncedSteps += 1;
      if (fault.step !== this.progress.unsyncedSteps) return;
      const loss = `unflushed writes to ${this.#unsynced.names.join(", ")}`;
      this.report({
        fault: `a power failure ${moment} (which discarded ${loss})`,
        hasKilledItself: true,
      });
      this.#unsynced.loseWrites();
      process.kill(process.pid, "SIGKILL");
    });
  }

  failSyncs(): void {
    this.#failedSyncs = new Set();
  }

  onOperation(operation: FileOperation): Error | undefined {
    const { effect, writeHalf } = operation;
    const call = describe(operation);
    this.#hasSynchronousFile ||= operation.opensSynchronous;
    if (effect === "write" || effect === "change") this.step(`before ${call}`);
    if (writeHalf !== undefined) this.step(`halfway through ${call}`, () => attempt(writeHalf));
    if (this.#fault.type === "powerLoss") {
      this.#unsynced.onOperation(operation);
      // Renaming or deleting a file might destroy the only durable copy of the data.
      if (effect === "change") operation.afterwards(() => this.unsyncedStep(`right after ${call}`));
    }

    this.progress.operations += 1;
    const isChosen =
      this.#fault.type === "failure" && this.#fault.operation === this.progress.operations;
    if (!isChosen && !this.#isFailingSync(operation)) return undefined;
    this.report({ fault: `an I/O error in ${call}` });
    if (writeHalf !== undefined) attempt(writeHalf);
    const error = new Error(`EIO: i/o error, ${operation.name}`);
    return Object.assign(error, { code: "EIO", syscall: operation.name });
  }

  /**
   * Only the first fsync of each file fails. This mimics Linux, which discards the dirty pages and
   * lets the next fsync succeed, so a store that retries will acknowledge data that has been lost.
   */
  #isFailingSync({ effect, target, flushes }: FileOperation): boolean {
    if (this.#failedSyncs === undefined) return false;
    if (effect === "write" && !this.#hasSynchronousFile) this.progress.neededSync = true;
    if (flushes) return true;
    if (effect !== "sync" || typeof target !== "number") return false;
    const stats = fs.fstatSync(target);
    const file = `${stats.ino} ${stats.birthtimeMs}`;
    if (!stats.isFile() || this.#failedSyncs.has(file)) return false;
    this.#failedSyncs.add(file);
    return true;
  }
}

function describe({ name, target }: FileOperation): string {
  return typeof target === "string" ? `${name}("${basename(target)}")` : `${name}()`;
}

/**
 * Runs a write and ignores any error, since it may fail for ordinary reasons such as a missing
 * directory.
 */
function attempt(write: () => void): void {
  try {
    write();
  } catch {
    // The trial's fault is injected whether or not the partial write succeeded.
  }
}

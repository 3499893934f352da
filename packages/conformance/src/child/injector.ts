// Injects the fault of one trial into the child process, and reports the trial's progress.

import fs from "node:fs";
import { basename } from "node:path";
import { type FileOperation, unintercepted } from "./file-operations.ts";
import { type Fault, type Progress, PROGRESS_FD } from "./protocol.ts";
import { UnsyncedFiles } from "./unsynced-files.ts";

export class Injector {
  readonly progress: Progress;
  readonly #fault: Fault;
  readonly #unsynced = new UnsyncedFiles();
  /** The files whose sync has failed. Undefined while syncs work. */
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

  /** Writes synchronously, so that the parent has the report even if a kill follows at once. */
  report(changes: Partial<Progress> = {}): void {
    const line = JSON.stringify(Object.assign(this.progress, changes));
    unintercepted(() => fs.writeSync(PROGRESS_FD, `${line}\n`));
  }

  /** Counts a moment at which a kill may leave other data than at the previous step. */
  step(moment: string, beforeKill?: () => void): void {
    this.progress.steps += 1;
    if (this.#fault.type !== "kill" || this.#fault.step !== this.progress.steps) return;
    this.report({ fault: `a kill ${moment}`, hasKilledItself: true });
    beforeKill?.();
    process.kill(process.pid, "SIGKILL");
  }

  /** Counts a moment at which the store may rely on its writes, if some of them are unsynced. */
  unsyncedStep(moment: string): void {
    const fault = this.#fault;
    if (fault.type !== "powerLoss" || this.#hasSynchronousFile) return;
    unintercepted(() => {
      if (!this.#unsynced.canLoseWrites) return;
      this.progress.unsyncedSteps += 1;
      if (fault.step !== this.progress.unsyncedSteps) return;
      const loss = `the unsynced writes to ${this.#unsynced.names.join(", ")}`;
      this.report({ fault: `a loss of power ${moment} undid ${loss}`, hasKilledItself: true });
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
      // A rename or a deletion may remove the only durable copy of the data.
      if (effect === "change") operation.afterwards(() => this.unsyncedStep(`following ${call}`));
    }

    this.progress.operations += 1;
    const isChosen =
      this.#fault.type === "failure" && this.#fault.operation === this.progress.operations;
    if (!isChosen && !this.#isFailingSync(operation)) return undefined;
    this.report({ fault: `a failure of ${call}` });
    if (writeHalf !== undefined) attempt(writeHalf);
    const error = new Error(`EIO: i/o error, ${operation.name}`);
    return Object.assign(error, { code: "EIO", syscall: operation.name });
  }

  /**
   * Only the first sync of a file fails. Linux behaves so too: it discards the data, and lets the
   * next sync succeed. So a store that retries a sync acknowledges data that is lost.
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

/** A write that would have failed anyway, for example in a missing directory, writes nothing. */
function attempt(write: () => void): void {
  try {
    write();
  } catch {
    // The fault of the trial follows in either case.
  }
}

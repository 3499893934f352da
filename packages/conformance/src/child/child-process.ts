// Follows the progress of a child process that writes to a store, and kills it.

import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { eventually } from "../harness.ts";
import { type Job, type Progress, PROGRESS_FD } from "./protocol.ts";
import { type Program, startProgram } from "./start-program.ts";

/** A child that reports nothing for this long has a call that never settles. */
const SILENCE_MS = 60_000;

/** A child process that runs a job. */
export class Child {
  /** The latest report of each trial that has begun. */
  readonly trials: Progress[] = [];
  readonly #program: Program;
  #hasEnded = false;
  #reports = 0;

  constructor(job: Job, maxFileBytes?: number) {
    this.#program = startProgram("writer", job, maxFileBytes);
    void this.#program.ended.then(() => (this.#hasEnded = true));
    // `startProgram` makes this descriptor a pipe.
    const input = this.#program.process.stdio[PROGRESS_FD] as Readable;
    createInterface({ input }).on("line", (line) => {
      const progress: Progress = JSON.parse(line);
      this.trials[progress.trial] = progress;
      this.#reports += 1;
    });
  }

  /**
   * Waits until the condition holds, or until the child has killed itself. Fails if the child ends
   * in another way, or stops reporting.
   */
  async until(condition: () => boolean): Promise<void> {
    while (!condition() && !this.#hasEnded) {
      const seen = this.#reports;
      const what = `every call of the store settles${this.#afterFault()}`;
      await eventually(() => this.#reports > seen || this.#hasEnded, what, SILENCE_MS);
    }
    if (!this.#hasEnded || this.trials.at(-1)?.hasKilledItself === true) return;
    const rule =
      this.trials.length === 0
        ? "a child process can import the setup's module"
        : `the store reports errors by rejecting calls, and keeps its process${this.#afterFault()}`;
    throw new Error(`Expected: ${rule}. The process ended with:\n${this.#program.output()}`);
  }

  /** Resolves when the process has ended, and all its reports have arrived. */
  async kill(): Promise<void> {
    this.#program.process.kill("SIGKILL");
    await this.#program.ended;
  }

  #afterFault(): string {
    const fault = this.trials.at(-1)?.fault;
    return fault === undefined ? "" : `, even after ${fault}`;
  }
}

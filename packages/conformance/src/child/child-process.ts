// The parent's handle on a child process that writes to a store. It tracks the child's progress and
// can kill it.

import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { eventually } from "../harness.ts";
import { type Job, type Progress, PROGRESS_FD } from "./protocol.ts";
import { type Program, startProgram } from "./start-program.ts";

/**
 * If the child doesn't report any progress for this long, assume that one of its calls has hung.
 */
const SILENCE_MS = 60_000;

export class Child {
  /** The latest progress report for each trial that has started. */
  readonly trials: Progress[] = [];
  readonly #program: Program;
  #hasEnded = false;
  #reports = 0;

  constructor(job: Job, maxFileBytes?: number) {
    this.#program = startProgram("writer", job, maxFileBytes);
    void this.#program.ended.then(() => (this.#hasEnded = true));
    // The cast is safe because `startProgram` opens this file descriptor as a pipe.
    const input = this.#program.process.stdio[PROGRESS_FD] as Readable;
    createInterface({ input }).on("line", (line) => {
      const progress: Progress = JSON.parse(line);
      this.trials[progress.trial] = progress;
      this.#reports += 1;
    });
  }

  /**
   * Waits until `condition` is true or the child deliberately kills itself. Throws if the child
   * exits for any other reason or stops reporting progress.
   */
  async until(condition: () => boolean): Promise<void> {
    while (!condition() && !this.#hasEnded) {
      const seen = this.#reports;
      const what = `every call to the store settles${this.#afterFault()}`;
      await eventually(() => this.#reports > seen || this.#hasEnded, what, SILENCE_MS);
    }
    if (!this.#hasEnded || this.trials.at(-1)?.hasKilledItself === true) return;
    const rule =
      this.trials.length === 0
        ? "a child process can import the file named by the `module` option"
        : "the store reports errors by rejecting calls instead of crashing the " +
          `process${this.#afterFault()}`;
    throw new Error(
      `Expected: ${rule}. The process exited with this output:\n${this.#program.output()}`,
    );
  }

  /** Kills the child, and resolves once it has exited and all of its reports have been read. */
  async kill(): Promise<void> {
    this.#program.process.kill("SIGKILL");
    await this.#program.ended;
  }

  #afterFault(): string {
    const fault = this.trials.at(-1)?.fault;
    return fault === undefined ? "" : `, even after ${fault}`;
  }
}

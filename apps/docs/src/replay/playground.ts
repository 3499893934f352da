// The state of the page: the current run, and the position in that run. The views read its fields
// and call its methods.

import { playgroundLink, readPlaygroundLink } from "@quorate/simulator";
import { isLandmark, isHeartbeatOnly } from "./run/narrate.ts";
import type { FinishedRun, RunOptions, ShownStep, WorkerReport } from "./run/report.ts";

export type PageProps = { readonly playground: Playground };
/** The properties of a view that needs a finished run. */
export type RunProps = PageProps & { readonly run: FinishedRun };

/** The latest report of the worker, or `idle` if there is no run. */
type Phase = WorkerReport | { readonly type: "idle" };

/** Time between two steps while the run is played, in ms. */
const PLAY_MS = 120;

/** Starts runs in a worker, and steps through the finished run. */
export class Playground {
  phase: Phase = { type: "idle" };
  /** The index of the displayed step in `run.steps`. */
  position = 0;
  /** Whether stepping stops at heartbeats too. */
  showsHeartbeats = false;
  readonly #startWorker: () => Worker;
  readonly #onChange: () => void;
  #worker: Worker | undefined;
  #playTimer: ReturnType<typeof setInterval> | undefined;

  constructor(startWorker: () => Worker, onChange: () => void) {
    this.#startWorker = startWorker;
    this.#onChange = onChange;
  }

  get run(): FinishedRun | undefined {
    return this.phase.type === "finished" ? this.phase.run : undefined;
  }

  get step(): ShownStep | undefined {
    return this.#steps[this.position];
  }

  get isPlaying(): boolean {
    return this.#playTimer !== undefined;
  }

  /** Runs the scenario in the fragment of a link. An empty fragment changes nothing. */
  async open(fragment: string): Promise<void> {
    if (fragment === "" || fragment === "#") return;
    try {
      const options = await readPlaygroundLink(fragment);
      this.start(options);
    } catch (error) {
      this.#end({
        type: "rejected",
        message: error instanceof RangeError ? error.message : String(error),
      });
    }
  }

  /** Runs a simulation in a new worker. Any run in progress is stopped. */
  start(options: RunOptions): void {
    this.#end({ type: "running", atMs: 0 });
    const worker = this.#startWorker();
    this.#worker = worker;
    worker.addEventListener("message", ({ data }: MessageEvent<WorkerReport>) =>
      this.#onReport(data),
    );
    worker.addEventListener("error", (event) => {
      event.preventDefault();
      this.#end({ type: "rejected", message: `the worker failed: ${event.message}` });
    });
    worker.postMessage(options, []);
  }

  /** Stops the run in progress. */
  stop(): void {
    this.#end({ type: "idle" });
  }

  /**
   * Returns a link that opens the finished run on this page, or undefined if there is no such run.
   */
  async link(): Promise<string | undefined> {
    const run = this.run;
    if (run === undefined) return undefined;
    return playgroundLink(
      { ...run.settings, script: run.script },
      location.href.replace(/#.*$/, ""),
    );
  }

  /** Shows the step at `position`, or the nearest step if the position is out of range. */
  seek(position: number): void {
    this.position = Math.max(0, Math.min(position, this.#steps.length - 1));
    this.#onChange();
  }

  /** Shows the latest step at or before `atMs` of virtual time. */
  seekTime(atMs: number): void {
    this.seek(this.#steps.findLastIndex((step) => step.atMs <= atMs));
  }

  /**
   * Goes to the next (1) or previous (-1) step. Skips heartbeats unless `showsHeartbeats` is set.
   */
  walk(direction: 1 | -1): void {
    this.#walk(direction, (step) => this.showsHeartbeats || !isHeartbeatOnly(step));
  }

  /** Goes to the next (1) or previous (-1) fault or change of role. */
  leap(direction: 1 | -1): void {
    this.#walk(direction, isLandmark);
  }

  /** Starts or stops stepping automatically. */
  togglePlay(): void {
    if (this.isPlaying) this.#pause();
    else this.#playTimer = setInterval(() => this.#playStep(), PLAY_MS);
    this.#onChange();
  }

  toggleHeartbeats(): void {
    this.showsHeartbeats = !this.showsHeartbeats;
    this.#onChange();
  }

  get #steps(): readonly ShownStep[] {
    return this.run?.steps ?? [];
  }

  #playStep(): void {
    this.walk(1);
    if (this.position >= this.#steps.length - 1) this.togglePlay();
  }

  #pause(): void {
    clearInterval(this.#playTimer);
    this.#playTimer = undefined;
  }

  #walk(direction: 1 | -1, isStop: (step: ShownStep) => boolean): void {
    const steps = this.#steps;
    let position = this.position + direction;
    for (;;) {
      const step = steps[position];
      if (step === undefined || isStop(step)) break;
      position += direction;
    }
    this.seek(position);
  }

  #onReport(report: WorkerReport): void {
    if (report.type !== "running") return this.#end(report);
    this.phase = report;
    this.#onChange();
  }

  /** Terminates the worker, resets the position, and enters `phase`. */
  #end(phase: Phase): void {
    this.#pause();
    this.#worker?.terminate();
    this.#worker = undefined;
    this.phase = phase;
    // A failed run opens at its end, where the violation is.
    this.seek(this.run?.ending.type === "broken" ? Infinity : 0);
  }
}

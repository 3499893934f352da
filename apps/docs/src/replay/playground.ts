// The state of the page: the current run, and the position in that run. The views read its signals
// and call its methods.

import { computed, effect, signal } from "@preact/signals";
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
  readonly phase = signal<Phase>({ type: "idle" });
  /** The index of the displayed step in `run.steps`. */
  readonly position = signal(0);
  /** Whether stepping stops at heartbeats too. */
  readonly showsHeartbeats = signal(false);
  readonly isPlaying = signal(false);
  readonly run = computed(() =>
    this.phase.value.type === "finished" ? this.phase.value.run : undefined,
  );
  readonly step = computed(() => this.run.value?.steps[this.position.value]);
  readonly #startWorker: () => Worker;
  #worker: Worker | undefined;

  constructor(startWorker: () => Worker) {
    this.#startWorker = startWorker;
    effect(() => {
      const timer = this.isPlaying.value ? setInterval(() => this.#playStep(), PLAY_MS) : undefined;
      return () => clearInterval(timer);
    });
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
    const run = this.run.value;
    if (run === undefined) return undefined;
    return playgroundLink(
      { ...run.settings, script: run.script },
      location.href.replace(/#.*$/, ""),
    );
  }

  /** Shows the step at `position`, or the nearest step if the position is out of range. */
  seek(position: number): void {
    this.position.value = Math.max(0, Math.min(position, this.#steps.length - 1));
  }

  /** Shows the latest step at or before `atMs` of virtual time. */
  seekTime(atMs: number): void {
    this.seek(this.#steps.findLastIndex((step) => step.atMs <= atMs));
  }

  /**
   * Goes to the next (1) or previous (-1) step. Skips heartbeats unless `showsHeartbeats` is set.
   */
  walk(direction: 1 | -1): void {
    this.#walk(direction, (step) => this.showsHeartbeats.value || !isHeartbeatOnly(step));
  }

  /** Goes to the next (1) or previous (-1) fault or change of role. */
  leap(direction: 1 | -1): void {
    this.#walk(direction, isLandmark);
  }

  /** Starts or stops stepping automatically. */
  togglePlay(): void {
    this.isPlaying.value = !this.isPlaying.value;
  }

  get #steps(): readonly ShownStep[] {
    return this.run.value?.steps ?? [];
  }

  #playStep(): void {
    this.walk(1);
    if (this.position.value >= this.#steps.length - 1) this.isPlaying.value = false;
  }

  #walk(direction: 1 | -1, isStop: (step: ShownStep) => boolean): void {
    const steps = this.#steps;
    let position = this.position.value + direction;
    for (;;) {
      const step = steps[position];
      if (step === undefined || isStop(step)) break;
      position += direction;
    }
    this.seek(position);
  }

  #onReport(report: WorkerReport): void {
    if (report.type === "running") this.phase.value = report;
    else this.#end(report);
    // A failed run opens at its end, where the violation is.
    if (this.run.value?.ending.type === "broken") this.seek(Infinity);
  }

  /** Terminates the worker, resets the position, and enters `phase`. */
  #end(phase: Phase): void {
    this.isPlaying.value = false;
    this.#worker?.terminate();
    this.#worker = undefined;
    this.position.value = 0;
    this.phase.value = phase;
  }
}

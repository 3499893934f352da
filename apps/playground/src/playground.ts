// The state of the page: which run it shows and where in it the reader is. Views read its signals and call its methods.

import { computed, effect, signal } from "@preact/signals";
import { playgroundLink, readPlaygroundLink } from "@quorate/simulator";
import { isLandmark, isRoutine } from "./run/narrate.ts";
import type { FinishedRun, RunOptions, ShownStep, WorkerReport } from "./run/report.ts";

/** The properties of a view of the page, and of a view of a finished run. */
export type PageProps = { readonly playground: Playground };
export type RunProps = PageProps & { readonly run: FinishedRun };

/** A run in progress, its end, or nothing. */
type Phase = WorkerReport | { readonly type: "idle" };

/** Time between two steps while the run is played, in ms. */
const PLAY_MS = 120;

/** The playground behind the page. */
export class Playground {
  readonly phase = signal<Phase>({ type: "idle" });
  /** Which step is shown. */
  readonly position = signal(0);
  /** Whether stepping stops at heartbeats too. */
  readonly showsRoutine = signal(false);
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

  /** Runs the scenario in the fragment of a link; an empty fragment changes nothing. */
  async open(fragment: string): Promise<void> {
    if (fragment === "" || fragment === "#") return;
    try {
      this.start(await readPlaygroundLink(fragment));
    } catch (error) {
      this.#end({
        type: "refused",
        message: error instanceof RangeError ? error.message : String(error),
      });
    }
  }

  /** Runs a cluster in a worker of its own; a run that is still going on ends. */
  start(options: RunOptions): void {
    this.#end({ type: "running", atMs: 0 });
    const worker = this.#startWorker();
    this.#worker = worker;
    worker.addEventListener("message", ({ data }: MessageEvent<WorkerReport>) =>
      this.#onReport(data),
    );
    worker.addEventListener("error", (event) => {
      event.preventDefault();
      this.#end({ type: "refused", message: `the run could not be carried out: ${event.message}` });
    });
    worker.postMessage(options, []);
  }

  /** Gives up a run that takes too long. */
  stop(): void {
    this.#end({ type: "idle" });
  }

  /** A link that opens this run on this page. */
  async link(): Promise<string | undefined> {
    const run = this.run.value;
    if (run === undefined) return undefined;
    return playgroundLink(
      { ...run.settings, script: run.script },
      location.href.replace(/#.*$/, ""),
    );
  }

  /** Shows a step; beyond the ends, the first or the last. */
  seek(position: number): void {
    this.position.value = Math.max(0, Math.min(position, this.#steps.length - 1));
  }

  /** Shows the latest step at a moment, in ms of virtual time. */
  seekTime(atMs: number): void {
    this.seek(this.#steps.findLastIndex((step) => step.atMs <= atMs));
  }

  /** Goes to the next (1) or the previous (-1) step that is worth a stop. */
  walk(direction: 1 | -1): void {
    this.#walk(direction, (step) => this.showsRoutine.value || !isRoutine(step));
  }

  /** Goes to the next or the previous fault, or change of a role. */
  leap(direction: 1 | -1): void {
    this.#walk(direction, isLandmark);
  }

  /** Begins to walk by itself, or stops. */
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
    for (let step = steps[position]; step !== undefined && !isStop(step); step = steps[position])
      position += direction;
    this.seek(position);
  }

  #onReport(report: WorkerReport): void {
    if (report.type === "running") this.phase.value = report;
    else this.#end(report);
    // A broken run is read from its end, another from its beginning.
    if (this.run.value?.outcome.type === "broken") this.seek(Infinity);
  }

  #end(phase: Phase): void {
    this.isPlaying.value = false;
    this.#worker?.terminate();
    this.#worker = undefined;
    this.position.value = 0;
    this.phase.value = phase;
  }
}

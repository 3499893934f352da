// Plays a story's scenes, and hands control to the reader as soon as they interact with the
// cluster. This module doesn't depend on the DOM.
import type { NodeId } from "@quorate/core";
import type { Action } from "../cluster/action.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { LATENCY_MS, VISIBLE_MS } from "../cluster/network.ts";
import type { Packet } from "../cluster/packet.ts";
import type { Concept } from "../story/concepts.ts";
import { knownAt } from "../story/known.ts";
import { beginMove, clusterBefore, RunningMove } from "../story/running-move.ts";
import type { Scene, Step } from "../story/story.ts";
import { FreeRun } from "./free-run.ts";
import { readingMs, STILL_MS, slowdown } from "./pace.ts";

export type Phase =
  /** The simulation is running until it's time to show the current step's caption. */
  | { readonly name: "moving"; readonly move: RunningMove }
  /** The simulation is paused so that the reader can read the caption. */
  | { readonly name: "reading" }
  /** The story has ended or the reader has taken over, so the captions no longer apply. */
  | { readonly name: "free"; readonly run: FreeRun };

/** A part of the diagram that the reader can open in the inspector. */
export type Subject =
  | { readonly kind: "client" }
  | { readonly kind: "node"; readonly id: NodeId }
  | { readonly kind: "packet"; readonly packet: Packet };

export interface PlayerOptions {
  /** Disables autoplay and shows still frames, for readers who prefer reduced motion. */
  readonly isStill: boolean;
  /** Keeps the simulation running after a scene's last step. */
  readonly runsOn: boolean;
}

export class Player {
  readonly scenes: readonly Scene[];
  readonly options: PlayerOptions;
  scene: Scene;
  position = 0;
  cluster: Cluster;
  phase: Phase = { name: "reading" };
  /** True if the story advances from step to step automatically. */
  isPlaying: boolean;
  speed = 1;
  inspected: Subject | undefined;
  /**
   * Why playback is on hold. Unless the reader pressed Pause, performing an action resumes playback
   * so that they can see its effect.
   */
  #heldBy: "pause" | "message" | undefined;
  /** Elapsed real time that playback hasn't caught up with yet. */
  #pendingMs = 0;

  constructor(scenes: readonly Scene[], options: PlayerOptions) {
    const [first] = scenes;
    if (first === undefined) throw new Error("a story must have at least one scene");
    this.scenes = scenes;
    this.options = options;
    this.scene = first;
    this.cluster = clusterBefore(first, 0);
    this.isPlaying = !options.isStill;
    this.#beginStep();
  }

  get step(): Step {
    // The cast is safe because `position` is always in range and every scene has at least one step.
    return this.scene.steps[this.position] as Step;
  }

  /** The cluster's virtual time, interpolated between ticks so that packets move smoothly. */
  get now(): number {
    const isSmooth = this.phase.name !== "reading" && !this.options.isStill;
    const fraction = isSmooth ? this.#pendingMs / slowdown(this.cluster) : 0;
    return this.cluster.now + Math.min(fraction, 1);
  }

  /**
   * The concepts that have been introduced so far. Once the reader takes over, this includes
   * everything in the chapter, because the exercise depends on it.
   */
  get known(): readonly Concept[] {
    if (this.phase.name === "free") return knownAt(this.scenes.at(-1) ?? this.scene);
    return knownAt(this.scene, this.position);
  }

  get isAtEndOfScene(): boolean {
    return this.phase.name === "reading" && this.position === this.scene.steps.length - 1;
  }

  get nextScene(): Scene | undefined {
    return this.scenes[this.scenes.indexOf(this.scene) + 1];
  }

  /** Advances playback by `realMs` of real time. Returns true if the stage needs to be redrawn. */
  advance(realMs: number): boolean {
    const { phase } = this;
    const isRunning = this.isPlaying || (phase.name === "moving" && this.#heldBy === undefined);
    if (!isRunning) return false;
    this.#pendingMs += realMs * this.speed;
    if (phase.name === "reading") return this.#read();
    return this.options.isStill ? this.#jumpInTime() : this.#runSmoothly();
  }

  togglePlay(): void {
    this.isPlaying = !this.isPlaying;
    this.#heldBy = this.isPlaying ? undefined : "pause";
    if (this.isPlaying && this.phase.name === "reading") this.#continueScene();
  }

  /** Pauses playback so that a message doesn't move away while the reader is looking at it. */
  waitForReader(): void {
    this.isPlaying = false;
    this.#heldBy ??= "message";
  }

  /**
   * Opens the inspector on `subject`, or closes it if `subject` is undefined. Opening it stops the
   * story from advancing, and opening a message also freezes the simulation.
   */
  inspect(subject: Subject | undefined): void {
    this.inspected = subject;
    if (subject?.kind === "packet") this.waitForReader();
    else if (subject !== undefined && this.phase.name !== "free") this.isPlaying = false;
  }

  /** Advances to the next caption, or to the next event if the reader has taken over. */
  next(): void {
    this.isPlaying = false;
    this.#heldBy = this.phase.name === "free" ? "pause" : undefined;
    if (this.phase.name === "moving") this.#finish(this.phase.move);
    else if (this.phase.name === "free") this.#runToNextPicture();
    else if (this.isAtEndOfScene && this.nextScene !== undefined) this.#enter(this.nextScene, 0);
    else this.#continueScene();
  }

  /** Goes back one caption, or one message or action if the reader has taken over. */
  stepBack(): void {
    const { phase } = this;
    if (phase.name !== "free" || phase.run.isAtStart) return this.backToCaption();
    this.isPlaying = false;
    this.#heldBy = "pause";
    this.#pendingMs = 0;
    this.cluster = clusterBefore(this.scene, this.position);
    beginMove(this.cluster, this.step);
    phase.run.rewindOn(this.cluster);
    // Packet IDs are reused after a rewind, so close the inspector. Otherwise its Drop button could
    // drop a different message that has the same ID.
    if (this.inspected?.kind === "packet") this.inspected = undefined;
  }

  /** Goes back to the previous caption, or returns to the story if the reader has taken over. */
  backToCaption(): void {
    const position = this.phase.name === "free" ? this.position : this.position - 1;
    const earlier = this.scenes[this.scenes.indexOf(this.scene) - 1];
    if (position < 0 && earlier !== undefined) this.show(earlier, earlier.steps.length - 1);
    else this.show(this.scene, Math.max(position, 0));
  }

  /** Plays a scene from the beginning. */
  open(scene: Scene): void {
    this.isPlaying = !this.options.isStill;
    this.#enter(scene, 0);
  }

  /** Jumps to a step's caption and pauses there. */
  show(scene: Scene, position: number): void {
    this.isPlaying = false;
    this.#enter(scene, position);
    if (this.phase.name === "moving") this.#finish(this.phase.move);
  }

  act(action: Action): void {
    this.#setFree().act(action);
    // Don't resume after a drop, because readers often want to drop several messages at once.
    if (this.#heldBy !== "pause" && action.type !== "drop") this.isPlaying = true;
  }

  #enter(scene: Scene, position: number): void {
    this.inspected = undefined;
    this.scene = scene;
    this.position = position;
    this.cluster = clusterBefore(scene, position);
    this.#heldBy = undefined;
    this.#beginStep();
  }

  #beginStep(): void {
    const move = new RunningMove(this.cluster, this.step);
    this.#enterPhase({ name: "moving", move });
    if (move.isOver || this.options.isStill) this.#finish(move);
  }

  #finish(move: RunningMove): void {
    move.finish();
    this.#enterPhase({ name: "reading" });
  }

  #continueScene(): void {
    if (this.isAtEndOfScene) {
      this.#setFree();
      return;
    }
    this.position += 1;
    this.#beginStep();
  }

  #setFree(): FreeRun {
    if (this.phase.name === "free") return this.phase.run;
    const run = new FreeRun(this.cluster);
    this.#enterPhase({ name: "free", run });
    return run;
  }

  #enterPhase(phase: Phase): void {
    this.phase = phase;
    this.#pendingMs = 0;
  }

  #read(): boolean {
    const isAtEnd = this.isAtEndOfScene;
    const endsHere = isAtEnd && !this.options.runsOn;
    if (!isAtEnd && this.#pendingMs < readingMs(this.step.caption)) return false;
    if (endsHere) this.isPlaying = false;
    else this.#continueScene();
    return true;
  }

  #runSmoothly(): boolean {
    while (this.#pendingMs >= slowdown(this.cluster)) {
      this.#pendingMs -= slowdown(this.cluster);
      this.cluster.tick();
      if (this.phase.name === "moving" && this.phase.move.isOver) this.#finish(this.phase.move);
    }
    return true;
  }

  #jumpInTime(): boolean {
    if (this.#pendingMs < STILL_MS) return false;
    this.#pendingMs = 0;
    this.#runToNextPicture();
    return true;
  }

  /** Runs until a packet is halfway along its link, or for one round trip if nothing is sent. */
  #runToNextPicture(): void {
    const { cluster } = this;
    for (let passedMs = 0; passedMs < 2 * LATENCY_MS; passedMs++) {
      cluster.tick();
      if (cluster.network.packets.some(({ sentAt }) => cluster.now - sentAt === VISIBLE_MS)) return;
    }
  }
}

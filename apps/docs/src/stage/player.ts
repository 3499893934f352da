// Plays the scenes of a story, and hands the cluster over when the reader acts. It has no DOM.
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
  /** The cluster runs towards the caption of the current step. */
  | { readonly name: "moving"; readonly move: RunningMove }
  /** The cluster stands still while the reader reads that caption. */
  | { readonly name: "reading" }
  /** The story has ended, or the reader has acted. The captions no longer apply. */
  | { readonly name: "free"; readonly run: FreeRun };

/** Something in the picture that the reader can open. */
export type Subject =
  | { readonly kind: "client" }
  | { readonly kind: "node"; readonly id: NodeId }
  | { readonly kind: "packet"; readonly packet: Packet };

export interface PlayerOptions {
  /** The reader prefers reduced motion: nothing starts by itself, and pictures replace movement. */
  readonly isStill: boolean;
  /** The cluster keeps running after the last step of a scene. */
  readonly runsOn: boolean;
}

export class Player {
  readonly scenes: readonly Scene[];
  readonly options: PlayerOptions;
  scene: Scene;
  position = 0;
  cluster: Cluster;
  phase: Phase = { name: "reading" };
  /** True if one step follows the other without the reader's help. */
  isPlaying: boolean;
  speed = 1;
  inspected: Subject | undefined;
  /** Except after Pause, an action starts the time, so that the reader sees its effect. */
  #heldBy: "pause" | "message" | undefined;
  /** Real time that has passed but is not yet shown. */
  #pendingMs = 0;

  constructor(scenes: readonly Scene[], options: PlayerOptions) {
    const [first] = scenes;
    if (first === undefined) throw new Error("a story needs at least one scene");
    this.scenes = scenes;
    this.options = options;
    this.scene = first;
    this.cluster = clusterBefore(first, 0);
    this.isPlaying = !options.isStill;
    this.#beginStep();
  }

  get step(): Step {
    // `position` never leaves the steps, and a scene has at least one.
    return this.scene.steps[this.position] as Step;
  }

  /** The cluster's time with its fraction, so that packets move smoothly between milliseconds. */
  get now(): number {
    const isSmooth = this.phase.name !== "reading" && !this.options.isStill;
    const fraction = isSmooth ? this.#pendingMs / slowdown(this.cluster) : 0;
    return this.cluster.now + Math.min(fraction, 1);
  }

  /** A reader who has taken over gets all that the chapter explains: its exercise needs that. */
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

  /** Lets real time pass. Returns true if the picture has changed. */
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

  /** Stops the time while the reader looks at a message, which would otherwise move on. */
  waitForReader(): void {
    this.isPlaying = false;
    this.#heldBy ??= "message";
  }

  /** Opens a subject, or closes it. The story waits meanwhile, and so does an open message. */
  inspect(subject: Subject | undefined): void {
    this.inspected = subject;
    if (subject?.kind === "packet") this.waitForReader();
    else if (subject !== undefined && this.phase.name !== "free") this.isPlaying = false;
  }

  /** Goes on to the next caption, or without a story to the next event. */
  next(): void {
    this.isPlaying = false;
    this.#heldBy = this.phase.name === "free" ? "pause" : undefined;
    if (this.phase.name === "moving") this.#finish(this.phase.move);
    else if (this.phase.name === "free") this.#runToNextPicture();
    else if (this.isAtEndOfScene && this.nextScene !== undefined) this.#enter(this.nextScene, 0);
    else this.#continueScene();
  }

  /** Goes back by one caption, or without a story by one message or action. */
  stepBack(): void {
    const { phase } = this;
    if (phase.name !== "free" || phase.run.isAtStart) return this.backToCaption();
    this.isPlaying = false;
    this.#heldBy = "pause";
    this.#pendingMs = 0;
    this.cluster = clusterBefore(this.scene, this.position);
    beginMove(this.cluster, this.step);
    phase.run.rewindOn(this.cluster);
    // A later message would get the id of the inspected one, and be dropped in its place.
    if (this.inspected?.kind === "packet") this.inspected = undefined;
  }

  /** Returns to the previous caption. After an action of the reader, returns to the story. */
  backToCaption(): void {
    const position = this.phase.name === "free" ? this.position : this.position - 1;
    const earlier = this.scenes[this.scenes.indexOf(this.scene) - 1];
    if (position < 0 && earlier !== undefined) this.show(earlier, earlier.steps.length - 1);
    else this.show(this.scene, Math.max(position, 0));
  }

  /** Plays a scene from its start. */
  open(scene: Scene): void {
    this.isPlaying = !this.options.isStill;
    this.#enter(scene, 0);
  }

  /** Shows the caption of a step, and waits there. */
  show(scene: Scene, position: number): void {
    this.isPlaying = false;
    this.#enter(scene, position);
    if (this.phase.name === "moving") this.#finish(this.phase.move);
  }

  act(action: Action): void {
    this.#setFree().act(action);
    // A reader who drops one message often wants to drop another before the time goes on.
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

  /** Runs until a packet is halfway, or for the time of a round trip if none is sent. */
  #runToNextPicture(): void {
    const { cluster } = this;
    for (let passedMs = 0; passedMs < 2 * LATENCY_MS; passedMs++) {
      cluster.tick();
      if (cluster.network.packets.some(({ sentAt }) => cluster.now - sentAt === VISIBLE_MS)) return;
    }
  }
}

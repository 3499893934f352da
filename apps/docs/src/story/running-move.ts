// Runs a scene's moves against a simulated cluster. Both the site and its tests use this code.
import { perform } from "../cluster/action.ts";
import { Cluster } from "../cluster/cluster.ts";
import { actions } from "./actions.ts";
import { type Fact, facts } from "./facts.ts";
import { parse } from "./grammar.ts";
import type { Move, Scene } from "./story.ts";

/** If a move takes longer than this, assume that its `until` conditions will never be met. */
const MAX_MOVE_MS = 3_000;

export class RunningMove {
  readonly #cluster: Cluster;
  readonly #move: Move;
  readonly #goals: readonly Fact[];
  readonly #startedAt: number;

  /** Performs the move's actions without advancing virtual time. */
  constructor(cluster: Cluster, move: Move) {
    this.#cluster = cluster;
    this.#move = move;
    this.#goals = move.until.map((sentence) => parse(facts, sentence));
    this.#startedAt = cluster.now;
    beginMove(cluster, move);
  }

  get isOver(): boolean {
    const hasWaited = this.#cluster.now - this.#startedAt >= this.#move.wait;
    return hasWaited && this.#goals.every((holds) => holds(this.#cluster));
  }

  /** Runs the simulation until the move is complete. Throws if it doesn't complete in time. */
  finish(): void {
    while (!this.isOver) {
      if (this.#cluster.now - this.#startedAt > MAX_MOVE_MS) {
        throw new Error(
          `timed out after ${MAX_MOVE_MS} ms waiting until: ${this.#move.until.join(", ")}`,
        );
      }
      this.#cluster.tick();
    }
  }
}

/** Clears the previous move's calls and lost packets, then performs this move's actions. */
export function beginMove(cluster: Cluster, move: Move): void {
  cluster.hideFinishedCalls();
  cluster.network.lost = [];
  for (const sentence of move.do) perform(cluster, parse(actions, sentence));
}

/** Creates a new cluster and replays the scene up to, but not including, the step at `position`. */
export function clusterBefore(scene: Scene, position: number): Cluster {
  const cluster = new Cluster(scene.cluster);
  const moves = [...scene.prepare, ...scene.steps.slice(0, position)];
  for (const move of moves) new RunningMove(cluster, move).finish();
  return cluster;
}

// Runs the moves of a scene on a cluster. The pages and the tests share this code.
import { perform } from "../cluster/action.ts";
import { Cluster } from "../cluster/cluster.ts";
import { actions } from "./actions.ts";
import { type Fact, facts } from "./facts.ts";
import { parse } from "./grammar.ts";
import type { Move, Scene } from "./story.ts";

/** A move that takes longer waits for something that does not happen. */
const MAX_MOVE_MS = 3_000;

export class RunningMove {
  readonly #cluster: Cluster;
  readonly #move: Move;
  readonly #goals: readonly Fact[];
  readonly #startedAt: number;

  /** Performs the actions of the move. No time passes yet. */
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

  /** Lets time pass until the move is over. Throws if that never happens. */
  finish(): void {
    while (!this.isOver) {
      if (this.#cluster.now - this.#startedAt > MAX_MOVE_MS) {
        throw new Error(`not true within ${MAX_MOVE_MS} ms: ${this.#move.until.join(", ")}`);
      }
      this.#cluster.tick();
    }
  }
}

/** Clears the picture of the previous move, and performs the actions of this move. */
export function beginMove(cluster: Cluster, move: Move): void {
  cluster.hideFinishedCalls();
  cluster.network.lost = [];
  for (const sentence of move.do) perform(cluster, parse(actions, sentence));
}

/** Returns the cluster of a scene as it is before the step with this position. */
export function clusterBefore(scene: Scene, position: number): Cluster {
  const cluster = new Cluster(scene.cluster);
  const moves = [...scene.prepare, ...scene.steps.slice(0, position)];
  for (const move of moves) new RunningMove(cluster, move).finish();
  return cluster;
}

// Records the reader's actions after they leave the scripted story, so that they can step back. The
// core can't run in reverse, but it's deterministic, so we rewind by replaying from the start.
import { type Action, perform } from "../cluster/action.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { LATENCY_MS } from "../cluster/network.ts";

export class FreeRun {
  readonly #startedAt: number;
  readonly #actions: { readonly at: number; readonly action: Action }[] = [];
  #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#startedAt = cluster.now;
    this.#leaveStory();
  }

  get isAtStart(): boolean {
    return this.#actions.length === 0 && this.#cluster.now === this.#startedAt;
  }

  act(action: Action): void {
    this.#actions.push({ at: this.#cluster.now, action });
    perform(this.#cluster, action);
  }

  /**
   * Rewinds by one network hop, or to just before the reader's last action if that's more recent.
   * `fresh` must be a new cluster at the start of the step where the reader took over.
   */
  rewindOn(fresh: Cluster): void {
    const earlier = this.#cluster.now - LATENCY_MS;
    const lastAt = this.#actions.at(-1)?.at ?? this.#startedAt;
    if (lastAt > earlier) this.#actions.pop();
    this.#cluster = fresh;
    this.#runTo(this.#startedAt);
    this.#leaveStory();
    for (const { at, action } of this.#actions) {
      this.#runTo(at);
      perform(fresh, action);
    }
    this.#runTo(Math.max(earlier, lastAt));
  }

  #leaveStory(): void {
    this.#cluster.timeouts.favoured = undefined;
    // Discard earlier events, since the captions have already described them.
    this.#cluster.events = [];
  }

  #runTo(time: number): void {
    while (this.#cluster.now < time) this.#cluster.tick();
  }
}

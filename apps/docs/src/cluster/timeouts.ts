// The random numbers that choose the election timeouts. They are the same in every run, so a story
// always happens as its captions say.
import type { NodeId } from "@quorate/core";

export class Timeouts {
  /** This node draws short timeouts and all others long ones, so that a story can name a winner. */
  favoured: NodeId | undefined;
  #seed = 20_140_520;

  /** Returns a number in [0, 1), which places a timeout between its minimum and its maximum. */
  draw(id: NodeId): number {
    // The generator of Park and Miller.
    this.#seed = (this.#seed * 48_271) % 2_147_483_647;
    const share = this.#seed / 2_147_483_647;
    if (this.favoured === undefined) return share;
    return id === this.favoured ? 0.05 + 0.1 * share : 0.8 + 0.2 * share;
  }
}

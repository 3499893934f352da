// Generates the random numbers for election timeouts. The seed is fixed so that a story always
// plays out the way its captions describe.
import type { NodeId } from "@quorate/core";

export class Timeouts {
  /** The favoured node gets shorter timeouts than the rest, so a story can choose the winner. */
  favoured: NodeId | undefined;
  #seed = 20_140_520;

  /** Returns a number in [0, 1) that picks a timeout between the minimum and the maximum. */
  draw(id: NodeId): number {
    // Park-Miller pseudorandom number generator.
    this.#seed = (this.#seed * 48_271) % 2_147_483_647;
    const share = this.#seed / 2_147_483_647;
    if (this.favoured === undefined) return share;
    return id === this.favoured ? 0.05 + 0.1 * share : 0.8 + 0.2 * share;
  }
}

// Records what the callers were told, and compares that with the final ledger.

import { isDeepStrictEqual } from "node:util";
import { type Entry, type View, viewsOf } from "./bank.ts";
import type { World } from "./world.ts";

/** A state of the database that a caller has seen, named by its last entry. */
export type Seen = Pick<Entry, "position" | "nonce">;

export class History {
  /** The highest position that any caller has seen. Later calls must not see less. */
  position = 0;
  readonly visits = { results: new Set<number>(), unknown: 0 };
  readonly #world: World;
  readonly #seen: (Seen & { readonly by: string; readonly view: View | undefined })[] = [];
  readonly #outcomes = new Map<number, "acknowledged" | "none">();

  constructor(world: World) {
    this.#world = world;
  }

  /** `floor` is the lowest position that the caller may see. */
  saw(seen: Seen, { by, floor, view }: { by: string; floor: number; view?: View }): void {
    const { position, nonce } = seen;
    if (position < floor) this.#world.report(`order: ${by} saw ${position} after ${floor}`);
    this.position = Math.max(this.position, position);
    this.#seen.push({ position, nonce, by, view });
  }

  ended(id: number, outcome: "acknowledged" | "none"): void {
    this.#outcomes.set(id, outcome);
  }

  check(ledger: readonly Entry[], visitCount: number): void {
    this.#checkEffects(ledger);
    this.#checkSeen(ledger);
    const { results, unknown } = this.visits;
    if (visitCount < results.size || visitCount > results.size + unknown) {
      this.#world.report(`table: ${visitCount} visits, but ${results.size} were acknowledged`);
    }
  }

  #checkEffects(ledger: readonly Entry[]): void {
    const world = this.#world;
    const byId = Map.groupBy(ledger, ({ id }) => id);
    for (const [id, entries] of byId) {
      if (entries.length > 1) world.report(`doubled: call ${id}`);
      if (this.#outcomes.get(id) === "none") world.report(`effect despite "none": call ${id}`);
    }
    for (const [id, outcome] of this.#outcomes) {
      if (outcome === "acknowledged" && !byId.has(id)) world.report(`lost: call ${id}`);
    }
    for (const { id, position, basis } of ledger) {
      const isSerial = basis === null || basis === ledger[position - 2]?.nonce;
      if (!isSerial) world.report(`not serializable: call ${id} has read another state`);
    }
  }

  #checkSeen(ledger: readonly Entry[]): void {
    const views = viewsOf(ledger);
    for (const { position, nonce, by, view } of this.#seen) {
      const expected = views[position - 1];
      if (expected?.nonce !== nonce) {
        this.#world.report(`dirty: ${by} saw the entry ${position}/${nonce}, which was lost`);
      } else if (view !== undefined && !isDeepStrictEqual({ ...view }, expected)) {
        const difference = `${JSON.stringify(view)} instead of ${JSON.stringify(expected)}`;
        this.#world.report(`inconsistent: ${by} saw ${difference}`);
      }
    }
  }
}

// Decides when an empty node reports why it has no cluster. A usual first start passes through
// several obstacles, and none of them deserves a warning.

import type { MemberWarning } from "../../api.ts";
import type { Obstacle } from "../forming/forming.ts";

/** The founders of a new cluster do not start at one moment, so an obstacle may last this long. */
const USUAL_MS = 3000;
/** Obstacles that end by themselves, or that take turns, are reported after this time. */
const LONGEST_MS = 10_000;

/** The obstacles of one empty node over time. */
export class ObstacleDebouncer {
  #type: Obstacle["type"] | undefined;
  #present: MemberWarning | undefined;
  #reported: MemberWarning | undefined;
  #typeSinceMs = 0;
  #anySinceMs: number | undefined;

  /** The obstacle of this moment. */
  get present(): MemberWarning | undefined {
    return this.#present;
  }

  /** The latest obstacle that has lasted. It stays through shorter ones, so it is reported once. */
  get warnings(): readonly MemberWarning[] {
    return this.#reported === undefined ? [] : [this.#reported];
  }

  note(cause: Obstacle, text: MemberWarning, nowMs: number): void {
    if (cause.type !== this.#type) this.#typeSinceMs = nowMs;
    this.#type = cause.type;
    this.#present = text;
    this.#anySinceMs ??= nowMs;
    const isPending = cause.type === "gap" && cause.gap.type === "pending";
    const usualMs = isPending || cause.type === "dnsChanges" ? LONGEST_MS : USUAL_MS;
    const hasLasted = nowMs - this.#typeSinceMs >= usualMs;
    const isOverdue = this.#reported === undefined && nowMs - this.#anySinceMs >= LONGEST_MS;
    if (hasLasted || (isOverdue && !isPending)) this.#reported = text;
  }

  clear(): void {
    this.#type = undefined;
    this.#present = undefined;
    this.#reported = undefined;
    this.#anySinceMs = undefined;
  }
}

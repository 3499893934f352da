// Decides when an empty node reports why it has no cluster. Even a normal first start meets several
// obstacles for a moment, so only an obstacle that lasts causes a warning.

import type { MemberWarning } from "../../api.ts";
import type { Obstacle } from "../bootstrap/bootstrap.ts";

/**
 * The initial voters of a new cluster do not all start at once, so an obstacle may last this long.
 */
const USUAL_MS = 3000;
/** The delay for obstacles that usually end by themselves, and for obstacles that alternate. */
const LONGEST_MS = 10_000;

export class ObstacleDebouncer {
  #type: Obstacle["type"] | undefined;
  #present: MemberWarning | undefined;
  #reported: MemberWarning | undefined;
  #typeSinceMs = 0;
  #anySinceMs: number | undefined;

  /** The current obstacle, however new it is. */
  get present(): MemberWarning | undefined {
    return this.#present;
  }

  /**
   * The latest obstacle that has lasted. Brief obstacles do not replace it, so it is reported once.
   */
  get warnings(): readonly MemberWarning[] {
    return this.#reported === undefined ? [] : [this.#reported];
  }

  note(cause: Obstacle, warning: MemberWarning, nowMs: number): void {
    if (cause.type !== this.#type) this.#typeSinceMs = nowMs;
    this.#type = cause.type;
    this.#present = warning;
    this.#anySinceMs ??= nowMs;
    const isPending = cause.type === "gap" && cause.gap.type === "pending";
    const usualMs = isPending || cause.type === "dnsChanges" ? LONGEST_MS : USUAL_MS;
    const hasLasted = nowMs - this.#typeSinceMs >= usualMs;
    const isOverdue = this.#reported === undefined && nowMs - this.#anySinceMs >= LONGEST_MS;
    if (hasLasted || (isOverdue && !isPending)) this.#reported = warning;
  }

  clear(): void {
    this.#type = undefined;
    this.#present = undefined;
    this.#reported = undefined;
    this.#anySinceMs = undefined;
  }
}

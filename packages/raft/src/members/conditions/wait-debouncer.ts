// Decides when an empty node reports why it has no cluster. Even a normal first start waits for
// several reasons in turn, so only a reason that lasts becomes a condition.

import type { Condition } from "../../api.ts";
import type { EmptyNode, WaitReason } from "../bootstrap/bootstrap.ts";

/**
 * The initial voters of a new cluster do not all start at once, so a reason may last this long.
 */
const USUAL_MS = 3000;
/** The delay for reasons that usually end by themselves, and for reasons that alternate. */
const LONGEST_MS = 10_000;

export class WaitDebouncer {
  #type: WaitReason["type"] | undefined;
  #present: Condition | undefined;
  #reported: Condition | undefined;
  #typeSinceMs = 0;
  #anySinceMs: number | undefined;

  /** The current reason, however new it is. */
  get present(): Condition | undefined {
    return this.#present;
  }

  /**
   * The latest reason that has lasted. Brief reasons do not replace it, so it is reported once.
   */
  get conditions(): readonly Condition[] {
    return this.#reported === undefined ? [] : [this.#reported];
  }

  note(cause: WaitReason, condition: Condition, node: EmptyNode): void {
    const { nowMs } = node;
    if (cause.type !== this.#type) this.#typeSinceMs = nowMs;
    this.#type = cause.type;
    this.#present = condition;
    this.#anySinceMs ??= nowMs;
    const isPending = cause.type === "gap" && cause.gap.type === "pending";
    const usualMs = isPending || cause.type === "dnsChanges" ? LONGEST_MS : USUAL_MS;
    const hasLasted = nowMs - this.#typeSinceMs >= usualMs;
    const isOverdue = this.#reported === undefined && nowMs - this.#anySinceMs >= LONGEST_MS;
    if (hasLasted || isUrgent(cause, node) || (isOverdue && !isPending)) this.#reported = condition;
  }

  clear(): void {
    this.#type = undefined;
    this.#present = undefined;
    this.#reported = undefined;
    this.#anySinceMs = undefined;
  }
}

/** Only a sole voter can be sure at once. Any other node may be about to join its peers. */
function isUrgent({ type }: WaitReason, { discovered, initialVoters }: EmptyNode): boolean {
  const isSoleVoter = discovered === undefined && initialVoters.length === 1;
  return isSoleVoter && (type === "archiveUsed" || type === "archiveFailed");
}

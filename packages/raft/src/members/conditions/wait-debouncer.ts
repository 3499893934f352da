// Decides when an empty node should report why it doesn't have a cluster. Even a normal bootstrap
// goes through several wait reasons in turn, so a reason only becomes a condition if it persists.

import type { Condition } from "../../api.ts";
import type { EmptyNode, WaitReason } from "../bootstrap/bootstrap.ts";

/**
 * The default delay before reporting, which allows for the initial voters starting at different
 * times.
 */
const DELAY_MS = 3000;
/** The delay for reasons that usually resolve by themselves, or when the reason keeps changing. */
const LONG_DELAY_MS = 10_000;

export class WaitDebouncer {
  #type: WaitReason["type"] | undefined;
  #current: Condition | undefined;
  #reported: Condition | undefined;
  #typeSinceMs = 0;
  #waitingSinceMs: number | undefined;

  /** The current wait reason, even if it has only just appeared. */
  get current(): Condition | undefined {
    return this.#current;
  }

  /**
   * The most recent reason that persisted. A short-lived reason doesn't replace it, which avoids
   * reporting it twice.
   */
  get conditions(): readonly Condition[] {
    return this.#reported === undefined ? [] : [this.#reported];
  }

  note(cause: WaitReason, condition: Condition, node: EmptyNode): void {
    const { nowMs } = node;
    if (cause.type !== this.#type) this.#typeSinceMs = nowMs;
    this.#type = cause.type;
    this.#current = condition;
    this.#waitingSinceMs ??= nowMs;
    const isPending = cause.type === "discovery" && cause.problem.type === "pending";
    const delayMs = isPending || cause.type === "dnsChanges" ? LONG_DELAY_MS : DELAY_MS;
    const hasLasted = nowMs - this.#typeSinceMs >= delayMs;
    const isOverdue = this.#reported === undefined && nowMs - this.#waitingSinceMs >= LONG_DELAY_MS;
    if (hasLasted || isUrgent(cause, node) || (isOverdue && !isPending)) this.#reported = condition;
  }

  clear(): void {
    this.#type = undefined;
    this.#current = undefined;
    this.#reported = undefined;
    this.#waitingSinceMs = undefined;
  }
}

/**
 * A sole voter reports archive problems immediately. Any other node waits, because it may be about
 * to join its peers.
 */
function isUrgent({ type }: WaitReason, { discovered, initialVoters }: EmptyNode): boolean {
  const isSoleVoter = discovered === undefined && initialVoters.length === 1;
  return isSoleVoter && (type === "archiveUsed" || type === "archiveFailed");
}

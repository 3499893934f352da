// Decides when an empty node reports why it has no cluster. Even a normal first start waits for
// several reasons in turn, so only a reason that lasts becomes a condition.

import type { Condition } from "../../api.ts";
import type { EmptyNode, WaitReason } from "../bootstrap/bootstrap.ts";

/** The usual delay of a report, because the initial voters do not all start at once. */
const DELAY_MS = 3000;
/** The delay for reasons that usually end by themselves, and for reasons that alternate. */
const LONG_DELAY_MS = 10_000;

export class WaitDebouncer {
  #type: WaitReason["type"] | undefined;
  #current: Condition | undefined;
  #reported: Condition | undefined;
  #typeSinceMs = 0;
  #waitingSinceMs: number | undefined;

  /** The current reason, however new it is. */
  get current(): Condition | undefined {
    return this.#current;
  }

  /** The latest reason that has lasted. A brief reason in between causes no second report. */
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

/** A single voter reports its archive at once. Any other node may be about to join its peers. */
function isUrgent({ type }: WaitReason, { discovered, initialVoters }: EmptyNode): boolean {
  const isSoleVoter = discovered === undefined && initialVoters.length === 1;
  return isSoleVoter && (type === "archiveUsed" || type === "archiveFailed");
}

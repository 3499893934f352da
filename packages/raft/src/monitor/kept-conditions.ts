// Remembers conditions that can't be derived from a node's current state, such as those caused by
// an option. Without this, an operator who missed the original event would never see them.

import type { Condition, NodeEvent } from "../api.ts";

export class KeptConditions {
  /** The most recent condition for each subject. */
  readonly #conditions = new Map<unknown, Condition>();

  /** Stops Vue from wrapping this object in a proxy, which would break access to private fields. */
  get [Symbol.toStringTag](): string {
    return "KeptConditions";
  }

  all(): readonly Condition[] {
    return [...this.#conditions.values()];
  }

  begin(subject: unknown, condition: Condition): void {
    this.#conditions.set(subject, condition);
  }

  end(subject: unknown): void {
    this.#conditions.delete(subject);
  }

  /** Remembers a condition if its event has an `until` field that says when to clear it. */
  onEvent(event: NodeEvent): void {
    if (event.type === "certificateLoaded") this.end(event.type);
    if (event.type !== "condition" || event.until === undefined) return;
    const { type: _type, until, ...condition } = event;
    this.begin(until === "restart" ? condition.code : until, condition);
  }
}

// The conditions that the health cannot derive from the state of a node, such as those that an
// option causes. An operator who has missed their event would otherwise never see them.

import type { Condition, NodeEvent } from "../api.ts";

export class KeptConditions {
  /** The latest condition of each subject. */
  readonly #conditions = new Map<unknown, Condition>();

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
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

  /** Keeps the condition of an event that names its end. */
  onEvent(event: NodeEvent): void {
    if (event.type === "certificateLoaded") this.end(event.type);
    if (event.type !== "condition" || event.until === undefined) return;
    const { type: _type, until, ...condition } = event;
    this.begin(until === "restart" ? condition.code : until, condition);
  }
}

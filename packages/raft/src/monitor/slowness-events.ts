// Warns when a disk, a link or the event loop becomes slow. The health of a node shows only the
// present. Without these events, the log could not explain why calls were slow last night.

import type { NodeStatus, ConditionEvent } from "../api.ts";
import type { NodeMonitor } from "./monitor.ts";
import { slowConditions } from "./slowness.ts";

const CHECK_EVERY_MS = 1000;
/** A condition that comes and goes causes at most one event in this time. */
const REPEAT_AFTER_MS = 60_000;

type Dependencies = {
  readonly monitor: NodeMonitor;
  readonly status: () => NodeStatus;
  readonly publish: (condition: ConditionEvent) => void;
};

export class SlownessEvents {
  readonly #dependencies: Dependencies;
  /** The conditions that this node has warned of, by reason and peer. */
  readonly #warned = new Map<string, { readonly atMs: number; hasEnded: boolean }>();
  #nextCheckMs = Number.NEGATIVE_INFINITY;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
  }

  /** Warns of each condition that has begun since the last check. Call it once in each turn. */
  check(nowMs: number): void {
    if (nowMs < this.#nextCheckMs) return;
    this.#nextCheckMs = nowMs + CHECK_EVERY_MS;
    const { monitor, status, publish } = this.#dependencies;
    const conditions = [...slowConditions(status(), monitor)];
    const current = new Map(conditions.map((each) => [`${each.reason} ${each.peer ?? ""}`, each]));
    for (const [key, warned] of this.#warned) {
      warned.hasEnded ||= !current.has(key);
      if (warned.hasEnded && nowMs - warned.atMs >= REPEAT_AFTER_MS) {
        this.#warned.delete(key);
      }
    }
    for (const [key, condition] of current) {
      if (this.#warned.has(key)) continue;
      this.#warned.set(key, { atMs: nowMs, hasEnded: false });
      publish({ type: "condition", ...condition });
    }
  }
}

// Generates load by repeatedly calling every command in each member's release, and records the
// outcomes.

import { setTimeout } from "node:timers/promises";
import { until } from "@quorate/demo/wait";
import { type Cluster, type Id, ids } from "./cluster.ts";
import type { Payment, Release } from "./releases.ts";

const commands: Partial<Record<Release, readonly string[]>> = {
  first: ["charge", "tip", "gift"],
  second: ["charge", "donate", "gift"],
  third: ["charge", "donate"],
};
const CALLERS_PER_MEMBER = 3;
/** Throttles the workload to leave some CPU for members that are starting up. */
const PACE_MS = 10;
/** How long to keep retrying a command that the leader's release doesn't define. */
const TIMEOUT_MS = 300;

export class Load {
  readonly acknowledged = new Map<string, Payment>();
  /** The IDs of calls that failed with an error guaranteeing that they had no effect. */
  readonly rejected: string[] = [];
  readonly #cluster: Cluster;
  readonly #callers: Promise<void>[];
  #calls = 0;
  #isStopped = false;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#callers = ids.flatMap((id) =>
      Array.from({ length: CALLERS_PER_MEMBER }, () => this.#callAt(id)),
    );
  }

  /** Waits until more than 20 additional calls have been acknowledged. */
  async acknowledgeMore(): Promise<void> {
    const goal = this.acknowledged.size + 20;
    await until({ what: "more calls to be acknowledged", withinMs: 60_000 }, () =>
      this.acknowledged.size > goal ? true : undefined,
    );
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#callers);
  }

  async #callAt(id: Id): Promise<void> {
    for (let turn = 0; !this.#isStopped; turn += 1) {
      await setTimeout(PACE_MS);
      const member = this.#cluster.member(id);
      const names = commands[member.settings.release] ?? [];
      const name = names[turn % names.length];
      if (!member.isWanted || !member.isRunning || name === undefined) continue;
      this.#calls += 1;
      const key = `${name}-${this.#calls}`;
      // The cast is safe because all of these commands return the payment that they stored.
      await member.call("command", name, key, TIMEOUT_MS).then(
        (payment) => this.acknowledged.set(key, payment as Payment),
        (error: { outcome?: string }) => {
          if (error.outcome === "none") this.rejected.push(key);
        },
      );
    }
  }
}

// Polls each node's status over HTTP and waits for events such as a new leader being elected.

import type { NodeStatus } from "@quorate/counter";
import type { Cluster } from "./cluster.ts";
import { until } from "./wait.ts";

/** The status of each node that responded, keyed by node ID. */
export type Statuses = ReadonlyMap<string, NodeStatus>;

/** Nodes that take longer than this to respond are treated as unresponsive. */
const responseTimeoutMs = 1000;

/** Fetches the status of a cluster's running nodes. */
export class Observer {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Returns the status of every running, unpaused node that responds in time. */
  async statuses(): Promise<Statuses> {
    const awake = this.#cluster.members.filter(({ id }) => this.#cluster.isAwake(id));
    const responses = await Promise.all(
      awake.map(({ url }) => statusOf(url).catch(() => undefined)),
    );
    const statuses = new Map<string, NodeStatus>();
    for (const [position, { id }] of awake.entries()) {
      const status = responses[position];
      if (status !== undefined) statuses.set(id, status);
    }
    return statuses;
  }

  /** Waits for a leader whose term is greater than `afterTerm`. */
  async leader(afterTerm = 0, signal?: AbortSignal): Promise<NodeStatus> {
    const what = `a leader with a term greater than ${afterTerm}`;
    return until({ what, withinMs: 20_000, signal }, async () =>
      leaderOf(await this.statuses(), afterTerm),
    );
  }

  /** Waits until every node in `ids` has applied the log up to `index`. */
  async applied(index: number, ids: readonly string[], signal?: AbortSignal): Promise<void> {
    const what = `index ${index} to be applied on ${ids.join(", ")}`;
    await until({ what, withinMs: 60_000, everyMs: 50, signal }, async () => {
      const statuses = await this.statuses();
      return ids.every((id) => (statuses.get(id)?.lastApplied ?? 0) >= index) ? true : undefined;
    });
  }

  /**
   * Waits until every node in `ids` has applied exactly the same index, which must be at least
   * `index`. Returns their statuses.
   */
  async settled(
    index: number,
    signal?: AbortSignal,
    ids: readonly string[] = this.#cluster.ids,
  ): Promise<Statuses> {
    const what = `all nodes to apply the same index (${index} or later)`;
    return until({ what, withinMs: 30_000, everyMs: 50, signal }, async () => {
      const all = await this.statuses();
      const statuses = new Map([...all].filter(([id]) => ids.includes(id)));
      const applied = new Set([...statuses.values()].map(({ lastApplied }) => lastApplied));
      const isSettled =
        statuses.size === ids.length && applied.size === 1 && Math.min(...applied) >= index;
      return isSettled ? statuses : undefined;
    });
  }
}

async function statusOf(url: string): Promise<NodeStatus> {
  const response = await fetch(`${url}/v1/status`, {
    signal: AbortSignal.timeout(responseTimeoutMs),
  });
  // The cast is safe because the response format is part of the service's public API.
  return (await response.json()) as NodeStatus;
}

/**
 * Returns the leader with the highest term, provided that it's greater than `afterTerm`. More than
 * one node can claim to be leader, because a deposed leader doesn't step down until it sees the new
 * term.
 */
export function leaderOf(statuses: Statuses, afterTerm = 0): NodeStatus | undefined {
  return [...statuses.values()]
    .filter(({ role, term }) => role === "leader" && term > afterTerm)
    .toSorted((a, b) => b.term - a.term)[0];
}

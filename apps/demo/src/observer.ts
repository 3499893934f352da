// Reads the status of each node.

import type { NodeStatus } from "@quorate/counter";
import type { Cluster } from "./cluster.ts";
import { until } from "./wait.ts";

/** The status of each node that answers. */
export type Statuses = ReadonlyMap<string, NodeStatus>;

/** A node that takes longer counts as one that does not answer. */
const answerWithinMs = 1000;

/** Asks the running nodes of a cluster for their status. */
export class Observer {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  async statuses(): Promise<Statuses> {
    const asked = this.#cluster.members.filter(({ id }) => this.#cluster.isAwake(id));
    const answers = await Promise.all(asked.map(({ url }) => statusOf(url).catch(() => undefined)));
    return new Map(
      asked.flatMap(({ id }, at) => (answers[at] === undefined ? [] : [[id, answers[at]]])),
    );
  }

  /** Waits for a leader of a later term than `afterTerm`. */
  async leader(afterTerm = 0, signal?: AbortSignal): Promise<NodeStatus> {
    const what = `a leader of a later term than ${afterTerm}`;
    return until({ what, withinMs: 20_000, signal }, async () =>
      leaderOf(await this.statuses(), afterTerm),
    );
  }

  /** Waits until every one of `ids` has applied the log up to `index`. */
  async applied(index: number, ids: readonly string[], signal?: AbortSignal): Promise<void> {
    const what = `index ${index} to be applied on ${ids.join(", ")}`;
    await until({ what, withinMs: 60_000, everyMs: 50, signal }, async () => {
      const statuses = await this.statuses();
      return ids.every((id) => (statuses.get(id)?.lastApplied ?? 0) >= index) ? true : undefined;
    });
  }

  /** Waits until all members, or those with these ids, answer and have applied the same index, `index` or later. */
  async settled(
    index: number,
    signal?: AbortSignal,
    ids: readonly string[] = this.#cluster.ids,
  ): Promise<Statuses> {
    const what = `all nodes to have applied the same index, ${index} or later`;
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
  const response = await fetch(`${url}/v1/status`, { signal: AbortSignal.timeout(answerWithinMs) });
  return (await response.json()) as NodeStatus; // the published interface of the service
}

/** The leader of the highest term, if that is later than `afterTerm`: one that was deposed may not know it yet. */
export function leaderOf(statuses: Statuses, afterTerm = 0): NodeStatus | undefined {
  return [...statuses.values()]
    .filter(({ role, term }) => role === "leader" && term > afterTerm)
    .toSorted((a, b) => b.term - a.term)[0];
}

// Reads everything that the load has written from one replica, and from that one alone: stale reads are answered by the
// node that is asked, out of its own state.

import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import type { Cluster } from "./cluster.ts";
import type { LedgerFacts } from "./ledger.ts";
import type { Observer } from "./observer.ts";
import type { ReplicaContents } from "./proof.ts";

/** Requests to one node at a time. */
const concurrency = 16;

/** The contents of all replicas, or of those with these ids, once all have applied the same index, `index` or later. */
export async function readReplicas(options: {
  readonly cluster: Cluster;
  readonly observer: Observer;
  readonly facts: LedgerFacts;
  readonly index: number;
  readonly signal: AbortSignal;
  readonly ids?: readonly string[];
}): Promise<readonly ReplicaContents[]> {
  const { cluster, observer, facts, index, signal, ids = cluster.ids } = options;
  const statuses = await observer.settled(index, signal, ids);
  const names = new Set(facts.additions.map(({ counter }) => counter));
  const keys = new Set(facts.sets.map(({ key }) => key));
  const stale = { consistency: "stale", signal } as const;
  const readReplica = async (id: string): Promise<ReplicaContents> => {
    await using client = connect<ServiceState>({ endpoints: [cluster.member(id).url] });
    const { lastApplied = 0, stateHash = "" } = statuses.get(id) ?? {};
    const counters = await readAll(names, (name) => client.read.counters.get(name, stale));
    const registers = await readAll(keys, (key) => client.read.registers.get(key, stale));
    return { id, lastApplied, stateHash, counters, registers };
  };
  return Promise.all(ids.map(readReplica));
}

/** Returns the values that exist, by key. */
async function readAll<Value>(keys: ReadonlySet<string>, read: (key: string) => Promise<Value | undefined>) {
  const found = new Map<string, Value>();
  // The workers share one iterator, so each key is read once.
  const remaining = keys.values();
  const work = async (): Promise<void> => {
    for (const key of remaining) {
      const value = await read(key);
      if (value !== undefined) found.set(key, value);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  return found;
}

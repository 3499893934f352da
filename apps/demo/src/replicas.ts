// Reads everything the workload wrote back from each replica, for verification. It uses stale reads
// so that each node answers from its own state instead of asking the leader.

import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import type { Cluster } from "./cluster.ts";
import type { Ledger } from "./ledger.ts";
import { Observer } from "./observer.ts";
import { prove, type ReplicaContents, type Verdict } from "./proof.ts";

/** The number of concurrent requests to each node. */
const concurrency = 16;

/**
 * Waits until the replicas have all applied the same index, then checks them against the ledger.
 * `ids` selects which replicas to check, and defaults to all of them.
 */
export async function proveReplicas(
  cluster: Cluster,
  ledger: Ledger,
  {
    signal,
    ids = cluster.ids,
  }: { readonly signal?: AbortSignal; readonly ids?: readonly string[] } = {},
): Promise<Verdict> {
  const statuses = await new Observer(cluster).settled(ledger.lastIndex, signal, ids);
  const names = new Set(ledger.additions.map(({ counter }) => counter));
  const keys = new Set(ledger.sets.map(({ key }) => key));
  const stale = { consistency: "stale", ...(signal && { signal }) } as const;
  const readReplica = async (id: string): Promise<ReplicaContents> => {
    await using client = connect<ServiceState>({ endpoints: [cluster.member(id).url] });
    const { lastApplied = 0, stateHash = "" } = statuses.get(id) ?? {};
    const counters = await readAll(names, (name) => client.read.counters.get(name, stale));
    const registers = await readAll(keys, (key) => client.read.registers.get(key, stale));
    return { id, lastApplied, stateHash, counters, registers };
  };
  const replicas = await Promise.all(ids.map(readReplica));
  return prove(ledger, replicas);
}

/** Reads every key and returns the values that exist. */
async function readAll<Value>(
  keys: ReadonlySet<string>,
  read: (key: string) => Promise<Value | undefined>,
) {
  const found = new Map<string, Value>();
  // The workers share one iterator, so each key is only read once.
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

// Readers that keep leases in use. A lease lasts 25 ms, so the clients alone would rarely find one.
//
// A reader picks any machine, whether it is a member or not, and repeats a query of the clients
// there in a burst. The checkers see its reads. The history does not, because so many reads would
// make its check slow.

import type { Queried } from "@quorate/raft";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { SeededRandom } from "../world/random.ts";

const READS_IN_BURST = 30;
const MAX_PAUSE_MS = 16;
const TIMEOUT_MS = 200;

/** The knowledge that the readers share with the clients. */
type Shared = {
  /** Returns the highest index in any response, by cluster id. */
  readonly knownIndexes: () => Readonly<Record<string, number>>;
  readonly learnIndex: (clusterId: string, index: number) => void;
  readonly isClosing: () => boolean;
};

export class LeaseReaders {
  readonly #cluster: Cluster;
  readonly #shared: Shared;
  readonly #random: SeededRandom;
  #latest: { readonly query: unknown } | undefined;

  constructor(cluster: Cluster, shared: Shared, random: SeededRandom) {
    this.#cluster = cluster;
    this.#shared = shared;
    this.#random = random;
  }

  /** Makes the readers repeat this query. The first query starts them. */
  repeat(query: unknown): void {
    const isFirst = this.#latest === undefined;
    this.#latest = { query };
    if (!isFirst) return;
    // Negative numbers distinguish the readers from the clients in a finding.
    for (let reader = 1; reader <= this.#cluster.settings.leaseReaders; reader++) {
      this.#beginBurst(-reader);
    }
  }

  #beginBurst(client: number): void {
    const { world, machines, settings } = this.#cluster;
    const target = this.#random.pick(machines);
    let readsLeft = READS_IN_BURST;
    const next = (): void => {
      if (this.#shared.isClosing()) return;
      this.#send(client, target);
      readsLeft -= 1;
      if (readsLeft === 0) this.#beginBurst(client);
      else world.after(this.#random.between(0, MAX_PAUSE_MS), next);
    };
    world.after(this.#random.between(0, settings.thinkMs), next);
  }

  /** Does not wait for the result, so that a burst continues across a fault. */
  #send(client: number, target: Machine): void {
    const { world, inspector } = this.#cluster;
    if (target.running?.node === undefined) return;
    const { node, process } = target.running;
    const knownIndexes = this.#shared.knownIndexes();
    const serve = (): void => {
      const read = { client, isForwarded: true, arrivedMs: world.nowMs };
      const onQueried = ({ index, consistency }: Queried<unknown>): void => {
        const seenBefore = knownIndexes[target.clusterId] ?? 0;
        inspector.notify("onRead", target, { ...read, seenBefore, consistency, index });
        this.#shared.learnIndex(target.clusterId, index);
      };
      const options = { consistency: "lease", timeoutMs: TIMEOUT_MS } as const;
      // Faults reject many reads. The clients report the errors that a query itself causes.
      process.reply(node.query(this.#latest?.query, options), onQueried, () => {});
    };
    if (process.isPaused) process.post(0, serve);
    else serve();
  }
}

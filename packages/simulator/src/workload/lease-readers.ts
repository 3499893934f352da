// Extra readers that exercise lease reads. A lease only lasts 25 ms, so the regular clients read
// too infrequently to hit one very often.
//
// Each reader picks a random node, which needn't be a member, and sends it a burst of reads that
// repeat a client's query. The checkers verify these reads, but they're left out of the history
// because there are enough of them to make linearizability checking slow.

import type { Queried } from "@quorate/raft";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { SeededRandom } from "../world/random.ts";

const READS_IN_BURST = 30;
const MAX_PAUSE_MS = 16;
const TIMEOUT_MS = 200;

/** State shared between the lease readers and the regular clients. */
type Shared = {
  /** Returns the highest index seen in any response, keyed by cluster ID. */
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

  /** Sets the query that the readers repeat. The first call also starts the readers. */
  repeat(query: unknown): void {
    const isFirst = this.#latest === undefined;
    this.#latest = { query };
    if (!isFirst) return;
    // Readers get negative numbers so that failure reports can distinguish them from clients.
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

  /**
   * Sends a read without waiting for the result, so that a fault doesn't stall the rest of the
   * burst.
   */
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
      // Ignore errors, since faults cause many reads to fail. If the query itself throws, the
      // regular clients will report it.
      process.reply(node.query(this.#latest?.query, options), onQueried, () => {});
    };
    if (process.isPaused) process.post(0, serve);
    else serve();
  }
}

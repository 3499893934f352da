// Real clients compete for locks in virtual time, while their whole cluster is lost or restored
// again and again. QUORATE_SEED selects other seeds.

import { codeOf } from "@quorate/contracts";
import { type Lock, locks } from "@quorate/locks";
import { seedsOf } from "@quorate/repo/seeds";
import { expect, onTestFinished, test } from "vitest";
import { type Client, Cluster } from "./support/cluster.ts";

const seeds = seedsOf(8);
const CLUSTERS = 4;

/** The callers of one run, and the violations that they have found. */
class Callers {
  readonly violations: string[] = [];
  readonly grants: { readonly lock: Lock; readonly clusterId: string | undefined }[] = [];
  /** The clients whose loops have not ended. */
  readonly running = new Set<Client>();
  readonly #cluster: Cluster;
  #seed: number;
  #commands = 0;

  constructor(cluster: Cluster, seed: number) {
    this.#cluster = cluster;
    this.#seed = (seed * 7919) % 2_147_483_647;
  }

  /** Returns a whole number from 0 to `below`, exclusive. */
  draw(below: number): number {
    this.#seed = (this.#seed * 48_271) % 2_147_483_647;
    return this.#seed % below;
  }

  /** Starts a client that competes until it fails. */
  add(): void {
    const client = this.#cluster.connect(this.draw(4) === 0 ? "http" : "tcp");
    this.running.add(client);
    this.#compete(client).catch((error: unknown) => {
      this.running.delete(client);
      if (codeOf(error) !== "QUORATE_CLUSTER_CHANGED") this.violations.push(String(error));
    });
  }

  async #compete(client: Client): Promise<never> {
    const api = locks(client, { clock: this.#cluster.clock });
    for (;;) {
      await using lock = await api.acquire("x", { ttlMs: 1000 });
      this.#onGrant(lock, client.clusterId);
      await this.#countOnce(client);
      await this.#pause(this.draw(200));
      await lock.release();
      await this.#pause(this.draw(400));
    }
  }

  #onGrant(lock: Lock, clusterId: string | undefined): void {
    for (const earlier of this.grants) {
      if (earlier.lock.token === lock.token) this.violations.push(`two holders of ${lock.token}`);
      const overlaps = earlier.clusterId === clusterId && !earlier.lock.signal.aborted;
      if (overlaps) this.violations.push(`${earlier.lock.token} and ${lock.token} overlap`);
    }
    this.grants.push({ lock, clusterId });
  }

  /** Detects a shared session, in which a client would receive the results of another client. */
  async #countOnce(client: Client): Promise<void> {
    this.#commands += 1;
    const by = this.#commands;
    const result = await client.call.counters.add({ name: `command ${by}`, by });
    if (result !== by) this.violations.push(`command ${by} got ${result}`);
  }

  #pause(ms: number): Promise<void> {
    const { clock } = this.#cluster;
    return new Promise((resolve) => clock.schedule(clock.now() + ms, resolve));
  }
}

/** Returns the callers after the last cluster has run for long enough that all have met it. */
async function simulate(seed: number) {
  const cluster = await Cluster.start();
  onTestFinished(() => cluster.close());
  const callers = new Callers(cluster, seed);
  for (let round = 1; round <= CLUSTERS; round += 1) {
    for (let count = 2 + callers.draw(2); count > 0; count -= 1) callers.add();
    await cluster.clock.run(callers.draw(500));
    const backup = cluster.backUp(cluster.leader);
    await cluster.clock.run(callers.draw(1000));
    if (round === CLUSTERS) break;
    await (callers.draw(2) === 0 ? cluster.replace() : cluster.restore(backup));
  }
  await cluster.clock.run(3000);
  return { callers, clusterId: cluster.member("a").node.raft.clusterId };
}

test.each(seeds)("no token has two holders, and every survivor ends (seed %i)", async (seed) => {
  const { callers, clusterId } = await simulate(seed);
  expect(callers.violations).toEqual([]);
  const clustersInUse = new Set([...callers.running].map((client) => client.clusterId));
  expect(clustersInUse).toEqual(new Set([clusterId]));
  expect(callers.grants.at(-1)?.clusterId).toBe(clusterId);
});

// Standby mode under random crashes, partitions and delayed messages, with three nodes and with a
// pair. Old instances never stop writing, so only the fence keeps their writes out.

import type { Archive } from "@quorate/contracts";
import { faultyNetwork, memoryArchive } from "@quorate/memory";
import { byDepth } from "@quorate/repo/depth";
import { seedsOf } from "@quorate/repo/seeds";
import { sleep } from "@quorate/sqlite/fixtures";
import { mulberry } from "@quorate/testkit/random";
import { describe, expect, test } from "vitest";
import { SCHEMA, StandbyCluster } from "../support/standby-cluster.ts";

const seeds = seedsOf(byDepth({ normal: 2, deep: 4, deepest: 12 }));

class Simulation {
  readonly cluster = new StandbyCluster({ timeoutMs: 60_000 });
  /** Maps each instance's fencing token to the number of rows that its first read saw. */
  readonly firstReads = new Map<number, number>();
  readonly random: () => number;
  readonly faults: ReturnType<typeof faultyNetwork>;
  /** The node that's cut off from the archive. In a pair, the archive is also the witness. */
  withoutArchive: string | undefined;
  readonly #ids: readonly string[];
  readonly #archive = memoryArchive();

  constructor(ids: readonly string[], seed: number) {
    this.#ids = ids;
    this.random = mulberry(seed);
    this.faults = faultyNetwork({ clock: this.cluster.clock, random: this.random });
  }

  async start(): Promise<void> {
    const { cluster } = this;
    const databases = await cluster.settle(Promise.all(this.#ids.map((id) => this.#start(id))));
    await cluster.settle(cluster.leader.migrate(SCHEMA));
    for (const database of databases) void this.#runApplication(database.node.id);
    await cluster.untilActive();
    await cluster.clock.run(2000);
  }

  async restart(id: string, downMs = 0): Promise<void> {
    await this.cluster.crash(id);
    await this.cluster.clock.run(downMs);
    await this.cluster.settle(this.#start(id));
    void this.#runApplication(id);
  }

  /** Heals the network, and restarts the nodes that have lost the role, as the driver would. */
  async recover(): Promise<void> {
    const { cluster } = this;
    this.faults.heal();
    this.withoutArchive = undefined;
    await cluster.clock.run(3000);
    const lost = cluster.instances.filter(
      (each) => each.losses > 0 && !each.database.signal.aborted,
    );
    for (const { id } of lost) await this.restart(id);
    await cluster.untilActive();
    await cluster.clock.run(2000);
  }

  /** Returns the fencing token of each row's writer, in commit order. */
  async writers(): Promise<number[]> {
    const rows = await this.cluster.settle(this.cluster.leader.sql`select a from t order by rowid`);
    return rows.map((row) => Number(row["a"]));
  }

  #start(id: string) {
    const transport = this.faults.wrap(this.cluster.network.transport(id));
    const members = Object.fromEntries(this.#ids.map((each) => [each, each]));
    const witness = this.#ids.length === 2 && {
      archive: this.#archiveOf(id),
      archiveKey: "none",
      witness: true,
    };
    return this.cluster.start(id, { node: { transport, members, ...witness } });
  }

  #archiveOf(id: string): Archive {
    const reach = (): Archive => {
      if (this.withoutArchive === id) throw new Error("the bucket is unreachable");
      return this.#archive;
    };
    return {
      name: this.#archive.name,
      put: async (...args) => reach().put(...args),
      delete: async (...args) => reach().delete(...args),
      async *get(...args) {
        yield* reach().get(...args);
      },
      async *list(...args) {
        yield* reach().list(...args);
      },
    };
  }

  async #runApplication(id: string): Promise<void> {
    const { cluster } = this;
    const { standby, database } = cluster.startApplication(cluster.member(id));
    try {
      await standby.active;
      const token = Number(database.router.link.fencingToken);
      this.firstReads.set(token, (await database.sql`select a from t`).length);
      while (!database.signal.aborted) {
        // Don't wait for the result, so that many writes are in flight during a fault.
        database.sql`insert into t values (${token})`.catch(() => {});
        await sleep(cluster, 500);
      }
    } catch {
      // The node was stopped, or lost its leader before the first read.
    }
  }
}

const faults: readonly ((simulation: Simulation, id: string) => Promise<void>)[] = [
  (simulation, id) => simulation.restart(id, simulation.random() * 12_000),
  async ({ faults: network, cluster }, id) => {
    network.cut({ from: id });
    network.cut({ to: id });
    await cluster.clock.run(12_000);
  },
  async ({ faults: network, cluster }, id) => {
    network.set({ from: id }, { delayMs: [9000, 14_000], duplicate: 0.2 });
    await cluster.clock.run(15_000);
  },
];

describe.each([
  ["three nodes", ["a", "b", "c"]],
  ["a pair", ["a", "b"]],
])("with %s", (_, ids) => {
  test.each(seeds)("no old write follows a new instance's first read (seed %d)", async (seed) => {
    const simulation = new Simulation(ids, seed);
    const { cluster, random } = simulation;
    await simulation.start();

    for (const fault of [...faults, ...faults]) {
      simulation.faults.set({}, { delayMs: [0, random() * 30], reorder: 0.05, duplicate: 0.05 });
      const { id } = await cluster.untilActive();
      // Cut off the archive too, or a pair's active node would win the ticket and carry on alone.
      simulation.withoutArchive = id;
      await fault(simulation, id);
      await simulation.recover();
    }

    const writers = await simulation.writers();
    for (const [token, seen] of simulation.firstReads) {
      expect(writers.slice(seen).filter((writer) => writer < token)).toEqual([]);
    }
    expect(new Set(writers).size).toBeGreaterThan(4);
    expect(cluster.activeIds).toHaveLength(1);
  });

  test.each(seeds)("elections of under 5 seconds don't move the role (seed %d)", async (seed) => {
    const simulation = new Simulation(ids, seed);
    const { cluster, random } = simulation;
    await simulation.start();
    const { id } = await cluster.untilActive();

    for (let round = 0; round < 4; round += 1) {
      simulation.faults.partition(...ids.map((each) => [each]));
      await cluster.clock.run(500 + random() * 3500);
      simulation.faults.heal();
      simulation.faults.set({}, { delayMs: [0, 30], reorder: 0.05 });
      await cluster.clock.run(4000);
    }

    expect(cluster.activeIds).toEqual([id]);
    expect([...simulation.firstReads.keys()]).toEqual([1]);
  });
});

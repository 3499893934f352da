// Loses a cluster again and again at random moments, and restores it from an archive that fails.
// No archived write may be lost, each moment within the retention must stay, and a parent that was
// only believed lost must be reported as a fork.

import assert from "node:assert/strict";
import { reasonOf, systemClock } from "@quorate/contracts";
import { type ArchivedData, listArchive, readArchive } from "@quorate/raft";
import { reportSeed } from "@quorate/repo/progress";
import { SeededRandom } from "../../src/world/random.ts";
import { World } from "../../src/world/world.ts";
import { FaultyStore } from "./faulty-archive.ts";
import { Life, type Site, textOf } from "./life.ts";

const LIVES = 6;
/** By then, the store has performed all delayed requests of a lost machine. */
const OUTAGE_MS = 8000;

/** Returns how often the rare situations occurred. */
export async function simulateLineage(seed: number): Promise<Readonly<Record<string, number>>> {
  reportSeed(seed);
  const lineage = new Lineage(seed);
  try {
    for (let life = 0; life < LIVES; life += 1) await lineage.liveAndLose();
    await lineage.fork();
    return lineage.counts;
  } catch (cause) {
    throw new Error(`seed ${seed}`, { cause });
  }
}

class Lineage {
  readonly counts = { moments: 0, returns: 0, lostEarly: 0, expired: 0, forks: 0 };
  readonly #site: Site;
  /** The lives that have reached the archive. */
  readonly #lives: Life[] = [];
  /** The latest state begins with `least`, and is a beginning of `most`. */
  #expected = { least: "", most: "" };

  constructor(seed: number) {
    const random = new SeededRandom(seed);
    const store = new FaultyStore(random.fork());
    const archiveRetentionMs = random.pick([4000, 12_000, 1e9]);
    this.#site = { world: new World(), random, store, archiveRetentionMs };
    this.#site.world.settleAfterEveryEvent(100);
  }

  async liveAndLose(): Promise<void> {
    const { random, store } = this.#site;
    const moments = this.#moments();
    const moment = moments.length > 0 && random.chance(0.3) ? random.pick(moments) : undefined;
    if (moment !== undefined) this.counts.returns += 1;
    const data = this.#lives.length > 0 ? await this.#read(moment?.atMs) : undefined;
    const inherited = data === undefined ? "" : await textOf(data);
    const life = await this.#start(data);
    if (random.chance(0.4)) await this.#runUntilUploads(1 + random.integer(2));
    else await this.#run(random.between(0, 20_000));
    life.process.kill();
    await this.#checkMoments();
    await this.#run(OUTAGE_MS);

    const clusters = await listArchive(store.healed);
    const forks = clusters.flatMap((cluster) => cluster.forks);
    const unexpired = await listArchive(store.withoutRevived);
    assert.deepEqual([...forks, ...unexpired.flatMap(({ problems }) => problems)], []);
    const own = clusters.find(({ clusterId }) => clusterId === life.clusterId);
    if (own !== undefined || life.archived.length > 0) {
      this.#lives.push(life);
      const most =
        life.machine.query().length > inherited.length ? life.machine.query() : inherited;
      this.#expected = { least: life.archived.at(-1)?.text ?? inherited, most };
    }
    const endIndex = own?.periods.at(-1)?.to.index ?? Infinity;
    if (endIndex < (data?.last.index ?? 0)) this.counts.lostEarly += 1;
    if (clusters.length < this.#lives.length) this.counts.expired += 1;
    if (this.#lives.length > 0) await this.#checkEnd();
  }

  /** Restores a cluster that still runs. Both must stay restorable, but only by their ids. */
  async fork(): Promise<void> {
    if (this.#lives.length === 0) return;
    const { healed } = this.#site.store;
    const parent = await this.#start(await this.#read());
    await this.#run(5000);
    const data = await this.#read();
    const child = await this.#start(data);
    await this.#run(20_000);
    const hasGrown = parent.archived.some(({ index }) => index > data.descent.parentEndIndex);
    if (!hasGrown || child.archived.length === 0) return;
    this.counts.forks += 1;
    await assert.rejects(this.#read(), (error) => reasonOf(error) === "severalClusters");
    for (const { clusterId, archived } of [parent, child]) {
      const restored = await textOf(await readArchive(healed, { clusterId }));
      assert.ok(restored.startsWith(archived.at(-1)?.text ?? ""), "a branch has lost a write");
    }
  }

  async #checkEnd(): Promise<void> {
    const restored = await textOf(await this.#read());
    assert.ok(restored.startsWith(this.#expected.least), "an archived write is lost");
    assert.ok(this.#expected.most.startsWith(restored), "the latest cluster never had this state");
  }

  async #checkMoments(): Promise<void> {
    const moments = this.#moments().filter(() => this.#site.random.chance(0.2));
    for (const { atMs, text } of moments) assert.equal(await textOf(await this.#read(atMs)), text);
    this.counts.moments += moments.length;
  }

  /** The last write of a life is left out: its response may be later than the archive's end. */
  #moments() {
    const { world, archiveRetentionMs } = this.#site;
    const writes = this.#lives.flatMap(({ archived }) => archived.slice(0, -1));
    return writes.filter(({ atMs }) => atMs > world.nowMs - archiveRetentionMs);
  }

  #read(atMs?: number): Promise<ArchivedData> {
    const { world, store } = this.#site;
    const clock = { ...systemClock, wallTime: () => world.nowMs };
    const at = atMs === undefined ? undefined : new Date(atMs);
    return readArchive(store.healed, { at, clock });
  }

  async #start(data: ArchivedData | undefined): Promise<Life> {
    const life = new Life(this.#site);
    const start = { isOver: false };
    const starting = life.start(data).finally(() => {
      start.isOver = true;
    });
    while (!start.isOver) await this.#run(1);
    await starting;
    return life;
  }

  /** The first uploads of a successor have only a part of its inherited state. */
  async #runUntilUploads(count: number): Promise<void> {
    const { store, world } = this.#site;
    const deadlineMs = world.nowMs + 300_000;
    const target = store.objectCount + count;
    while (store.objectCount < target) {
      assert.ok(world.nowMs < deadlineMs, "a new cluster uploads nothing");
      await this.#run(5);
    }
  }

  #run(ms: number): Promise<void> {
    const { world } = this.#site;
    world.promisesSettled();
    return world.run(world.nowMs + ms);
  }
}

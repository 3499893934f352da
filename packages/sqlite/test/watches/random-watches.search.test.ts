// Runs random SQL while injecting faults, and checks after every step that each watch has the same
// rows as a fresh read. Set QUORATE_SEED to try different seeds.

import { DatabaseSync } from "node:sqlite";
import { isDeepStrictEqual } from "node:util";
import { byDepth } from "@quorate/repo/depth";
import { seedsOf } from "@quorate/repo/seeds";
import { mulberry } from "@quorate/testkit/random";
import { expect, test } from "vitest";
import type { Database } from "../../src/index.ts";
import { type Generated, Generator } from "../random/generator.ts";
import { smallLimits } from "../support/steps.ts";
import { members, VirtualCluster } from "../support/virtual-cluster.ts";
import { DELIVERY_MS, Followed } from "./followed.ts";

const seedCount = byDepth({ normal: 2, deep: 10, deepest: 200 });
const STEPS = 100;
const MAX_WATCHES = 24;

type Open = {
  readonly db: Database;
  readonly sql: string;
  readonly watch: Followed;
  readonly stop: AbortController;
};

test.each(seedsOf(seedCount))(
  "watches have the rows of fresh reads after every step with the seed %i",
  async (seed) => {
    using plain = new DatabaseSync(":memory:");
    const node = { snapshots: { retainEntries: 0 }, limits: { maxCommandBytes: 65_536 } };
    const cluster = await VirtualCluster.start([], { limits: smallLimits, node });
    const random = mulberry(seed * 7919);
    const run = new Run(cluster, plain, new Generator(random, plain));

    for (let done = 0; done < STEPS; done += 1) {
      await run.step();
      expect(await run.findWrongWatches(), `after step ${done}`).toEqual([]);
    }

    expect(run.changedResults).toBeGreaterThan(0);
  },
);

class Run {
  changedResults = 0;
  readonly #cluster: VirtualCluster;
  /** Has the schema of the cluster, for the generator. */
  readonly #plain: DatabaseSync;
  readonly #generator: Generator;
  #open: Open[] = [];
  /** The queries whose watches begin at the end of the step. */
  readonly #queries: string[] = [];

  constructor(cluster: VirtualCluster, plain: DatabaseSync, generator: Generator) {
    this.#cluster = cluster;
    this.#plain = plain;
    this.#generator = generator;
  }

  async step(): Promise<void> {
    const cluster = this.#cluster;
    const dice = this.#generator.below(100);
    if (dice < 80) await this.#write(this.#anyMember(), 1);
    else if (dice < 92) await this.#write(this.#anyMember(), 3);
    else if (dice < 96) await this.#rollBack();
    else await this.#cutOff(this.#anyMember());
    for (const sql of [...this.#queries.splice(0), this.#anyQuery()]) this.#watch(sql);
    for (const { router } of cluster.running.values()) await cluster.settle(router.catchUp());
    await cluster.clock.run(DELIVERY_MS);
  }

  async findWrongWatches(): Promise<string[]> {
    const wrong: string[] = [];
    for (const { db, sql, watch } of this.#open) {
      const { rows: fresh } = await db.stale.execute(sql).catch(() => ({ rows: "error" }));
      const watched = watch.error === undefined ? watch.latest : "error";
      if (!isDeepStrictEqual(watched, fresh)) wrong.push(`${sql} at ${db.node.id}`);
      this.changedResults += watch.results.splice(0, watch.results.length - 1).length;
    }
    this.#open = this.#open.filter(({ watch }) => !watch.hasEnded);
    return wrong;
  }

  /** Runs statements concurrently. The queries among them also become watches. */
  async #write(db: Database, count: number): Promise<void> {
    const calls = Array.from({ length: count }, () => {
      const { sql, values } = this.#generator.statement();
      if (sql.startsWith("select")) this.#queries.push(sql);
      this.#runPlain({ sql, values });
      return db.execute(sql, values);
    });
    await this.#cluster.settle(Promise.allSettled(calls));
  }

  async #rollBack(): Promise<void> {
    const { sql, values } = this.#generator.statement();
    const rolledBack = this.#anyMember().transaction(async (tx) => {
      await tx.execute(sql, values);
      throw new Error("rolled back");
    });
    await this.#cluster.settle(rolledBack.catch(() => {}));
  }

  /** A leader undoes a write, and the node often returns with a snapshot. */
  async #cutOff(db: Database): Promise<void> {
    const cluster = this.#cluster;
    const other = this.#generator.pick([...cluster.running.values()].filter((each) => each !== db));
    const { sql, values } = this.#generator.statement();
    cluster.isolate(db.node.id);
    if (db === cluster.leader) {
      await cluster.settle(db.execute(sql, values, { timeoutMs: 100 }).catch(() => {}));
    }
    await cluster.clock.run(3000);
    await this.#write(other, 3);
    await cluster.settle(cluster.leader.node.takeSnapshot());
    cluster.network.heal();
  }

  #watch(sql: string): void {
    const db = this.#anyMember();
    const stop = new AbortController();
    const watch = new Followed(db, sql, [], { signal: stop.signal, timeoutMs: Infinity });
    this.#open.push({ db, sql, watch, stop });
    if (this.#open.length > MAX_WATCHES) this.#open.shift()?.stop.abort();
  }

  /** Views, shadow tables and the tables of SQLite are among the names. */
  #anyQuery(): string {
    const sql = "select name from sqlite_schema where type in ('table', 'view') order by 1";
    const rows = this.#plain.prepare(sql).all();
    const names = rows.map(({ name }) => String(name));
    return `select * from ${this.#generator.pick([...names, "sqlite_schema"])}`;
  }

  #anyMember(): Database {
    return this.#cluster.member(this.#generator.pick(members));
  }

  #runPlain({ sql, values }: Generated): void {
    try {
      const statement = this.#plain.prepare(sql);
      statement.setReadBigInts(true);
      statement.all(...values);
    } catch {
      // The cluster rejects the statement too.
    }
  }
}

// Exercises a large database on three nodes: importing it, writing to it, restarting, rewriting it
// in a single transaction, sending it to an empty node, and backing it up. The result is the peak
// resident memory of any node in any step, and the benchmark fails if that reaches the limit.
import assert from "node:assert";
import { createReadStream, globSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as delay } from "node:timers/promises";
import { crc32 } from "node:zlib";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import type { Benchmark, Sample } from "../measure.ts";
import { fillOrders, orders, randomItem } from "../orders.ts";
import { ask, membersOf } from "../systems/sqlite.ts";
import { Deployment, type Member } from "../systems/system.ts";

const MiB = 2 ** 20;
const LIMIT_MIB = 512;
const SMALL_MIB = 10;
/** Chosen so that four rows fill a database page. */
const ITEM_BYTES = 1000;
export const ROWS_PER_MIB = 1024;
const WRITERS = 64;
/** How long each workload runs, as a multiple of `--sample-ms`. */
export const LOAD_LENGTH = 10;
/** The fraction of the first snapshot transfer to let through before killing the receiver. */
const INTERRUPTED_AT = 0.2;
/**
 * Checksums start at this offset to skip the journal mode, which is the only difference between a
 * backup and a node's own database file.
 */
const FIRST_EQUAL_BYTE = 20;

/**
 * Returns `sqlite-large` along with its baseline, which runs the same steps on a small database.
 */
export function largeBenchmarks(sizeMiB: number): Benchmark[] {
  const benchmark = (name: string, size: number): Benchmark => ({
    name,
    group: "sqlite-large",
    unit: "MiB",
    isLong: true,
    open: () => (sampleMs, isWarmUp) =>
      isWarmUp ? Number.NaN : measureSteps({ sizeMiB: size, sampleMs }),
  });
  return [
    benchmark("sqlite-small", SMALL_MIB),
    { ...benchmark("sqlite-large", sizeMiB), comparedTo: "sqlite-small" },
  ];
}

export type Settings = { sizeMiB: number; sampleMs: number };

async function measureSteps({ sizeMiB, sampleMs }: Settings): Promise<Sample> {
  using folder = temporaryFolder("bench");
  const from = join(folder.path, "from.db");
  const backup = join(folder.path, "backup.db");
  const rows = sizeMiB * ROWS_PER_MIB;
  createFile(from, rows);
  assert(
    statSync(from).size >= sizeMiB * MiB,
    "the generated database file is smaller than requested",
  );
  await using cluster = await Deployment.start(membersOf("sqlite-member", { from }));
  const steps = new Steps(cluster, { rows, forMs: LOAD_LENGTH * sampleMs });

  await steps.measure("import", () => steps.untilOpened());
  rmSync(from);
  await steps.measure("writes", () => steps.write());
  await steps.measure("restart", () => steps.restart());
  await steps.measure("absence", () => steps.beAbsent());
  await steps.measure("transaction", () => steps.rewriteQuarter());
  await steps.measure("transfer", () => steps.replaceFollower());
  await steps.measure("backup", () => steps.backUp(backup));

  await checkEqualFiles(cluster, backup);
  checkBackup(backup, rows);
  const { peakMiB, details } = steps;
  assert(
    peakMiB < LIMIT_MIB,
    `a node used ${peakMiB} MiB, but must stay under ${LIMIT_MIB} MiB: ${JSON.stringify(details)}`,
  );
  return { value: peakMiB, details };
}

export class Steps {
  readonly details: Record<string, Sample["details"][string]> = {};
  peakMiB = 0;
  readonly #cluster: Deployment;
  readonly #plan;
  /**
   * The highest memory reading so far in this step, including readings from nodes that have since
   * been killed.
   */
  #takenPeakMiB = 0;

  constructor(cluster: Deployment, { rows, forMs }: { rows: number; forMs: number }) {
    this.#cluster = cluster;
    this.#plan = { inFlight: WRITERS, rows, forMs };
  }

  /**
   * Runs a step and waits for every node to catch up. Records the duration, the peak memory of any
   * node, and the leader's peak memory.
   */
  measure(name: string, step: () => Promise<void>): Promise<void> {
    return this.record(name, async () => {
      this.#takenPeakMiB = 0;
      await step();
      await this.#askAll((member) => ask(member, "execute", "select 1"));
      const { leader } = await this.#cluster.roles();
      this.details[`${name}-leader-peak`] = [await this.#takePeakMiB(leader), "MiB"];
      await this.#askAll((member) => this.#takePeakMiB(member));
      return this.#takenPeakMiB;
    });
  }

  /** Records a step's duration and peak memory. `step` must resolve to that peak, in MiB. */
  async record(name: string, step: () => Promise<number>): Promise<void> {
    const startMs = performance.now();
    const peakMiB = await step();
    this.details[name] = [(performance.now() - startMs) / 1000, "s"];
    this.details[`${name}-peak`] = [peakMiB, "MiB"];
    this.peakMiB = Math.max(this.peakMiB, peakMiB);
    console.error(`${name}: peak memory ${Math.round(peakMiB)} MiB`);
  }

  async untilOpened(): Promise<void> {
    await this.#cluster.leader();
    await this.#askAll((member) => ask(member, "opened"));
  }

  async write(): Promise<void> {
    const { leader } = await this.#cluster.roles();
    const { perSecond, longestPauseMs } = await ask(leader, "load", this.#plan);
    this.details["writes-rate"] = [perSecond, "writes/s"];
    this.details["writes-longest-pause"] = [longestPauseMs, "ms"];
  }

  /**
   * Restarts a follower. Takes a checkpoint first, because otherwise startup would replay an
   * unpredictable amount of the log.
   */
  async restart(): Promise<void> {
    const { follower } = await this.#cluster.roles();
    await ask(follower, "checkpoint");
    await this.#kill(follower);
    await this.#launch(follower);
    const { elapsedMs, cpuMs } = await ask(follower, "opened");
    this.details["start"] = [elapsedMs, "ms"];
    this.details["start-cpu"] = [cpuMs, "ms"];
    this.details["start-peak"] = [await this.#takePeakMiB(follower), "MiB"];
  }

  async beAbsent(): Promise<void> {
    const { leader, follower } = await this.#cluster.roles();
    const generation = databaseFileOf(this.#cluster, follower);
    await this.#kill(follower);
    await ask(leader, "load", { ...this.#plan, forMs: this.#plan.forMs / 3 });
    await this.#launch(follower);
    this.details["absence-catch-up"] = [(await ask(follower, "opened")).elapsedMs, "ms"];
    assert.equal(
      databaseFileOf(this.#cluster, follower),
      generation,
      "the follower needed a snapshot transfer instead of catching up from the log",
    );
  }

  async rewriteQuarter(): Promise<void> {
    const { leader } = await this.#cluster.roles();
    const change = `item = ${randomItem(ITEM_BYTES)}`;
    await ask(leader, "execute", `update orders set ${change} where id <= ${this.#plan.rows / 4}`);
  }

  /** Wipes a follower's data and lets it catch up while writes continue. */
  async replaceFollower(): Promise<void> {
    const { leader, follower, term } = await this.#cluster.roles();
    await this.#kill(follower);
    rmSync(join(this.#cluster.folder.path, follower.id), { recursive: true });
    await ask(leader, "checkpoint");
    // If the database is small enough to still be in the leader's log, an empty node catches up
    // without a snapshot transfer.
    const needsTransfer = (await ask(leader, "status")).firstIndex > 1;
    await ask(leader, "beginLoad", this.#plan);
    await this.#launch(follower);
    if (needsTransfer) await this.#interruptTransfer(follower);
    await ask(follower, "opened");
    const { perSecond, longestPauseMs } = await ask(leader, "endLoad");
    this.details["transfer-interruptions"] = [Number(needsTransfer), "kills"];
    this.details["transfer-elections"] = [(await this.#cluster.roles()).term - term, "elections"];
    this.details["transfer-rate"] = [perSecond, "writes/s"];
    this.details["transfer-longest-pause"] = [longestPauseMs, "ms"];
  }

  async backUp(path: string): Promise<void> {
    await ask((await this.#cluster.roles()).follower, "backup", path);
  }

  async #interruptTransfer(receiver: Member): Promise<void> {
    let hasOpened = false;
    const noteOpened = (): void => {
      hasOpened = true;
    };
    ask(receiver, "opened").then(noteOpened, noteOpened);
    for (let share = 0; share < INTERRUPTED_AT; await delay(10)) {
      assert(
        !hasOpened,
        "the empty node finished starting before its snapshot transfer could be interrupted",
      );
      const { incomingSnapshot: incoming } = await ask(receiver, "status");
      share = incoming === undefined ? 0 : incoming.receivedBytes / incoming.sizeBytes;
    }
    await this.#kill(receiver);
    await this.#launch(receiver);
  }

  async #kill(member: Member): Promise<void> {
    await this.#takePeakMiB(member);
    await this.#cluster.signal(member, "SIGKILL");
  }

  /**
   * Reads and resets a node's peak memory. The reading is also added to the current step, since the
   * node won't report it again.
   */
  async #takePeakMiB(member: Member): Promise<number> {
    const peakMiB = await ask(member, "takePeakMiB");
    this.#takenPeakMiB = Math.max(this.#takenPeakMiB, peakMiB);
    return peakMiB;
  }

  async #launch(member: Member): Promise<void> {
    this.#cluster.launch(member);
    await this.#cluster.retry(() => ask(member, "status"));
  }

  #askAll<T>(action: (member: Member) => Promise<T>): Promise<T[]> {
    return Promise.all(this.#cluster.members.map(action));
  }
}

export function createFile(path: string, rows: number): void {
  using database = new DatabaseSync(path);
  database.exec("pragma journal_mode = off; pragma synchronous = off");
  for (const sql of [orders.createTable, fillOrders(rows, ITEM_BYTES), orders.createIndex]) {
    database.exec(sql);
  }
}

async function checkEqualFiles(cluster: Deployment, backup: string): Promise<void> {
  const expected = await checksumOf(backup);
  for (const member of cluster.members) {
    await ask(member, "checkpoint");
    const actual = await checksumOf(databaseFileOf(cluster, member));
    assert.equal(
      actual,
      expected,
      `the database file on node "${member.id}" doesn't match the backup`,
    );
  }
}

export function checkBackup(path: string, rows: number): void {
  using database = new DatabaseSync(path, { readOnly: true });
  assert.equal(database.prepare("pragma quick_check").get()?.["quick_check"], "ok");
  assert.equal(database.prepare("select count(*) as rows from orders").get()?.["rows"], rows);
}

/** Finds a node's database file, whose name changes with every snapshot transfer. */
export function databaseFileOf({ folder }: Deployment, { id }: Member): string {
  const [path, ...others] = globSync(join(folder.path, id, "sqlite/database-*.sqlite"));
  assert(
    path !== undefined && others.length === 0,
    `expected node "${id}" to have exactly one database file`,
  );
  return path;
}

export async function checksumOf(path: string): Promise<number> {
  let checksum = 0;
  const chunks = createReadStream(path, { start: FIRST_EQUAL_BYTE, highWaterMark: MiB });
  for await (const chunk of chunks) checksum = crc32(chunk, checksum);
  return checksum;
}

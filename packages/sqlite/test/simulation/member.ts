// One member of the cluster through all its lives. It starts again by itself after each crash.

import type { DatabaseSync } from "node:sqlite";
import { startNode } from "@quorate/node";
import { VirtualThread } from "@quorate/node/fixtures";
import type { NodeEvent } from "@quorate/raft";
import type { SqlConsistency } from "../../src/calls/statement-router.ts";
import type { PageLimits } from "../../src/replication/replicated-pages.ts";
import type { DatabaseEngine } from "../../src/start/database-engine.ts";
import { startDatabase } from "../../src/start/start-database.ts";
import { type Bank, type Node, schema, state } from "./bank.ts";
import { Callers, type Operation } from "./callers.ts";
import { BROKEN, Disk } from "./disk.ts";
import type { History } from "./history.ts";
import { Process } from "./process.ts";
import { disturbProposals } from "./proposals.ts";
import { countLocalReads } from "./situations.ts";
import type { World } from "./world.ts";

export const memberIds = ["a", "b", "c"];

/** The settings that differ between seeds. */
export type Profile = {
  readonly limits: PageLimits;
  readonly retainEntries: number;
  readonly weights: Readonly<Record<Operation, number>>;
  /** The longest pause of a caller between two operations. */
  readonly idleMs: number;
  /** True if Raft runs behind a port, as it does in production. */
  readonly hasWorker: boolean;
};

type Parts = { readonly world: World; readonly history: History; readonly profile: Profile };
type Life = {
  readonly process: Process;
  readonly consistency: SqlConsistency;
  node?: Node;
  db?: Bank;
  callers?: Callers;
};

const CALLERS = 3;

export class Member {
  readonly id: string;
  disk: Disk;
  life: Life;
  /** True from the loss of a disk until the member has caught up. */
  isRecovering = true;
  /** The probability of each fault of a proposal. */
  proposalFaults = 0;
  /** The callers that have not stopped yet. */
  activeCallers = 0;
  isCalling = true;
  readonly #parts: Parts;
  #ended: Promise<void> = Promise.resolve();
  #isStopped = false;

  constructor(id: string, parts: Parts) {
    this.id = id;
    this.#parts = parts;
    this.disk = new Disk(parts.world);
    this.life = this.#begin();
  }

  /** Kills the process, and starts another one after `downMs`. */
  crash(downMs: number, { losesDisk = false } = {}): void {
    const { world } = this.#parts;
    if (!this.life.process.isAlive) return;
    world.note(`${this.id} crashes for ${downMs} ms${losesDisk ? ", and loses its disk" : ""}`);
    this.isRecovering ||= losesDisk;
    this.#kill();
    void this.#restart(downMs, losesDisk);
  }

  /** Ends the member for good. */
  stop(): Promise<void> {
    this.#isStopped = true;
    this.#kill();
    return this.#ended;
  }

  async #restart(downMs: number, losesDisk: boolean): Promise<void> {
    const { world } = this.#parts;
    await Promise.all([this.#ended, world.sleep(downMs)]);
    if (losesDisk) this.disk = new Disk(world);
    // The store may need space to finish its last checkpoint.
    this.disk.isFull = false;
    if (!this.#isStopped) this.life = this.#begin();
  }

  #kill(): void {
    const { process, node } = this.life;
    process.isAlive = false;
    void node?.close({ timeoutMs: 0 });
    process.resume();
  }

  #begin(): Life {
    const { world } = this.#parts;
    const consistency = world.chance.happens(0.65) ? "lease" : "linearizable";
    const life: Life = { process: new Process(world), consistency };
    this.#ended = this.#live(life).catch((error: unknown) => {
      if (life.process.isAlive) this.#onFailed(String(error));
    });
    return life;
  }

  /** Resolves when the process has closed its files. */
  async #live(life: Life): Promise<void> {
    const { world, history, profile } = this.#parts;
    const { process, consistency } = life;
    const { position } = history;
    const { database: db, opened } = await startDatabase({
      directory: this.disk.directory,
      clock: process,
      random: world.chance.next,
      limits: profile.limits,
      consistency,
      timeoutMs: 8000,
      setup: (connection) => setUp(connection, world),
      startNode: (engine) => this.#startNode(engine, process),
    });
    life.node = db.node;
    countLocalReads(db.node, world);
    disturbProposals(db.node, { world, process, probability: () => this.proposalFaults });
    if (!process.isAlive) void db.close({ timeoutMs: 0 });
    await opened;
    try {
      await db.migrate([schema]);
      world.note(`${this.id} has caught up`);
      this.isRecovering &&= !process.isAlive;
      const callers = new Callers({ world, history, process, db }, position);
      Object.assign(life, { db, callers });
      for (let count = 0; count < CALLERS; count += 1) void this.#call(callers, process);
      const { signal } = db.node;
      if (!signal.aborted) await new Promise((end) => signal.addEventListener("abort", end));
    } finally {
      await db.close({ timeoutMs: 0 });
    }
  }

  #startNode(engine: DatabaseEngine, process: Process): Promise<Node> {
    const { world, profile } = this.#parts;
    const thread = profile.hasWorker ? new VirtualThread(process) : undefined;
    return startNode({
      cluster: "bank",
      id: this.id,
      members: Object.fromEntries(memberIds.map((id) => [id, id])),
      state,
      storage: this.disk.log(process),
      snapshots: { store: this.disk.store(process), retainEntries: profile.retainEntries },
      transport: process.transport(this.id),
      limits: { maxCommandBytes: 16 * 1024 },
      onEvent: (event) => {
        if (process.isAlive) this.#onEvent(event);
      },
      clock: process,
      wallClock: () => process.wallTime(),
      random: world.chance.next,
      host: {
        database: engine,
        timeLimit: (run) => run(),
        ...(thread && { startRaft: (setup) => thread.start(setup) }),
      },
    });
  }

  async #call(callers: Callers, process: Process): Promise<void> {
    const { world, profile } = this.#parts;
    this.activeCallers += 1;
    while (process.isAlive && this.isCalling) {
      await callers.run(world.chance.weighted(profile.weights));
      // A read at once after a write is the most likely one to miss that write.
      if (process.isAlive) await callers.run("staleRead");
      await process.sleep(world.chance.between(1, profile.idleMs));
    }
    this.activeCallers -= 1;
  }

  #onEvent(event: NodeEvent): void {
    const { world } = this.#parts;
    if (event.type === "leaderChanged") world.note(`${this.id} follows ${event.leaderId}`);
    if (event.type === "failed") this.#onFailed(`${event.code} ${JSON.stringify(event)}`);
    if (event.type === "condition" && event.code === "QUORATE_STATE_DIVERGED") {
      world.report(`diverged: ${this.id}: ${event.detail}`);
    }
  }

  #onFailed(description: string): void {
    const { world } = this.#parts;
    if (!description.includes(BROKEN)) world.report(`failed: ${this.id}: ${description}`);
    // `#begin` may not have returned yet.
    world.clock.defer(() => this.crash(200));
  }
}

/** With so small a cache, an open transaction writes frames to the WAL before its commit. */
function setUp(connection: DatabaseSync, world: World): void {
  connection.function("nonce", () => BigInt(world.unique()));
  connection.exec("pragma cache_size = 16");
}

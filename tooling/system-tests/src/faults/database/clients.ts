// The load: each process has two clients that write and some that read, until it ends.

import { setTimeout as delay } from "node:timers/promises";
import type { Failure } from "../../members/parent.ts";
import { ACCOUNTS, type Transfer } from "./bank.ts";
import { Checker, type Read } from "./checker.ts";
import type { DatabaseProcess } from "./member.ts";

/** The pause of a client between its calls. It bounds the CPU time of a test that has to wait. */
const PAUSE_MS = 60;
/** On a slow machine, the clients pause for longer, so that reads leave time for writes. */
const MAX_PAUSE_MS = 600;
/** The pause of an eager reader. It is much shorter than a lease. */
const EAGER_PAUSE_MS = 3;
const LARGE_EVERY = 25;
const impatientKinds = ["batch", "interactive", "keyed", "sliced", "undone"] as const;
/** These limits end calls in every phase, on fast and on slow machines. */
const limitsMs = [1, 2, 4, 8, 30, 300, 10_000];

/** One process, as its clients know it. */
type Served = {
  readonly member: DatabaseProcess;
  /** The position of its latest acknowledged transfer. Its stale reads must include that. */
  ownPosition: number;
};

export class Clients {
  readonly checker: Checker = new Checker();
  /** The errors that the clients have received. */
  readonly failures: Failure[] = [];
  /** The number of acknowledged transfers of each member. */
  readonly acknowledgedBy: Map<string, number> = new Map();
  /** Each process has one reader for each of these levels. */
  readonly levels: Read["consistency"][] = ["lease", "stale"];
  /** Adds one client for each of `impatientKinds` to each process. */
  areImpatient = false;
  /** Adds a reader that keeps a lease to each process, and a read everywhere after each write. */
  areEager = false;
  /** The latest process of each member. */
  readonly #served = new Map<string, Served>();
  readonly #acknowledgedKinds = new Set<Transfer["kind"]>();
  #retries = 0;
  readonly #loops: Promise<void>[] = [];
  #isStopped = false;
  #lastId = 0;

  /** False while a check could pass only because the impatient clients have met nothing. */
  get haveAllResults(): boolean {
    const results = this.failures.flatMap(({ code, outcome }) => [code, `${code} ${outcome}`]);
    const seen = new Set([...results, ...this.#acknowledgedKinds]);
    const required = [...impatientKinds, "QUORATE_ABORTED none", "QUORATE_ABORTED unknown"];
    return this.#retries > 0 && required.every((result) => seen.has(result));
  }

  serve(member: DatabaseProcess): void {
    const served = { member, ownPosition: 0 };
    const calls = [
      () => this.#transfer(served, "batch"),
      () => this.#transfer(served, "interactive"),
      ...this.levels.map((level) => () => this.#read(served, level)),
    ];
    for (const kind of this.areImpatient ? impatientKinds : []) {
      calls.push(() => this.#transfer(served, kind, limitOf(this.#lastId)));
    }
    this.#served.set(member.id, served);
    for (const call of calls) this.#loops.push(this.#repeat(member, call));
    if (this.areEager) this.#loops.push(this.#readEagerly(served));
  }

  /** Resolves when the calls in flight have ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#loops);
  }

  async #repeat(member: DatabaseProcess, call: () => Promise<void>): Promise<void> {
    while (member.isRunning && !this.#isStopped) {
      const startMs = performance.now();
      await call();
      const tookMs = performance.now() - startMs;
      await delay(Math.min(MAX_PAUSE_MS, PAUSE_MS + 2 * tookMs));
    }
  }

  async #readEagerly(served: Served): Promise<void> {
    while (served.member.isRunning && !this.#isStopped) {
      await this.#read(served, "lease");
      await delay(EAGER_PAUSE_MS);
    }
  }

  /**
   * A read at once after a write is the most likely one to miss it. A paused process finds these
   * reads waiting when it continues.
   */
  #readEverywhere(): void {
    if (this.#isStopped) return;
    const levels = this.levels.filter((level) => level !== "stale");
    for (const served of this.#served.values()) {
      for (const level of levels) this.#loops.push(this.#read(served, level));
    }
  }

  async #transfer(
    first: Served,
    usualKind: Transfer["kind"],
    limit?: Transfer["limit"],
  ): Promise<void> {
    this.#lastId += 1;
    const id = this.#lastId;
    const kind = id % LARGE_EVERY === 0 ? "large" : usualKind;
    const source = id % ACCOUNTS;
    const target = (source + 1 + (id % (ACCOUNTS - 1))) % ACCOUNTS;
    const transfer: Transfer = { id, kind, source, target, amount: 1 + (id % 97) };
    this.checker.onSent(transfer);
    const failure = await this.#send(first, { ...transfer, limit });
    if (failure?.outcome === "none") this.checker.onRejected(id);
    if (failure?.outcome !== "unknown" || kind !== "keyed") return;
    // The retry must arrive while the cluster remembers the key, so it avoids a paused process.
    const others = [...this.#served.values()].filter((served) => served !== first);
    const other = others.find(({ member }) => member.isRunning && !member.isPaused);
    if (other !== undefined && (await this.#send(other, transfer)) === undefined) {
      this.#retries += 1;
    }
  }

  async #send(served: Served, transfer: Transfer): Promise<Failure | undefined> {
    const { member } = served;
    const { id, kind } = transfer;
    const reply = await member.ask("transfer", transfer);
    if ("failure" in reply) {
      this.failures.push(reply.failure);
      return reply.failure;
    }
    this.#acknowledgedKinds.add(kind);
    const position = Number(reply.value);
    this.checker.onAcknowledged(id, position);
    served.ownPosition = Math.max(served.ownPosition, position);
    this.acknowledgedBy.set(member.id, (this.acknowledgedBy.get(member.id) ?? 0) + 1);
    if (this.areEager) this.#readEverywhere();
    return undefined;
  }

  async #read({ member, ownPosition }: Served, consistency: Read["consistency"]): Promise<void> {
    const minLength = consistency === "stale" ? ownPosition : this.checker.knownLength;
    const reply = await member.ask("read", consistency);
    if ("failure" in reply) {
      this.failures.push(reply.failure);
      return;
    }
    if (reply.value === undefined) throw new Error(`a read on ${member.id} has returned no row`);
    this.checker.onRead({ member: member.id, consistency, minLength, view: reply.value });
  }
}

function limitOf(counter: number): Transfer["limit"] {
  const ms = limitsMs[counter % limitsMs.length] ?? 1;
  return { by: counter % 2 === 0 ? "timeout" : "abort", ms };
}

// Generates the workload. Each process gets two writers and several readers, which run until it
// exits.

import { setTimeout as delay } from "node:timers/promises";
import type { Failure } from "../../members/parent.ts";
import { ACCOUNTS, type Transfer } from "./bank.ts";
import { Checker, type Read } from "./checker.ts";
import type { DatabaseProcess } from "./member.ts";

/**
 * The minimum pause between a client's calls, so that it doesn't burn CPU while a test is waiting.
 */
const PAUSE_MS = 60;
/** On a slow host, clients back off by up to this much so that reads don't starve writes. */
const MAX_PAUSE_MS = 600;
/**
 * The pause between an eager reader's calls. It's much shorter than a lease, to keep one active.
 */
const EAGER_PAUSE_MS = 3;
const LARGE_EVERY = 25;
const impatientKinds = ["batch", "interactive", "keyed", "sliced", "undone"] as const;
/**
 * A wide range of time limits, so that calls get interrupted in every phase on both fast and slow
 * hosts.
 */
const limitsMs = [1, 2, 4, 8, 30, 300, 10_000];

/** The clients' view of one member process. */
type Served = {
  readonly member: DatabaseProcess;
  /**
   * The position of the last transfer this process acknowledged. Even its stale reads must see it.
   */
  ownPosition: number;
};

export class Clients {
  readonly checker: Checker = new Checker();
  /** Every error that the clients have received. */
  readonly failures: Failure[] = [];
  /** The number of transfers that each member has acknowledged. */
  readonly acknowledgedBy: Map<string, number> = new Map();
  /** Each process gets one reader for each of these consistency levels. */
  readonly levels: Read["consistency"][] = ["lease", "stale"];
  /** If true, each process gets an extra client for each of the `impatientKinds`. */
  areImpatient = false;
  /**
   * If true, each process gets an extra reader that keeps its lease active, and every write is
   * followed by a read on every member.
   */
  areEager = false;
  /** The most recent process for each member. */
  readonly #served = new Map<string, Served>();
  readonly #acknowledgedKinds = new Set<Transfer["kind"]>();
  #retries = 0;
  readonly #loops: Promise<void>[] = [];
  #isStopped = false;
  #lastId = 0;

  /**
   * True once the impatient clients have seen every kind of outcome. Until then, a check could pass
   * simply because the interesting cases never came up.
   */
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

  /** Stops the clients and waits for in-flight calls to finish. */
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
   * Reads from every member straight after a write, which is when a stale read is most likely. A
   * paused process will find these reads queued when it resumes.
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
    // Don't retry on a paused process, because the idempotency key could expire before it resumes.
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
    if (reply.value === undefined) throw new Error(`a read on "${member.id}" didn't return a row`);
    this.checker.onRead({ member: member.id, consistency, minLength, view: reply.value });
  }
}

function limitOf(counter: number): Transfer["limit"] {
  const ms = limitsMs[counter % limitsMs.length] ?? 1;
  return { by: counter % 2 === 0 ? "timeout" : "abort", ms };
}

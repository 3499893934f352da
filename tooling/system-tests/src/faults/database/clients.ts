// The load: each process has two clients that write and two that read, until it ends.

import { setTimeout as delay } from "node:timers/promises";
import { ACCOUNTS, type Transfer } from "./bank.ts";
import { Checker, type Read } from "./checker.ts";
import type { Failure } from "./member.ts";
import type { MemberProcess } from "./member-process.ts";

/** The pause of a client between its calls. It bounds the CPU time of a test that has to wait. */
const PAUSE_MS = 60;
/** On a slow machine, the clients pause for longer, so that reads leave time for writes. */
const MAX_PAUSE_MS = 600;
const LARGE_EVERY = 25;

/** One process, as its clients know it. */
type Served = {
  readonly member: MemberProcess;
  /** The position of its latest acknowledged transfer. Its stale reads must include that. */
  ownPosition: number;
};

export class Clients {
  readonly checker: Checker = new Checker();
  /** The errors that the clients have received. */
  readonly failures: Failure[] = [];
  /** The number of acknowledged transfers of each member. */
  readonly acknowledgedBy: Map<string, number> = new Map();
  readonly #loops: Promise<void>[] = [];
  #isStopped = false;
  #lastId = 0;

  serve(member: MemberProcess): void {
    const served = { member, ownPosition: 0 };
    const calls = [
      () => this.#transfer(served, "batch"),
      () => this.#transfer(served, "interactive"),
      () => this.#read(served, "linearizable"),
      () => this.#read(served, "stale"),
    ];
    for (const call of calls) this.#loops.push(this.#repeat(member, call));
  }

  /** Resolves when the calls in flight have ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#loops);
  }

  async #repeat(member: MemberProcess, call: () => Promise<void>): Promise<void> {
    while (member.isRunning && !this.#isStopped) {
      const startMs = performance.now();
      await call();
      const tookMs = performance.now() - startMs;
      await delay(Math.min(MAX_PAUSE_MS, PAUSE_MS + 2 * tookMs));
    }
  }

  async #transfer(served: Served, usualKind: Transfer["kind"]): Promise<void> {
    const { member } = served;
    this.#lastId += 1;
    const id = this.#lastId;
    const kind = id % LARGE_EVERY === 0 ? "large" : usualKind;
    const source = id % ACCOUNTS;
    const target = (source + 1 + (id % (ACCOUNTS - 1))) % ACCOUNTS;
    const transfer: Transfer = { id, kind, source, target, amount: 1 + (id % 97) };
    this.checker.onSent(transfer);
    const reply = await member.ask("transfer", transfer);
    if ("failure" in reply) {
      this.failures.push(reply.failure);
      if (reply.failure.outcome === "none") this.checker.onRefused(id);
      return;
    }
    const position = Number(reply.value);
    this.checker.onAcknowledged(id, position);
    served.ownPosition = Math.max(served.ownPosition, position);
    this.acknowledgedBy.set(member.id, (this.acknowledgedBy.get(member.id) ?? 0) + 1);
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

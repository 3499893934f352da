// The load: workers that add to shared counters and set registers of their own, each write with a key of its own, and each
// repeated with that key until the cluster has settled it.

import { setTimeout as delay } from "node:timers/promises";
import { connect, type StateClient } from "@quorate/client";
import { QuorateError } from "@quorate/contracts";
import type { ServiceState } from "@quorate/counter";
import type { Ledger, LogPosition, OpenWrite } from "./ledger.ts";

/** Size and pace of the load. */
export type WorkloadOptions = {
  readonly endpoints: readonly string[];
  readonly ledger: Ledger;
  readonly workers: number;
  /** Writes per second of all workers together, at most. */
  readonly writesPerSecond: number;
};

const counterCount = 3;
/** Every so many writes of a worker, one sets a register; the others add to a counter. */
const setEvery = 8;

/** A load that runs until it is stopped. */
export class Workload {
  readonly #options: WorkloadOptions;
  readonly #client: StateClient<ServiceState>;
  readonly #giveUp = new AbortController();
  readonly #workers: readonly Promise<void>[];
  #stopping = false;

  constructor(options: WorkloadOptions) {
    this.#options = options;
    this.#client = connect({ endpoints: options.endpoints, timeoutMs: 30_000 });
    this.#workers = Array.from({ length: options.workers }, (_, each) => this.#work(each));
  }

  /** Starts no more writes and resolves when all that were sent are settled, or after `withinMs`. */
  async stop(withinMs: number): Promise<void> {
    this.#stopping = true;
    const timer = setTimeout(() => this.#giveUp.abort(), withinMs);
    await Promise.all(this.#workers);
    clearTimeout(timer);
    await this.#client.close();
  }

  /** Ends the load at once; pending writes stay unsettled. */
  async abandon(): Promise<void> {
    this.#giveUp.abort();
    await this.stop(0);
  }

  async #work(worker: number): Promise<void> {
    const intervalMs = (1000 * this.#options.workers) / this.#options.writesPerSecond;
    let nextMs = performance.now() + Math.random() * intervalMs;
    for (let sequence = 1; !this.#stopping; sequence += 1) {
      const aheadMs = nextMs - performance.now();
      if (aheadMs > 0) await delay(aheadMs);
      // A worker that was held up does not try to catch up.
      nextMs = Math.max(nextMs, performance.now()) + intervalMs;
      if (sequence % setEvery === 0) await this.#set(worker, sequence);
      else await this.#add(`demo-${(worker + sequence) % counterCount}`);
    }
  }

  async #add(counter: string): Promise<void> {
    const { ledger } = this.#options;
    const write: OpenWrite = { kind: "addition", counter };
    await this.#settle(write, async (idempotencyKey, signal) => {
      const value = await this.#client.call.counters.add({ name: counter, by: 1 }, { idempotencyKey, signal });
      ledger.added(write, { counter, value }, this.#position);
    });
  }

  async #set(worker: number, sequence: number): Promise<void> {
    const { ledger } = this.#options;
    const key = `demo/worker-${worker}/${sequence}`;
    const value = { worker, sequence, nonce: crypto.randomUUID() };
    const write: OpenWrite = { kind: "set", key };
    await this.#settle(write, async (idempotencyKey, signal) => {
      const { revision } = await this.#client.call.registers.set({ key, value }, { idempotencyKey, signal });
      ledger.wasSet(write, { key, value, revision }, this.#position);
    });
  }

  /** The latest position of the log in any answer: that of a write, or of a later one. */
  get #position(): LogPosition {
    return { index: this.#client.lastIndex, term: this.#client.lastTerm };
  }

  /** Sends a write, with the same key as often as it takes, until its outcome is known. */
  async #settle(write: OpenWrite, send: (idempotencyKey: string, signal: AbortSignal) => Promise<void>): Promise<void> {
    const { ledger } = this.#options;
    const { signal } = this.#giveUp;
    const idempotencyKey = crypto.randomUUID();
    ledger.sent(write);
    while (!signal.aborted) {
      try {
        await send(idempotencyKey, signal);
        return;
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof QuorateError)) throw error;
        if (!error.retryable && error.outcome === "none") {
          ledger.refused(write, `${error.code}: ${error.message}`);
          return;
        }
      }
    }
  }
}

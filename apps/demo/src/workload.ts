// The demo's workload. Workers increment shared counters and set their own registers. Each write
// has an idempotency key and is retried with that key until its outcome is known.

import { setTimeout as delay } from "node:timers/promises";
import { type ClientCallOptions, connect, type StateClient } from "@quorate/client";
import { QuorateError } from "@quorate/contracts";
import type { ServiceState } from "@quorate/counter";
import type { Ledger, EntryId, OpenWrite } from "./ledger.ts";

/** The workload's targets, concurrency and rate. */
export type WorkloadOptions = {
  readonly endpoints: readonly string[];
  readonly ledger: Ledger;
  readonly workers: number;
  /** The maximum combined rate across all workers. */
  readonly writesPerSecond: number;
};

const counterCount = 3;
/** Every eighth write from a worker sets a register, and the rest increment a counter. */
const setEvery = 8;

/** Sends writes continuously until `stop` is called. */
export class Workload {
  readonly #ledger: Ledger;
  readonly #client: StateClient<ServiceState>;
  readonly #giveUp = new AbortController();
  readonly #workers: readonly Promise<void>[];
  #stopping = false;

  constructor({ endpoints, ledger, workers, writesPerSecond }: WorkloadOptions) {
    this.#ledger = ledger;
    this.#client = connect({ endpoints, timeoutMs: 30_000 });
    const intervalMs = (1000 * workers) / writesPerSecond;
    this.#workers = Array.from({ length: workers }, (_, worker) =>
      this.#work({ worker, intervalMs }),
    );
  }

  /**
   * Stops sending writes and resolves once the in-flight ones have finished. Writes that take
   * longer than `withinMs` are abandoned, and stay in the ledger with an unknown outcome.
   */
  async stop(withinMs: number): Promise<void> {
    this.#stopping = true;
    const timer = setTimeout(() => this.#giveUp.abort(), withinMs);
    await Promise.all(this.#workers);
    clearTimeout(timer);
    await this.#client.close();
  }

  async #work({ worker, intervalMs }: { worker: number; intervalMs: number }): Promise<void> {
    let nextMs = performance.now() + Math.random() * intervalMs;
    for (let sequence = 1; !this.#stopping; sequence += 1) {
      const aheadMs = nextMs - performance.now();
      if (aheadMs > 0) await delay(aheadMs);
      // If the worker has fallen behind schedule, don't send a burst of writes to catch up.
      nextMs = Math.max(nextMs, performance.now()) + intervalMs;
      if (sequence % setEvery === 0) await this.#set(worker, sequence);
      else await this.#add(`demo-${(worker + sequence) % counterCount}`);
    }
  }

  async #add(counter: string): Promise<void> {
    const write: OpenWrite = { kind: "addition", counter };
    await this.#settle(write, async (options) => {
      const value = await this.#client.call.counters.add({ name: counter, by: 1 }, options);
      this.#ledger.added(write, { counter, value }, this.#position);
    });
  }

  async #set(worker: number, sequence: number): Promise<void> {
    const key = `demo/worker-${worker}/${sequence}`;
    const value = { worker, sequence, nonce: crypto.randomUUID() };
    const write: OpenWrite = { kind: "set", key };
    await this.#settle(write, async (options) => {
      const { revision } = await this.#client.call.registers.set({ key, value }, options);
      this.#ledger.wasSet(write, { key, value, revision }, this.#position);
    });
  }

  /**
   * The latest log position reported in any response, which is at or after every acknowledged
   * write.
   */
  get #position(): EntryId {
    return { index: this.#client.lastIndex, term: this.#client.lastTerm };
  }

  /** Retries a write with the same idempotency key until its outcome is known. */
  async #settle(
    write: OpenWrite,
    send: (options: ClientCallOptions) => Promise<void>,
  ): Promise<void> {
    const { signal } = this.#giveUp;
    const idempotencyKey = crypto.randomUUID();
    this.#ledger.sent(write);
    while (!signal.aborted) {
      try {
        await send({ idempotencyKey, signal });
        return;
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof QuorateError)) throw error;
        const isRejected = !error.retryable && error.outcome === "none";
        if (isRejected) {
          this.#ledger.rejected(write, `${error.code}: ${error.message}`);
          return;
        }
      }
    }
  }
}

// The load: workers that add to shared counters and set registers of their own, each write with a key of its own, and each
// repeated with that key until the cluster has settled it.

import { setTimeout as delay } from "node:timers/promises";
import { type ClientCallOptions, connect, type StateClient } from "@quorate/client";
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

  /** Starts no more writes and resolves when all that were sent are settled. After `withinMs`, the others stay unsettled. */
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
      // A worker that was held up does not try to catch up.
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

  /** The latest position of the log in any answer: that of a write, or of a later one. */
  get #position(): LogPosition {
    return { index: this.#client.lastIndex, term: this.#client.lastTerm };
  }

  /** Sends a write, with the same key as often as it takes, until its outcome is known. */
  async #settle(
    write: OpenWrite,
    send: (options: ClientCallOptions) => Promise<void>,
  ): Promise<void> {
    const { signal } = this.#giveUp;
    const idempotencyKey = crypto.randomUUID();
    this.#ledger.sent(write);
    while (!signal.aborted) {
      try {
        return await send({ idempotencyKey, signal });
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof QuorateError)) throw error;
        const isRefused = !error.retryable && error.outcome === "none";
        if (isRefused) return this.#ledger.refused(write, `${error.code}: ${error.message}`);
      }
    }
  }
}

// The load of the demo. Workers add to shared counters and set their own registers. Each write has
// an idempotency key, and is retried with that key until its outcome is known.

import { setTimeout as delay } from "node:timers/promises";
import { type ClientCallOptions, connect, type StateClient } from "@quorate/client";
import { QuorateError } from "@quorate/contracts";
import type { ServiceState } from "@quorate/counter";
import type { Ledger, EntryId, OpenWrite } from "./ledger.ts";

/** Size and pace of the load. */
export type WorkloadOptions = {
  readonly endpoints: readonly string[];
  readonly ledger: Ledger;
  readonly workers: number;
  /** The maximum rate of all workers together. */
  readonly writesPerSecond: number;
};

const counterCount = 3;
/** Every eighth write of a worker sets a register. The other writes add to a counter. */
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

  /**
   * Starts no more writes, and resolves when the writes in flight have completed. Writes that take
   * longer than `withinMs` are abandoned and stay open in the ledger.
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
      // After a delay, a worker does not send a burst to catch up.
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
   * The latest log position that any response has reported. It is at or after every acknowledged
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

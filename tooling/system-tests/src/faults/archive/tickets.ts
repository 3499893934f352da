// A load on the counter service whose history can be read from its state. Each writer draws a
// ticket from a counter, and stores it in a register of its own. The revisions give the order.

import { setTimeout as delay } from "node:timers/promises";
import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";

type Stored = { readonly ticket: number; readonly revision: number };

const WRITERS = 8;
/** Bounds the CPU time of a test that has to wait. */
const PAUSE_MS = 20;

export class Tickets {
  readonly acknowledged: Stored[] = [];
  /** The tickets whose register may or may not have been written. */
  readonly inDoubt: Set<number> = new Set();
  lastRevision = 0;
  readonly #client;
  readonly #writers: readonly Promise<void>[];
  readonly #stopping = new AbortController();

  constructor(endpoints: readonly string[]) {
    this.#client = connect<ServiceState>({ endpoints });
    this.#writers = Array.from({ length: WRITERS }, async () => {
      while (!this.#stopping.signal.aborted) {
        await this.#write().catch(() => {});
        await delay(PAUSE_MS);
      }
    });
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await Promise.all(this.#writers);
    await this.#client.close();
  }

  async #write(): Promise<void> {
    const { counters, registers } = this.#client.call;
    const { signal } = this.#stopping;
    const ticket = await counters.add({ name: "tickets", by: 1 }, { signal });
    this.inDoubt.add(ticket);
    const { revision } = await registers.set({ key: `t${ticket}`, value: ticket }, { signal });
    this.inDoubt.delete(ticket);
    this.acknowledged.push({ ticket, revision });
    this.lastRevision = Math.max(this.lastRevision, revision);
  }
}

/** Returns the stored tickets, and the ticket and the revision that the cluster gives next. */
export async function readTickets(endpoint: string): Promise<{ all: Stored[]; next: Stored }> {
  await using client = connect<ServiceState>({ endpoints: [endpoint], timeoutMs: 60_000 });
  const all: Stored[] = [];
  let after: string | undefined;
  do {
    const page = await client.read.registers.list({ after, limit: 1000 });
    for (const [, { value, revision }] of page.entries) {
      all.push({ ticket: Number(value), revision });
    }
    after = page.next;
  } while (after !== undefined);
  const ticket = await client.call.counters.add({ name: "tickets", by: 1 });
  const { revision } = await client.call.registers.set({ key: "next", value: ticket });
  return { all, next: { ticket, revision } };
}

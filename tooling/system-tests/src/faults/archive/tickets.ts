// A workload for the counter service whose history can be reconstructed from the final state. Each
// writer takes a ticket number from a counter and stores it in a new register, so the register
// revisions show the order of the writes.

import { setTimeout as delay } from "node:timers/promises";
import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";

type Stored = { readonly ticket: number; readonly revision: number };

const WRITERS = 8;
/** Throttles the writers so that they don't burn CPU while a test is waiting. */
const PAUSE_MS = 20;

export class Tickets {
  readonly acknowledged: Stored[] = [];
  /** Tickets whose register write has an unknown outcome. */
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

/** Returns the stored tickets, plus the next ticket and revision that the cluster hands out. */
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

// Keeps a cluster busy, and checks every response. Each writer increments its own counter, so a
// value that's too low reveals a lost write, and one that's too high reveals a duplicate.

import { setTimeout as pause } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { waitFor } from "./wait-for.ts";

/** Sends a request to one of the programs, and resolves to the counter's value. */
export type Send = (method: "GET" | "POST", counter: string) => Promise<number>;

export function sendTo(port: number): Send {
  return async (method, counter) => {
    const response = await fetch(`http://127.0.0.1:${port}/${counter}`, { method });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} /${counter} failed: ${text}`);
    return Number(text);
  };
}

const counters = ["a", "b", "c", "d"];

export async function readCounters(send: Send): Promise<ReadonlyMap<string, number>> {
  const values = new Map<string, number>();
  for (const counter of counters) values.set(counter, await send("GET", counter));
  return values;
}

export class Load {
  readonly #acknowledged = new Map(counters.map((counter) => [counter, 0]));
  readonly #writers: Promise<unknown>;
  readonly #failures: unknown[] = [];
  #isStopping = false;

  constructor(send: Send) {
    const writers = counters.map((counter) =>
      this.#write(send, counter).catch((error: unknown) => this.#failures.push(error)),
    );
    this.#writers = Promise.all(writers);
    onTestFinished(() => {
      this.#isStopping = true;
    });
  }

  /** Waits until every writer has made `count` more writes. Rejects if any request has failed. */
  async advance(count: number): Promise<void> {
    const before = new Map(this.#acknowledged);
    await waitFor(`${count} more writes from each writer`, () => {
      if (this.#failures.length > 0) return;
      for (const [counter, value] of before) {
        const made = (this.#acknowledged.get(counter) ?? 0) - value;
        if (made < count) throw new Error(`the writer of "${counter}" only made ${made}`);
      }
    });
    if (this.#failures.length > 0) throw this.#failures[0];
  }

  /** Stops writing, and resolves to the number of acknowledged writes to each counter. */
  async stop(): Promise<ReadonlyMap<string, number>> {
    this.#isStopping = true;
    await this.#writers;
    if (this.#failures.length > 0) throw this.#failures[0];
    return this.#acknowledged;
  }

  async #write(send: Send, counter: string): Promise<void> {
    for (let writes = 1; !this.#isStopping; writes += 1) {
      for (const method of ["POST", "GET"] as const) {
        const value = await send(method, counter);
        if (value === writes) continue;
        throw new Error(`${method} /${counter} returned ${value} after ${writes} increments`);
      }
      this.#acknowledged.set(counter, writes);
      // Limit the rate, or the writers would starve a starting node and other test suites of CPU.
      await pause(20);
    }
  }
}

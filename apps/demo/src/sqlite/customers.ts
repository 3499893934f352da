// The load of the shop. Customers order from all running nodes, and record each response. They
// never retry an order, so the proof can demand that no order exists twice.

import { setTimeout as delay } from "node:timers/promises";
import type { Cluster } from "../cluster.ts";
import type { Result, SentOrder } from "./proof.ts";

/** The load is light, so that the nodes can send their heartbeats on time on a small machine. */
const customersAtOnce = 6;
const pauseMs = 20;
/** The cake sells out early, so that the shop also rejects orders. */
const items = ["tea", "coffee", "tea", "coffee", "cake"];
/** Longer than the time after which the database rejects a call. */
const respondWithinMs = 60_000;

/** A load that runs until it is stopped. */
export class Customers {
  readonly orders: SentOrder[] = [];
  /** When acknowledgements arrived, ascending, in monotonic milliseconds. */
  readonly acknowledgedAtMs: number[] = [];
  /** When the latest order that was acknowledged had been sent, in monotonic milliseconds. */
  lastAcknowledgedSentAtMs = 0;
  readonly #cluster: Cluster;
  /** The nodes that get orders. A load balancer would keep such a list. */
  readonly #serving: Set<string>;
  readonly #loops: readonly Promise<void>[];
  #count = 0;
  #isStopping = false;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#serving = new Set(cluster.ids);
    this.#loops = Array.from({ length: customersAtOnce }, () => this.#keepOrdering());
  }

  avoid(id: string): void {
    this.#serving.delete(id);
  }

  returnTo(id: string): void {
    this.#serving.add(id);
  }

  /** Sends no more orders, and resolves when the orders in flight have ended. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    await Promise.all(this.#loops);
  }

  async #keepOrdering(): Promise<void> {
    while (!this.#isStopping) {
      await this.#order();
      await delay(pauseMs);
    }
  }

  async #order(): Promise<void> {
    this.#count += 1;
    const id = [...this.#serving][this.#count % this.#serving.size] ?? "";
    const order = {
      customer: `customer ${this.#count}`,
      item: items[this.#count % items.length] ?? "",
      quantity: 1 + (this.#count % 4),
    };
    const sentAtMs = performance.now();
    const result = await send(this.#cluster.member(id).url, order).catch(
      (): Result => ({ kind: "unknown" }),
    );
    this.orders.push({ ...order, result });
    if (result.kind !== "acknowledged") return;
    this.acknowledgedAtMs.push(performance.now());
    this.lastAcknowledgedSentAtMs = Math.max(this.lastAcknowledgedSentAtMs, sentAtMs);
  }
}

async function send(url: string, order: object): Promise<Result> {
  const response = await fetch(`${url}/orders`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(order),
    signal: AbortSignal.timeout(respondWithinMs),
  });
  const text = await response.text();
  if (response.status === 201) return { kind: "acknowledged", id: JSON.parse(text).id };
  if (response.status === 409) return { kind: "rejected" };
  if (response.status !== 503) return { kind: "failed", reason: `${response.status} ${text}` };
  return { kind: JSON.parse(text).outcome === "none" ? "rejected" : "unknown" };
}

// The shop's workload. Customers place orders on every running node and record each response. They
// never retry, so the final check can insist that no order is stored twice.

import { setTimeout as delay } from "node:timers/promises";
import type { Cluster } from "../cluster.ts";
import type { Result, SentOrder } from "./proof.ts";

/** Keep the load light so that the nodes can still send heartbeats on time on a small host. */
const customersAtOnce = 6;
const pauseMs = 20;
/** Cake sells out early, so the workload also exercises rejected orders. */
const items = ["tea", "coffee", "tea", "coffee", "cake"];
/**
 * Longer than the database's own timeout, so that the database rejects a slow call before we give
 * up.
 */
const respondWithinMs = 60_000;

/** Places orders continuously until `stop` is called. */
export class Customers {
  readonly orders: SentOrder[] = [];
  /**
   * The arrival time of each acknowledgement, oldest first, in milliseconds on the monotonic clock.
   */
  readonly acknowledgedAtMs: number[] = [];
  /** The latest send time of any acknowledged order, in milliseconds on the monotonic clock. */
  lastAcknowledgedSentAtMs = 0;
  readonly #cluster: Cluster;
  /** The nodes that currently receive orders, like a load balancer's list of healthy backends. */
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

  /** Stops placing orders and resolves once the in-flight ones have finished. */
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

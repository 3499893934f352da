// Records which node served each call and how long it took, for the checks that run during a stall.

import { codeOf, reasonOf } from "@quorate/contracts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";

/** How often each node is asked whether it's ready, and how long it has to answer. */
const READY_EVERY_MS = 500;
const READY_TIMEOUT_MS = 800;

/** A `direct` call is a read or write that only a leader accepts. */
type Kind = "direct" | "forwarded" | "ready";

export type LoggedCall = {
  readonly node: Machine;
  readonly kind: Kind;
  readonly isWrite: boolean;
  /** When the call was made, in milliseconds since the log began. */
  readonly atMs: number;
  /** How long the call took to succeed, or `Infinity` if it hasn't. */
  latencyMs: number;
};

export class CallLog {
  readonly #cluster: Cluster;
  readonly #beganMs: number;
  readonly #calls = new Set<LoggedCall>();
  #isClosed = false;

  /** Starts checking every node's readiness, until `close` is called. */
  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#beganMs = cluster.world.nowMs;
    this.#checkReadiness();
  }

  get calls(): readonly LoggedCall[] {
    return [...this.#calls];
  }

  add(details: Pick<LoggedCall, "node" | "kind" | "isWrite">, result: Promise<unknown>): void {
    const { world } = this.#cluster;
    if (this.#isClosed) return;
    const madeMs = world.nowMs;
    const call = { ...details, atMs: madeMs - this.#beganMs, latencyMs: Infinity };
    // A follower is right to reject a direct call.
    if (details.kind === "direct" && !details.node.isLeader) return;
    this.#calls.add(call);
    const onSuccess = (): void => {
      call.latencyMs = world.nowMs - madeMs;
    };
    const onError = (error: unknown): void => {
      // Some seeds set limits so low that even a healthy node has to turn calls away, or keep so
      // few entries that a snapshot can overtake a forwarded write.
      const isDueToLimits = codeOf(error) === "QUORATE_BUSY" || reasonOf(error) === "resultLost";
      if (isDueToLimits) this.#calls.delete(call);
    };
    result.then(onSuccess, onError);
  }

  /** Stops logging new calls. Those in flight can still succeed. */
  close(): void {
    this.#isClosed = true;
  }

  #checkReadiness(): void {
    const { world, machines } = this.#cluster;
    if (this.#isClosed) return;
    for (const machine of machines) {
      const node = machine.running?.node;
      if (node === undefined) continue;
      // The service's readiness probe also fails if the disk is low.
      const result = node.currentStatus().isDiskLow
        ? Promise.reject(new Error("the disk is nearly full"))
        : node.ready({ timeoutMs: READY_TIMEOUT_MS });
      this.add({ node: machine, kind: "ready", isWrite: false }, result);
    }
    world.promisesSettled();
    world.after(READY_EVERY_MS, () => this.#checkReadiness());
  }
}

// Watches of clients on the state of one node. For each, only the latest answer waits for a client that reads slowly.

import { type Clock, QuorateError } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/node";
import { type Call, decodeCall, encodeResult } from "@quorate/state";
import { answered, type NodeAnswers, type ServedNode } from "./node-answers.ts";

/** A watch as a client asks for it. */
export type WatchRequest = { readonly call: Uint8Array; readonly minIndex: number };

/** The client's end of a watch. */
export type Watcher = {
  /** Returns false while the client has not read earlier answers. `Watch.resume` is called when it has. */
  isReady(): boolean;
  onAnswer(answer: Uint8Array): void;
  /** The watch has ended with a failure. */
  onEnd(failure: Uint8Array): void;
};

/** A node that may have missed commits for longer ends its watches, so that clients continue at another one. */
const MAX_AGE_MS = 5000;
/** Interval at which a node with watches calls `isTooOld`. */
export const AGE_CHECK_MS = 1000;

/** Returns true if a node must end its watches. A leader's slow heartbeats are no reason. */
export function isTooOld({ stateAgeMs = Number.POSITIVE_INFINITY, contactTimeoutMs }: NodeStatus): boolean {
  return stateAgeMs > Math.max(MAX_AGE_MS, contactTimeoutMs);
}

/** All watches of one node. */
export class Watches {
  readonly #node: ServedNode;
  readonly #answers: NodeAnswers;
  readonly #clock: Clock;
  readonly #all = new Set<Watch>();
  #cancelCheck: (() => void) | undefined;

  constructor(parts: { readonly node: ServedNode; readonly answers: NodeAnswers; readonly clock: Clock }) {
    this.#node = parts.node;
    this.#answers = parts.answers;
    this.#clock = parts.clock;
  }

  /** Begins to answer a query again and again. */
  begin(request: WatchRequest, watcher: Watcher): Watch {
    const watch: Watch = new Watch(this.#node, this.#clock, {
      isReady: () => watcher.isReady(),
      onAnswer: (answer) => watcher.onAnswer(answer),
      onEnd: (error) => {
        this.#all.delete(watch);
        if (error !== undefined) watcher.onEnd(this.#answers.failure(error));
      },
    });
    this.#all.add(watch);
    void watch.begin(request);
    if (this.#cancelCheck === undefined) this.#checkLater();
    return watch;
  }

  /** Ends all watches: their clients continue elsewhere. */
  close(): void {
    this.#cancelCheck?.();
    this.#endAll("the server is closing");
  }

  #checkLater(): void {
    this.#cancelCheck = this.#clock.schedule(this.#clock.now() + AGE_CHECK_MS, () => {
      this.#cancelCheck = undefined;
      if (isTooOld(this.#node.raft.currentStatus()))
        this.#endAll(`the server had no contact to a leader for over ${MAX_AGE_MS} ms`);
      if (this.#all.size > 0) this.#checkLater();
    });
  }

  #endAll(reason: string): void {
    for (const watch of this.#all) {
      watch.fail(
        new QuorateError({
          code: "QUORATE_STALE_TOO_OLD",
          message: `the watch has ended: ${reason}`,
          hint: "watch at another server",
          retryable: true,
        }),
      );
    }
  }
}

type Listener = Pick<Watcher, "isReady" | "onAnswer"> & {
  /** Called once. `error`: unless the client has ended the watch. */
  readonly onEnd: (error: unknown) => void;
};

/** One watch. */
export class Watch {
  readonly #node: ServedNode;
  readonly #clock: Clock;
  readonly #listener: Listener;
  #latest: { readonly index: number; readonly answer: unknown } | undefined;
  #stop: () => void = () => {};
  /** True when the watch has ended. */
  isOver = false;

  constructor(node: ServedNode, clock: Clock, listener: Listener) {
    this.#node = node;
    this.#clock = clock;
    this.#listener = listener;
  }

  /** Waits until the state is as new as the client requires, then follows it. */
  async begin({ call: bytes, minIndex }: WatchRequest): Promise<void> {
    try {
      const call: Call = decodeCall(bytes);
      await this.#node.raft.query(call, { consistency: "stale", minIndex, maxAgeMs: MAX_AGE_MS });
      if (this.isOver) return;
      this.#stop = this.#node.machine.watch(call, {
        clock: this.#clock,
        // Entries without a command count for `minIndex`, but not for the state.
        onAnswer: (answer, index) => {
          this.#latest = { index: Math.max(index, minIndex), answer };
          this.resume();
        },
        onError: (error) => this.fail(error),
      });
    } catch (error) {
      this.fail(error);
    }
  }

  /** The client has read the earlier answers. */
  resume(): void {
    if (this.#latest === undefined || this.isOver || !this.#listener.isReady()) return;
    const { index, answer } = this.#latest;
    this.#latest = undefined;
    this.#listener.onAnswer(encodeResult(answered({ index, term: this.#node.raft.currentStatus().term }, answer)));
  }

  /** The client does not watch any longer. */
  end(): void {
    this.fail(undefined);
  }

  /** Ends the watch with an error. */
  fail(error: unknown): void {
    if (this.isOver) return;
    this.isOver = true;
    this.#stop();
    this.#listener.onEnd(error);
  }
}

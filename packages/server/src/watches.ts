// Watches of clients on the state of one node. For each, only the latest answer waits for a client that reads slowly.

import { type Clock, QuorateError } from "@quorate/contracts";
import type { QueryOptions } from "@quorate/node";
import type { ReplicatedState } from "@quorate/node";
import { type Call, decodeCall, emptyQuery } from "@quorate/state";
import type { ServiceNode } from "./service-node.ts";

export type WatchParts = {
  readonly node: Pick<ServiceNode["raft"], "query" | "currentStatus" | "clusterId">;
  readonly machine: Pick<ReplicatedState, "query" | "watch">;
  readonly clock: Clock;
};

/** The client's end of a watch. */
export type Follower = {
  /** Returns false while the client has not read earlier answers. */
  readonly isReady: () => boolean;
  readonly onAnswer: (answer: unknown, index: number) => void;
  /** The node has ended the watch. */
  readonly onError: (error: unknown) => void;
};

export type Watch = {
  /** The client has read the earlier answers. */
  resume(): void;
  /** The client does not watch any longer. */
  end(): void;
};

/** A node that may have missed commits for longer ends its watches, so that clients continue at another one. */
export const MAX_AGE_MS = 5000;
const AGE_CHECK_MS = 1000;
const CLOSING = "the server is closing";

/** All watches of one kind. */
export class OpenWatches {
  readonly #parts: WatchParts;
  /** The functions that end the watches with an error. */
  readonly #open = new Set<(error: unknown) => void>();
  #cancelCheck: (() => void) | undefined;
  #isClosed = false;

  constructor(parts: WatchParts) {
    this.#parts = parts;
  }

  get count(): number {
    return this.#open.size;
  }

  /** Waits until the state meets the conditions, then follows the answer of a query. The follower is called only after this has returned. */
  follow(query: Call | Uint8Array, conditions: QueryOptions, follower: Follower): Watch {
    const { node, machine, clock } = this.#parts;
    let latest: { readonly answer: unknown; readonly index: number } | undefined;
    let stop: (() => void) | undefined;
    let isOver = false;
    const watch = {
      resume: (): void => {
        if (latest === undefined || isOver || !follower.isReady()) return;
        const { answer, index } = latest;
        latest = undefined;
        follower.onAnswer(answer, index);
      },
      end: (): void => {
        isOver = true;
        if (this.#open.delete(onError)) stop?.();
      },
    };
    const onError = (error: unknown): void => {
      if (isOver) return;
      watch.end();
      follower.onError(error);
    };
    const onAnswer = (answer: unknown, index: number): void => {
      latest = { answer, index };
      watch.resume();
    };
    const begin = async (): Promise<void> => {
      const call = query instanceof Uint8Array ? decodeCall(query) : query;
      if (this.#isClosed) throw ended(CLOSING);
      this.#checkLater();
      // Only waits: the watch runs the query itself.
      await node.query(emptyQuery, { consistency: "stale", ...conditions });
      if (!isOver) stop = machine.watch(call, { onAnswer, onError });
    };
    this.#open.add(onError);
    begin().catch(onError);
    return watch;
  }

  /** Ends all watches, also later ones: their clients continue elsewhere. */
  close(): void {
    this.#isClosed = true;
    this.#cancelCheck?.();
    this.#endAll(CLOSING);
  }

  /** A node that is cut off from the leader would show its clients an old answer without limit. Slow heartbeats are no reason. */
  #checkLater(): void {
    const { node, clock } = this.#parts;
    this.#cancelCheck ??= clock.schedule(clock.now() + AGE_CHECK_MS, () => {
      this.#cancelCheck = undefined;
      const { stateAgeMs = Number.POSITIVE_INFINITY, contactTimeoutMs } = node.currentStatus();
      const isTooOld = stateAgeMs > Math.max(MAX_AGE_MS, contactTimeoutMs);
      if (isTooOld) this.#endAll(`the server had no contact to a leader for over ${MAX_AGE_MS} ms`);
      if (this.count > 0) this.#checkLater();
    });
  }

  #endAll(reason: string): void {
    const error = ended(reason);
    for (const fail of this.#open) fail(error);
  }
}

function ended(reason: string): QuorateError {
  const message = `the watch has ended: ${reason}`;
  return new QuorateError({
    code: "QUORATE_STALE_TOO_OLD",
    message,
    hint: "watch at another server",
  });
}

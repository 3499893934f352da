// Manages client watches on a node's state, independently of the protocol. If a client reads
// slowly, only the latest result of each watch is buffered. The node decides when a watch can start
// and when it has to end.

import { type Clock, QuorateError } from "@quorate/contracts";
import { CurrentWatches, type WatchTimeouts } from "@quorate/node/internal";
import type { Call } from "@quorate/state";
import { decodeCall } from "@quorate/state/protocol";
import type { ServiceNode } from "./service-node.ts";
import { countInput } from "./waiting-inputs.ts";

export type WatchParts = {
  readonly node: Pick<ServiceNode["raft"], "query" | "currentStatus" | "clusterId">;
  readonly machine: Pick<ServiceNode["machine"], "query" | "watch">;
  readonly clock: Clock;
};

/** The client side of a watch. */
export type WatchCallbacks = {
  /** If true, each result is encoded, and its bytes are shared with other clients. */
  readonly isEncoded?: boolean;
  /** Returns false until the client has read the previous results. */
  readonly isReady: () => boolean;
  readonly onResult: (result: unknown, index: number) => void;
  /** Called when the watch is ended by the node rather than the client. */
  readonly onError: (error: unknown) => void;
};

export type Watch = {
  /** Call this when the client has read the previous results and is ready for more. */
  resume(): void;
  /** Call this when the client stops watching. */
  end(): void;
};

/** Tracks the open watches for one protocol. */
export class OpenWatches {
  readonly #watches: CurrentWatches;
  readonly #node: WatchParts["node"];
  readonly #clock: Clock;
  #isClosed = false;

  constructor({ node, machine, clock }: WatchParts) {
    this.#watches = new CurrentWatches({ raft: node, machine, clock });
    this.#node = node;
    this.#clock = clock;
  }

  get count(): number {
    return this.#watches.size;
  }

  /** Starts watching a query. The callbacks are never invoked before this method returns. */
  follow(query: Call | Uint8Array, callbacks: WatchCallbacks, options: WatchTimeouts): Watch {
    let latest: { readonly result: unknown; readonly index: number } | undefined;
    const resume = (): void => {
      if (latest === undefined || !callbacks.isReady()) return;
      const { result, index } = latest;
      latest = undefined;
      callbacks.onResult(result, index);
    };
    const onResult = (result: unknown, index: number): void => {
      latest = { result, index };
      resume();
    };
    let release: (() => void) | undefined;
    const onError = (error: unknown): void => {
      latest = undefined;
      release?.();
      callbacks.onError(error);
    };
    let stop: () => void;
    try {
      if (this.#isClosed) throw serverClosing();
      const call = query instanceof Uint8Array ? decodeCall(query) : query;
      release = countInput(this.#node, call);
      stop = this.#watches.add(
        call,
        { isEncoded: callbacks.isEncoded, onResult, onError },
        options,
      );
    } catch (error) {
      stop = this.#clock.schedule(this.#clock.now(), () => onError(error));
    }
    const end = (): void => {
      latest = undefined;
      release?.();
      stop();
    };
    return { resume, end };
  }

  /** Fails all open watches and rejects new ones, so that clients move to another node. */
  close(): void {
    this.#isClosed = true;
    this.#watches.failAll(serverClosing());
  }
}

function serverClosing(): QuorateError {
  return new QuorateError({
    code: "QUORATE_STALE_TOO_OLD",
    message: "the watch ended because the node is shutting down",
    hint: "restart the watch on another node",
  });
}

// Watches of clients on the state of one node. For each, only the latest answer waits for a client
// that reads slowly. `CurrentWatches` decides when a watch begins, and when it must end.

import { type Clock, QuorateError } from "@quorate/contracts";
import { CurrentWatches, type WatchPatience } from "@quorate/node/internal";
import { type Call, decodeCall } from "@quorate/state/internal";
import { checkCluster } from "./expected-cluster.ts";
import type { ServiceNode } from "./service-node.ts";
import { countInput } from "./waiting-inputs.ts";

export type WatchParts = {
  readonly node: Pick<ServiceNode["raft"], "query" | "currentStatus" | "clusterId">;
  readonly machine: Pick<ServiceNode["machine"], "query" | "watch">;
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

/** `expectedClusterId`: the cluster that the client requires. */
export type FollowOptions = WatchPatience & { readonly expectedClusterId?: string | undefined };

export type Watch = {
  /** The client has read the earlier answers. */
  resume(): void;
  /** The client does not watch any longer. */
  end(): void;
};

/** All watches of one kind. */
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

  /** Follows the answer of a query. The follower is called only after this has returned. */
  follow(query: Call | Uint8Array, follower: Follower, options: FollowOptions): Watch {
    const { clusterId } = this.#node;
    let latest: { readonly answer: unknown; readonly index: number } | undefined;
    const resume = (): void => {
      if (latest === undefined || !follower.isReady()) return;
      const { answer, index } = latest;
      latest = undefined;
      follower.onAnswer(answer, index);
    };
    const onAnswer = (answer: unknown, index: number): void => {
      // A watch that waits for its first answer can outlast the cluster of an ephemeral node.
      if (clusterId !== undefined && clusterId !== this.#node.clusterId) {
        stop();
        onError(clusterLeft(clusterId));
        return;
      }
      latest = { answer, index };
      resume();
    };
    let release: (() => void) | undefined;
    const onError = (error: unknown): void => {
      latest = undefined;
      release?.();
      follower.onError(error);
    };
    let stop: () => void;
    try {
      if (this.#isClosed) throw serverClosing();
      checkCluster(this.#node, options.expectedClusterId);
      const call = query instanceof Uint8Array ? decodeCall(query) : query;
      release = countInput(this.#node, call);
      stop = this.#watches.add(call, { onAnswer, onError }, options);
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

  /** Ends all watches, also later ones: their clients continue elsewhere. */
  close(): void {
    this.#isClosed = true;
    this.#watches.failAll(serverClosing());
  }
}

/** Retryable, because the cluster may still run on other nodes. */
function clusterLeft(clusterId: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_STALE_TOO_OLD",
    message: `the watch has ended: the node has left the cluster ${clusterId}`,
    hint: "watch again, here or at another node",
  });
}

function serverClosing(): QuorateError {
  return new QuorateError({
    code: "QUORATE_STALE_TOO_OLD",
    message: "the watch has ended: the server is closing",
    hint: "watch at another server",
  });
}

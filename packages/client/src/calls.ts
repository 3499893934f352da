// The state that all calls and watches of a client share: the cluster id, the connections, the
// order of the endpoints, and one timer for all deadlines.

import type { Clock, QuorateError, Random } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";
import type { CallResult } from "@quorate/state/protocol";
import { tooManyCalls } from "./call-errors.ts";
import { Endpoints } from "./endpoints.ts";
import { Connection } from "./links/connection.ts";
import { post } from "./links/http.ts";
import { isClientPort, type Receiver, type Sent } from "./links/link.ts";
import { WatchStream } from "./links/watch-stream.ts";
import type { ConnectSettings } from "./options.ts";
import { clusterChanged } from "./protocol/cluster-changed.ts";
import { type EncodedRequest, watchKind } from "./protocol/requests.ts";
import { WatchRetries } from "./watch-retries.ts";

/** The precision of deadlines and pauses. */
const TICK_MS = 25;
/** The most calls that may be pending. */
const MAX_CALLS = 20_000;
/** The most calls that may search for a new leader in one tick. */
const MAX_SEARCHES = 4;

/** The part of a `PendingCall` that the shared timer and `close` use. */
type TrackedCall = {
  number: number;
  readonly wakeAtMs: number;
  wake(nowMs: number): void;
  onNewLeader(): void;
  onClientClosed(): void;
  end(error: unknown): void;
};

export class ClientCalls {
  readonly clock: Clock;
  readonly random: Random;
  readonly endpoints: Endpoints;
  /**
   * The functions that end the open watches. With `AbortSignal.any` instead, Node would keep a
   * dropped client in memory.
   */
  readonly watches: Set<() => void> = new Set();
  readonly watchRetries: WatchRetries;
  /** Carries the watches at HTTP endpoints. */
  readonly watchStream: WatchStream;
  /** The cluster of the first result. Every later request requires it. */
  clusterId: string | undefined;
  /** `QUORATE_CLUSTER_CHANGED`, once the client has reached another cluster and closed itself. */
  failure: QuorateError | undefined;
  /** The highest log index in any result. */
  lastIndex = 0;
  /** The highest term in any result. */
  lastTerm = 0;
  /** The shortest window of idempotency keys that a node has reported over HTTP, in ms. */
  keyWindowMs: number | undefined;
  /** A time that the cluster has reached, in its `elapsedMs`. See `CallStart`. */
  seenElapsedMs = 0;
  /** True if a different node has responded as the leader since the last tick. */
  hasNewLeader = false;
  isClosed = false;
  readonly #settings: ConnectSettings;
  readonly #closing = new AbortController();
  /** The connections by endpoint. Each is opened at its first use. */
  readonly #connections = new Map<string, Connection>();
  readonly #pending = new RecentMap<TrackedCall>();
  #nextNumber = 0;
  #searches = 0;
  /**
   * True if a command has had a result since the last tick. The leader is then only slow, and a
   * search for another leader would add to the load.
   */
  #hasLeaderResponded = false;
  #cancelTick: (() => void) | undefined;

  constructor(settings: ConnectSettings) {
    this.clock = settings.clock;
    this.random = settings.random;
    this.#settings = settings;
    this.endpoints = new Endpoints(settings.endpoints);
    this.clusterId = settings.clusterId;
    this.watchRetries = new WatchRetries(this.clock, this.random);
    this.watchStream = new WatchStream(this.clock, (...exchange) => this.#post(...exchange));
  }

  /** Aborted when the client is closed. Its reason is `failure`, if there is one. */
  get signal(): AbortSignal {
    return this.#closing.signal;
  }

  /** Registers a new call. Ends the call if the client is closed or has too many calls. */
  add(call: TrackedCall): void {
    call.number = this.#nextNumber;
    this.#nextNumber += 1;
    this.#pending.set(call.number, call);
    if (this.isClosed) {
      call.onClientClosed();
    } else if (this.#pending.size > MAX_CALLS) {
      call.end(tooManyCalls(`${MAX_CALLS} calls of this client are pending`));
    } else {
      this.#scheduleTick();
    }
  }

  remove(call: TrackedCall): void {
    this.#pending.delete(call.number);
  }

  /** Sends a request to an endpoint such as `tcp://127.0.0.1:8201`. */
  send(endpoint: string, request: EncodedRequest, receiver: Receiver): Sent {
    const open = this.#connections.get(endpoint);
    if (open !== undefined) return open.send(request, receiver);
    const { clusterId } = this;
    if (!isClientPort(endpoint)) {
      return request.kind === watchKind
        ? this.watchStream.add(endpoint, request.content, receiver)
        : this.#post(endpoint, request, receiver);
    }
    const connection = new Connection(this.#settings, endpoint, () =>
      this.#connections.delete(endpoint),
    );
    this.#connections.set(endpoint, connection);
    if (clusterId !== undefined) connection.requireCluster(clusterId);
    return connection.send(request, receiver);
  }

  /**
   * Stores the cluster id of the first result. Throws `QUORATE_CLUSTER_CHANGED` for a result of
   * another cluster.
   *
   * Nodes check the id too, but they cannot check requests that were sent before the first result.
   */
  checkCluster(clusterId: string | undefined, endpoint: string): void {
    if (clusterId === undefined || clusterId === this.clusterId) return;
    if (this.clusterId !== undefined) {
      throw clusterChanged(endpoint, { clusterId, expectedClusterId: this.clusterId });
    }
    this.clusterId = clusterId;
    for (const connection of this.#connections.values()) connection.requireCluster(clusterId);
  }

  /** Closes the client with this error, because the node at `endpoint` is in another cluster. */
  onClusterChanged(error: QuorateError, endpoint: string): void {
    if (this.isClosed) return;
    this.failure = error;
    this.isClosed = true;
    // That node rejects all commands on this connection, so they have had no effect there.
    this.#connections.get(endpoint)?.abandon(error);
    this.close();
  }

  onResult({ index, term }: CallResult, isCommand: boolean): void {
    if (isCommand) this.#hasLeaderResponded = true;
    if (index > this.lastIndex) this.lastIndex = index;
    if (term > this.lastTerm) this.lastTerm = term;
  }

  /** Returns true if one more call may search for a new leader in this tick, and counts it. */
  maySearch(): boolean {
    if (this.#hasLeaderResponded) return false;
    this.#searches += 1;
    return this.#searches <= MAX_SEARCHES;
  }

  /** Ends all watches and calls. Later calls end as soon as they begin. */
  close(): void {
    if (this.signal.aborted) return;
    // Listeners may send a last request, such as the end of the session.
    this.#closing.abort(this.failure);
    this.isClosed = true;
    for (const end of this.watches) end();
    this.watchStream.close();
    for (const connection of this.#connections.values()) connection.close();
    for (const call of this.#pending.values()) call.onClientClosed();
    this.#cancelTick?.();
  }

  #post(endpoint: string, request: EncodedRequest, receiver: Receiver): Sent {
    const { clusterId } = this;
    const onKeyWindow = (windowMs: number): void => {
      this.keyWindowMs = Math.min(windowMs, this.keyWindowMs ?? Infinity);
    };
    return post(this.#settings, { endpoint, request, receiver, clusterId, onKeyWindow });
  }

  #scheduleTick(): void {
    this.#cancelTick ??= this.clock.schedule(this.clock.now() + TICK_MS, () => this.#tick());
  }

  #tick(): void {
    const { hasNewLeader } = this;
    const nowMs = this.clock.now();
    this.#cancelTick = undefined;
    this.#searches = 0;
    this.hasNewLeader = false;
    for (const call of this.#pending.values()) {
      if (hasNewLeader) call.onNewLeader();
      if (nowMs >= call.wakeAtMs) call.wake(nowMs);
    }
    this.#hasLeaderResponded = false;
    if (this.#pending.size > 0) this.#scheduleTick();
  }
}

// State shared by all of a client's calls and watches: the cluster ID, the connections, the order
// in which to try endpoints, and a single timer that drives every deadline.

import type { Clock, QuorateError, Random } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";
import type { CallResult } from "@quorate/state/protocol";
import { tooManyCalls } from "./call-errors.ts";
import { Endpoints } from "./endpoints.ts";
import { Forwarding } from "./forwarding.ts";
import { Connection } from "./links/connection.ts";
import { post } from "./links/http.ts";
import { isClientPort, type Receiver, type Sent } from "./links/link.ts";
import { WatchStream } from "./links/watch-stream.ts";
import type { ConnectSettings } from "./options.ts";
import { clusterChanged } from "./protocol/cluster-changed.ts";
import { type EncodedRequest, watchKind } from "./protocol/requests.ts";
import { WatchRetries } from "./watch-retries.ts";

/** The resolution of the shared timer, and therefore of all deadlines and backoff delays. */
const TICK_MS = 25;
/** The maximum number of pending calls per client. */
const MAX_CALLS = 20_000;
/** The maximum number of calls that can probe for a new leader in each tick. */
const MAX_SEARCHES = 4;

/** The subset of `PendingCall` that the shared timer and `close` need. */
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
  readonly forwarding: Forwarding = new Forwarding(this);
  /**
   * Callbacks that end the open watches. We don't use `AbortSignal.any` for this, because Node.js
   * would then never garbage-collect a client that the application has dropped.
   */
  readonly watches: Set<() => void> = new Set();
  readonly watchRetries: WatchRetries;
  /** Multiplexes all watches on HTTP endpoints over a single response. */
  readonly watchStream: WatchStream;
  /** The cluster ID from the first result. All later requests are pinned to this cluster. */
  clusterId: string | undefined;
  /**
   * Set to the `QUORATE_CLUSTER_CHANGED` error if the client closed itself after reaching a
   * different cluster.
   */
  failure: QuorateError | undefined;
  /** The highest log index seen in any result. */
  lastIndex = 0;
  /** The highest term seen in any result. */
  lastTerm = 0;
  /** The shortest idempotency key window that any node has reported over HTTP, in ms. */
  keyWindowMs: number | undefined;
  /** A lower bound on the cluster's `elapsedMs` clock. See `CallStart`. */
  seenElapsedMs = 0;
  /** True if a call has discovered a new leader since the last tick. */
  hasNewLeader = false;
  isClosed = false;
  readonly #settings: ConnectSettings;
  readonly #closing = new AbortController();
  /** Connections, keyed by endpoint and opened on first use. */
  readonly #connections = new Map<string, Connection>();
  /** Connections that have been replaced, but are still waiting for responses. */
  readonly #retired = new Set<Connection>();
  readonly #pending = new RecentMap<TrackedCall>();
  #nextNumber = 0;
  #searches = 0;
  /**
   * True if a command has completed since the last tick. That means the leader is slow rather than
   * down, so probing for a new one would only add to the load.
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

  /** Aborted when the client is closed, with `failure` as the reason if it's set. */
  get signal(): AbortSignal {
    return this.#closing.signal;
  }

  /**
   * Registers a new call, or fails it immediately if the client is closed or has too many pending
   * calls.
   */
  add(call: TrackedCall): void {
    call.number = this.#nextNumber;
    this.#nextNumber += 1;
    this.#pending.set(call.number, call);
    if (this.isClosed) {
      call.onClientClosed();
    } else if (this.#pending.size > MAX_CALLS) {
      call.end(tooManyCalls(`this client has reached its limit of ${MAX_CALLS} pending calls`));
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
    const connection: Connection = new Connection(this.#settings, endpoint, () => {
      const wasRetired = this.#retired.delete(connection);
      if (!wasRetired) this.#connections.delete(endpoint);
    });
    this.#connections.set(endpoint, connection);
    if (clusterId !== undefined) connection.requireCluster(clusterId);
    return connection.send(request, receiver);
  }

  /**
   * Called when the node at `endpoint` seems to have lost touch with the cluster. If the
   * endpoint is a load balancer, a new connection may lead to a healthier node. Over HTTP, the node
   * closes the connection itself.
   */
  tryOtherConnection(endpoint: string): void {
    const connection = this.#connections.get(endpoint);
    if (connection?.retire() !== true) return;
    this.#connections.delete(endpoint);
    this.#retired.add(connection);
  }

  /**
   * Records the cluster ID from the first result, and throws `QUORATE_CLUSTER_CHANGED` if a later
   * result comes from a different cluster.
   *
   * Nodes also check the ID, but they can't do so for requests that were sent before the client
   * learned it.
   */
  checkCluster(clusterId: string | undefined, endpoint: string): void {
    if (clusterId === undefined || clusterId === this.clusterId) return;
    if (this.clusterId !== undefined) {
      throw clusterChanged(endpoint, { clusterId, expectedClusterId: this.clusterId });
    }
    this.clusterId = clusterId;
    for (const connection of this.#connections.values()) connection.requireCluster(clusterId);
  }

  /**
   * Closes the client with `error` after the node at `endpoint` turns out to belong to a different
   * cluster.
   */
  onClusterChanged(error: QuorateError, endpoint: string): void {
    if (this.isClosed) return;
    this.failure = error;
    this.isClosed = true;
    // The node rejects every command on this connection, so we know that none of them took effect
    // there.
    this.#connections.get(endpoint)?.abandon(error);
    this.close();
  }

  onResult({ index, term }: CallResult, isCommand: boolean): void {
    if (isCommand) this.#hasLeaderResponded = true;
    if (index > this.lastIndex) this.lastIndex = index;
    if (term > this.lastTerm) this.lastTerm = term;
  }

  /**
   * Returns true if another call is allowed to probe for a new leader in this tick. Each request
   * counts towards the `MAX_SEARCHES` limit.
   */
  maySearch(): boolean {
    if (this.#hasLeaderResponded) return false;
    this.#searches += 1;
    return this.#searches <= MAX_SEARCHES;
  }

  /** Ends all watches and pending calls. Any calls made afterwards fail immediately. */
  close(): void {
    if (this.signal.aborted) return;
    // Abort before setting `isClosed`, so that listeners can still send a final request, for
    // example to close the session.
    this.#closing.abort(this.failure);
    this.isClosed = true;
    for (const end of this.watches) end();
    this.watchStream.close();
    this.forwarding.close();
    for (const connection of this.#connections.values()) connection.close();
    for (const connection of this.#retired) connection.close();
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

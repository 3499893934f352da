// What the calls and watches of a client share: the id of their cluster, the connections, the order
// in which nodes are asked, and one timer.

import { type Clock, QuorateError, type Random } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";
import type { CallResult } from "@quorate/state";
import { Connection } from "./links/connection.ts";
import { post } from "./links/http.ts";
import { isClientPort, type Receiver, type Sent } from "./links/link.ts";
import { WatchStream } from "./links/watch-stream.ts";
import type { ConnectSettings } from "./options.ts";
import type { CallKind, PendingCall } from "./pending-call.ts";
import { clusterChanged } from "./protocol/cluster-changed.ts";
import { type EncodedRequest, watchKind } from "./protocol/requests.ts";
import { WatchRetries } from "./watch-retries.ts";

/** The precision of deadlines and pauses, in ms. */
const TICK_MS = 25;
/** Calls that may be under way. */
const MAX_CALLS = 20_000;
/** Calls that may search for a leader in one tick, while the one that they have asked may still answer. */
const MAX_SEARCHES = 4;

/** The calls of one client. */
export class ClientCalls {
  readonly clock: Clock;
  readonly random: Random;
  readonly endpoints: Endpoints;
  /** The functions that end the open watches. Not `AbortSignal.any`: Node would keep a dropped client in memory. */
  readonly watches: Set<() => void> = new Set();
  readonly watchRetries: WatchRetries;
  /** Carries the watches at HTTP endpoints. */
  readonly watchStream: WatchStream;
  /** The cluster of the first result. Every later request requires it. */
  clusterId: string | undefined;
  /** `QUORATE_CLUSTER_CHANGED`, once the client has met another cluster. It then stays closed. */
  failure: QuorateError | undefined;
  /** The highest index of the log in any result. */
  lastIndex = 0;
  /** The highest term in any result. */
  lastTerm = 0;
  /** The shortest window of idempotency keys that a node has reported over HTTP, in ms. */
  keyWindowMs: number | undefined;
  /** Since the last tick, another node than before has answered as the leader. */
  hasNewLeader = false;
  isClosed = false;
  readonly #settings: ConnectSettings;
  readonly #closing = new AbortController();
  /** At most one to each client port, made when it is needed. */
  readonly #connections = new Map<string, Connection>();
  readonly #pending = new RecentMap<PendingCall>();
  #nextNumber = 0;
  #searches = 0;
  /** Since the last tick. A leader that answers other commands is only slow, and a search would add to the load. */
  #hasLeaderAnswered = false;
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

  /** Takes a call that begins, or ends it if the client is closed or has too many calls. */
  add(call: PendingCall): void {
    call.number = this.#nextNumber;
    this.#nextNumber += 1;
    this.#pending.set(call.number, call);
    if (this.isClosed) call.onClientClosed();
    else if (this.#pending.size > MAX_CALLS)
      call.end(tooManyCalls(`${MAX_CALLS} calls of this client are under way`));
    else this.#scheduleTick();
  }

  remove(call: PendingCall): void {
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
   * Keeps the cluster id of the first result. Throws `QUORATE_CLUSTER_CHANGED` for a result of
   * another cluster: requests that left before the first result arrived required no cluster.
   */
  checkCluster(clusterId: string | undefined, endpoint: string): void {
    if (clusterId === undefined || clusterId === this.clusterId) return;
    if (this.clusterId !== undefined) {
      throw clusterChanged(endpoint, { clusterId, expectedClusterId: this.clusterId });
    }
    this.clusterId = clusterId;
    for (const connection of this.#connections.values()) connection.requireCluster(clusterId);
  }

  /** Closes the client with this error, because the node at `endpoint` is of another cluster. */
  onClusterChanged(error: QuorateError, endpoint: string): void {
    if (this.isClosed) return;
    this.failure = error;
    this.isClosed = true;
    // That node refuses all commands of its connection, so their outcome is known.
    this.#connections.get(endpoint)?.abandon(error);
    this.close();
  }

  onResult({ index, term }: CallResult, { effect }: CallKind): void {
    if (effect === "once") this.#hasLeaderAnswered = true;
    if (index > this.lastIndex) this.lastIndex = index;
    if (term > this.lastTerm) this.lastTerm = term;
  }

  /** Counts a search for the leader. Returns false if there are enough at this moment. */
  maySearch(): boolean {
    return !this.#hasLeaderAnswered && (this.#searches += 1) <= MAX_SEARCHES;
  }

  /** Ends all watches and calls, also later ones. */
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
      if (hasNewLeader) call.onLeader();
      if (nowMs >= call.wakeAtMs) call.wake(nowMs);
    }
    this.#hasLeaderAnswered = false;
    if (this.#pending.size > 0) this.#scheduleTick();
  }
}

/** The order in which nodes are asked. */
export class Endpoints {
  /** The configured endpoints, never empty. Those that failed come last. */
  order: readonly string[];
  /** The node that answered as the leader. It need not be a configured one. */
  leader: string | undefined;

  constructor(configured: readonly string[]) {
    this.order = configured;
  }

  /** Returns the endpoint at which a request begins. */
  first(needsLeader: boolean): string {
    return (needsLeader ? this.leader : undefined) ?? this.order[0] ?? "";
  }

  /** Puts a configured endpoint behind all others: it has failed, or it is another one's turn. */
  putLast(endpoint: string): void {
    if (this.order.includes(endpoint))
      this.order = [...this.order.filter((other) => other !== endpoint), endpoint];
  }
}

/** The error for a caller that does not wait for its earlier calls. */
export function tooManyCalls(message: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message,
    hint: "await some calls before you begin more",
  });
}

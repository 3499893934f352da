// The client of a replicated state: typed calls, queries and watches from outside the cluster.

import type { Clock } from "@quorate/contracts";
import {
  answerOf,
  type Batch,
  batchCaller,
  type Call,
  type CallResult,
  type Calls,
  encodeCall,
  type PlannedCalls,
  type Reads,
  type Watches,
  type WatchOptions,
} from "@quorate/state";
import {
  boundsFrom,
  checkArgument,
  type ClientBounds,
  type ClientCallOptions,
  type ClientReadOptions,
  conditionsOf,
} from "./call-options.ts";
import { ClientCalls } from "./calls.ts";
import { completeConnectOptions, type ConnectOptions, endpointOf, isClientPort } from "./connect-options.ts";
import { Endpoints } from "./endpoints.ts";
import { httpLink } from "./links/http.ts";
import type { Link } from "./links/link.ts";
import { tcpLink } from "./links/tcp.ts";
import { namedFunctions } from "./named-functions.ts";
import { NumberedCalls } from "./numbered-calls.ts";
import type { CallKind } from "./pending-call.ts";
import type { ServerStatus, Transferred } from "./protocol/status.ts";
import { watchQuery } from "./watch-query.ts";

const STATUS_TIMEOUT_MS = 1000;
/** How long a call with a random key is repeated: the servers recognise it for one minute by default. */
const MAX_KEYED_MS = 30_000;
const batching: CallKind = { name: "a batch", needsLeader: true, effect: "once" };
const transferring: CallKind = { name: "the transfer of leadership", needsLeader: true, effect: "each time" };

/**
 * Returns a client of the cluster behind `endpoints`. It connects at the first call, finds the leader and follows it. The type
 * parameter gives it the names and types of the state; the state itself is not loaded. Throws `QUORATE_OPTIONS_INVALID`.
 *
 * @example
 * import type { shop } from "./shop.ts";
 * await using client = connect<typeof shop>({ endpoints: ["tcp://10.0.0.1:8201", "tcp://10.0.0.2:8201"] });
 * const hits = await client.call.counters.add({ name: "hits", by: 1 });
 */
export function connect<S>(options: ConnectOptions): StateClient<S> {
  return new StateClient<S>(options);
}

/** A client of a cluster with a replicated state. Made by `connect`. Calls may run concurrently. */
export class StateClient<S> implements AsyncDisposable {
  /**
   * The commands of the state. A call resolves with the command's answer and takes effect once, also if the leader fails meanwhile.
   * It rejects with the refusal of the command (see `refusalOf`), with the errors of `@quorate/state`, or with
   * `QUORATE_UNREACHABLE`, `QUORATE_NO_LEADER` or `QUORATE_PROPOSAL_TIMEOUT` if it has no result in time.
   */
  readonly call: Calls<S, ClientCallOptions>;
  /** Sends up to 1,000 calls as one entry of the log, with a result for each: `batch((call) => [call.counters.add(…), …])`. */
  readonly batch: Batch<S, ClientCallOptions>;
  /** The queries of the state. They see every call that ended before; with `consistency: "stale"` any node answers at once. */
  readonly read: Reads<S, ClientReadOptions>;
  /**
   * The queries of the state, with their present answer and every later one that differs. A watch continues at another node when its
   * node fails, and ends when the client is closed. A slow reader misses answers, but never the latest one.
   */
  readonly watch: Watches<S>;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #link: Link;
  readonly #calls: ClientCalls;
  /** Undefined over HTTP alone: pages come and go, and would leave their sessions behind. Their calls have random keys. */
  readonly #numbered: NumberedCalls | undefined;
  readonly #closing = new AbortController();

  /** Use `connect`. */
  constructor(options: ConnectOptions) {
    const { endpoints: addresses, clock, random, timeoutMs, dial, fetch } = completeConnectOptions(options);
    const ports = tcpLink({ clock, dial, credentials: options });
    const http = httpLink({ clock, fetch });
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
    this.#link = {
      send: (endpoint, ...request) => (isClientPort(endpoint) ? ports : http).send(endpoint, ...request),
      close: () => ports.close(),
    };
    const parts = { link: this.#link, endpoints: new Endpoints(addresses), clock, random };
    this.#calls = new ClientCalls(parts);
    this.#numbered = addresses.some(isClientPort) ? new NumberedCalls(this.#calls, clock) : undefined;
    const watching = { ...parts, timeoutMs, closing: this.#closing.signal };
    // The compiler checks names and inputs, and so do the servers.
    this.call = namedFunctions((path) => this.#command(path)) as Calls<S, ClientCallOptions>;
    const planned = namedFunctions((path) => (input?: unknown) => ({ path, input })) as PlannedCalls<S>;
    this.batch = batchCaller(planned, (calls, given) => this.#submit(batching, calls, given));
    this.read = namedFunctions((path) => this.#query(path)) as Reads<S, ClientReadOptions>;
    this.watch = namedFunctions((path) => (input?: unknown, { signal }: WatchOptions = {}) => {
      checkArgument("bounds", "options", { signal });
      return watchQuery(watching, { call: { path, input }, minIndex: this.lastIndex, signal });
    }) as Watches<S>;
  }

  /** Aborted when the client is closed. */
  get signal(): AbortSignal {
    return this.#closing.signal;
  }

  /** The highest index of the log in any result. A stale read with this `minIndex` includes all earlier calls of this client. */
  get lastIndex(): number {
    return this.#calls.lastIndex;
  }

  /** The highest term in any result: a leader of this term has answered. */
  get lastTerm(): number {
    return this.#calls.lastTerm;
  }

  /** Returns the status of the node at this address. Rejects with `QUORATE_UNREACHABLE` if it does not answer within a second. */
  async status(endpoint: string, options: ClientBounds = {}): Promise<ServerStatus> {
    checkArgument("bounds", "options", options);
    const address = endpointOf(endpoint);
    const question = {
      kind: { name: `the status of ${address}`, needsLeader: false, effect: "none" },
      request: { type: "status" },
    } as const;
    const bounds = boundsFrom(this.#clock.now(), options, STATUS_TIMEOUT_MS);
    return answerOf(await this.#calls.submitTo(address, question, bounds)) as ServerStatus; // made by `@quorate/server`
  }

  /**
   * Hands leadership to the voter `to`, or to the one that has most of the log, and resolves with the leader that follows. Calls wait
   * meanwhile, for an election timeout at most.
   *
   * Rejects with `QUORATE_TRANSFER_REFUSED`, with `QUORATE_TRANSFER_ABORTED` if that server does not take over in time, or with an
   * error of `outcome: "unknown"`: a transfer that may have taken effect is not repeated.
   */
  async transferLeadership(to?: string, options: ClientBounds = {}): Promise<Transferred> {
    checkArgument("memberId", "to", to);
    checkArgument("bounds", "options", options);
    const bounds = boundsFrom(this.#clock.now(), options, this.#timeoutMs);
    return answerOf(await this.#calls.submit(transferring, { type: "transfer", to }, bounds)) as Transferred; // the same
  }

  /** Ends all calls with `QUORATE_CLOSED`, and all watches. Idempotent. */
  close(): Promise<void> {
    if (this.#closing.signal.aborted) return Promise.resolve();
    this.#closing.abort();
    this.#numbered?.close();
    this.#link.close();
    this.#calls.close();
    return Promise.resolve();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #command(path: string) {
    const kind: CallKind = { name: path, needsLeader: true, effect: "once" };
    return async (input?: unknown, options?: ClientCallOptions): Promise<unknown> =>
      answerOf(await this.#submit(kind, { path, input }, options));
  }

  #submit(kind: CallKind, call: Call | readonly Call[], options: ClientCallOptions | undefined): Promise<CallResult> {
    checkArgument("call", "options", options);
    const nowMs = this.#clock.now();
    const bounds = boundsFrom(nowMs, options, this.#timeoutMs);
    const own = options?.idempotencyKey;
    if (own === undefined && this.#numbered !== undefined) return this.#numbered.submit(kind, call, bounds);
    const entry = encodeCall(call, { key: own ?? randomKey() });
    const deadlineMs = own === undefined ? Math.min(bounds.deadlineMs, nowMs + MAX_KEYED_MS) : bounds.deadlineMs;
    return this.#calls.submit(kind, { type: "entry", entry }, { ...bounds, deadlineMs });
  }

  #query(path: string) {
    return async (input?: unknown, options?: ClientReadOptions): Promise<unknown> => {
      checkArgument("read", "options", options);
      const conditions = conditionsOf(options, this.#timeoutMs);
      const needsLeader = conditions.consistency !== "stale" && !conditions.forward;
      const request = { type: "query", call: encodeCall({ path, input }), conditions } as const;
      const bounds = boundsFrom(this.#clock.now(), options, this.#timeoutMs);
      return answerOf(await this.#calls.submit({ name: path, needsLeader, effect: "none" }, request, bounds));
    };
  }
}

/** Without the time: the clocks of browsers are wrong too often. */
function randomKey(): string {
  return Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(36)).join("-");
}

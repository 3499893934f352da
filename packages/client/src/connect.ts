// The client of a replicated state: typed calls, queries and watches from outside the cluster.

import { checkArgument, shape } from "@quorate/contracts/internal";
import { answerOf, batchCaller, emptyQuery, encodeCall } from "@quorate/state";
import {
  Bundler,
  type Shipment,
  encodeBody,
  followChanges,
  isReservedName,
  withOptionalInput,
} from "@quorate/state/internal";
import type {
  Batch,
  Call,
  CallResult,
  Calls,
  Changes,
  PlannedCalls,
  Reads,
  State,
  Watches,
} from "@quorate/state";
import { ClientCalls, Endpoints } from "./calls.ts";
import { KeyedCall } from "./keyed-call.ts";
import { isClientPort } from "./links/link.ts";
import { NumberedCalls } from "./numbered-calls.ts";
import { argumentShapes, completeConnectOptions, endpointOf } from "./options.ts";
import type {
  ClientRequestOptions,
  ClientCallOptions,
  ClientChangesOptions,
  ClientReadOptions,
  ClientWatchOptions,
  ConnectOptions,
} from "./options.ts";
import { type CallBounds, type CallKind, type Command, PendingCall } from "./pending-call.ts";
import { Prerequisite } from "./prerequisite.ts";
import type { ClientRequest } from "./protocol/requests.ts";
import type { ServerStatus, Transferred } from "./protocol/status.ts";
import { changesOfStatus, QueryWatch } from "./watch-query.ts";

const STATUS_TIMEOUT_MS = 1000;
const batching: CallKind = { name: "a batch", needsLeader: true, effect: "once" };
const identifying: CallKind = { name: "finding the leader", needsLeader: true, effect: "none" };
const transferring: CallKind = {
  name: "the transfer of leadership",
  needsLeader: true,
  effect: "each time",
};

/** The type of a state. It may be written by hand, with only the parts that the client uses. */
type StateType<S> = Pick<State, "adminCommands"> & {
  readonly [Name in keyof S]: Partial<Record<"tables" | "commands" | "queries", object>>;
};

/**
 * Returns a client of the cluster behind `endpoints`. It connects at the first call, finds the
 * leader and follows it. Throws `QUORATE_OPTIONS_INVALID`.
 *
 * The type parameter is the type of the whole state, such as `{ counters: typeof counters }`. It
 * gives the client its names and types; the state itself is not loaded.
 *
 * @example
 * import type { shop } from "./shop.ts";
 * await using client = connect<typeof shop>({ endpoints: ["tcp://10.0.0.1:8201", "tcp://10.0.0.2:8201"] });
 * const hits = await client.call.counters.add({ name: "hits", by: 1 });
 */
export function connect<S extends StateType<S>>(options: ConnectOptions): StateClient<S> {
  return new StateClient<S>(options);
}

/**
 * A client of a cluster with a replicated state. Made by `connect`. Calls may run concurrently.
 *
 * A client belongs to the cluster of its first result. If it meets another cluster, such as a
 * restored one, all its calls and watches end with `QUORATE_CLUSTER_CHANGED`, and so do later ones.
 */
export class StateClient<S extends StateType<S>> implements AsyncDisposable {
  /**
   * The commands of the state. A call resolves with the command's answer and takes effect once, also if the leader fails meanwhile.
   * It rejects with the refusal of the command (see `refusalOf`), with the errors of `@quorate/state`, or with
   * `QUORATE_UNREACHABLE`, `QUORATE_NO_LEADER` or `QUORATE_PROPOSAL_TIMEOUT` if it has no result in time.
   */
  readonly call: Calls<S, ClientCallOptions>;
  /**
   * Sends up to 1,000 calls as one request, with a result for each:
   * `batch((call) => [call.counters.add(…), …])`.
   */
  readonly batch: Batch<S, ClientCallOptions>;
  /** The queries of the state. They see every call that ended before; with `consistency: "stale"` any node answers at once. */
  readonly read: Reads<S, ClientReadOptions>;
  /**
   * The queries of the state, with their present answer and every later one that differs. The first
   * answer includes every acknowledged write. A slow reader misses answers, but never the latest.
   *
   * A watch continues at another node when its node fails, and waits through every outage. Its
   * option `onStatus` reports when it is not current. It ends when the client is closed, and throws
   * errors that are not retryable, such as `QUORATE_FORBIDDEN`.
   */
  readonly watch: Watches<S, ClientWatchOptions>;
  /**
   * The tables of the state, with every committed write: one item for each call, in order. Without
   * `after`, a copy comes first. A feed continues at another node like a watch, without a gap or a
   * repetition. It throws `QUORATE_CURSOR_EXPIRED` if the cluster no longer has the next writes.
   */
  readonly changes: Changes<S, ClientChangesOptions>;
  readonly #timeoutMs: number;
  readonly #calls: ClientCalls;
  /** Undefined over HTTP alone: pages come and go, and would leave their sessions behind. Their calls have random keys. */
  readonly #numbered: NumberedCalls | undefined;
  /** Reads the cluster id from the leader, if the first command of the client has no session. */
  readonly #identification: Prerequisite;
  readonly #bundler: Bundler;
  readonly #closeHooks = new Set<() => Promise<void>>();

  /** Use `connect`. */
  constructor(options: ConnectOptions) {
    const settings = completeConnectOptions(options);
    this.#timeoutMs = settings.timeoutMs;
    this.#calls = new ClientCalls(settings);
    this.#numbered = settings.endpoints.some(isClientPort)
      ? new NumberedCalls(this.#calls)
      : undefined;
    this.#identification = new Prerequisite(this.#calls, { kind: identifying, request: emptyRead });
    this.#bundler = new Bundler((shipment) => this.#ship(shipment), settings.clock);
    // The compiler checks names and inputs, and so do the servers.
    this.call = namedFunctions((path) => this.#command(path)) as Calls<S, ClientCallOptions>;
    const planned = namedFunctions((path) => (input?: unknown) => ({
      path,
      input,
    })) as PlannedCalls<S>;
    this.batch = batchCaller(planned, (calls, given) => this.#submit(batching, calls, given));
    this.read = namedFunctions((path) => withOptionalInput(this.#query(path))) as Reads<
      S,
      ClientReadOptions
    >;
    this.watch = namedFunctions((path) =>
      withOptionalInput((input, given?: ClientWatchOptions) => this.#watch({ path, input }, given)),
    ) as Watches<S, ClientWatchOptions>;
    this.changes = namedFunctions(
      (table) => (given?: ClientChangesOptions) => this.#follow(table, given),
    ) as Changes<S, ClientChangesOptions>;
  }

  /** Aborted when the client is closed, or with `QUORATE_CLUSTER_CHANGED` as its reason. */
  get signal(): AbortSignal {
    return this.#calls.signal;
  }

  /** Keeps Vue from wrapping this object in a proxy, through which private fields cannot be read. */
  get [Symbol.toStringTag](): string {
    return "StateClient";
  }

  /** The id of the cluster to which this client belongs; undefined until its first result. */
  get clusterId(): string | undefined {
    return this.#calls.clusterId;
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
  async status(endpoint: string, options: ClientRequestOptions = {}): Promise<ServerStatus> {
    checkArgument(argumentShapes.bounds, "options", options);
    const address = endpointOf(endpoint);
    const endpoints = new Endpoints([address]);
    const kind: CallKind = {
      name: `the status of ${address}`,
      needsLeader: false,
      effect: "none",
      endpoints,
      isForAnyCluster: true,
    };
    const result = await this.#begin(kind, options, STATUS_TIMEOUT_MS).send({ type: "status" });
    return answerOf(result) as ServerStatus; // made by `@quorate/server`
  }

  /**
   * Hands leadership to the voter `to`, or to the one that has most of the log, and resolves with
   * the leader that follows. Calls wait meanwhile: an election timeout at most, or longer if that
   * voter has a slow link or disk.
   *
   * Rejects with `QUORATE_TRANSFER_REFUSED`, with `QUORATE_TRANSFER_ABORTED` if that server does not take over in time, or with an
   * error of `outcome: "unknown"`: a transfer that may have taken effect is not repeated.
   */
  async transferLeadership(to?: string, options: ClientRequestOptions = {}): Promise<Transferred> {
    checkArgument(argumentShapes.memberId, "to", to);
    checkArgument(argumentShapes.bounds, "options", options);
    const pending = this.#begin(transferring, options);
    this.#inOwnCluster(pending, () => void pending.send({ type: "transfer", to }));
    return answerOf(await pending.result) as Transferred; // made by `@quorate/server`
  }

  /**
   * Adds work that `close()` awaits while calls still work, such as releasing a lock. The hook must
   * limit its own time. Its error is ignored. Returns a function that removes the hook.
   */
  beforeClose(hook: () => Promise<void>): () => void {
    checkArgument(shape.callback, "hook", hook);
    this.#closeHooks.add(hook);
    return () => void this.#closeHooks.delete(hook);
  }

  /** Awaits the hooks. Then ends all calls with `QUORATE_CLOSED`, and all watches. Idempotent. */
  async close(): Promise<void> {
    if (this.#closeHooks.size > 0 && !this.signal.aborted) {
      await Promise.allSettled(Array.from(this.#closeHooks, async (hook) => hook()));
    }
    this.#calls.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #command(path: string) {
    const kind: CallKind = { name: path, needsLeader: true, effect: "once" };
    return (input?: unknown, options?: ClientCallOptions): Promise<unknown> => {
      try {
        checkArgument(argumentShapes.call, "options", options);
        const { timeoutMs = this.#timeoutMs, signal, idempotencyKey, onResult } = options ?? {};
        const canShare =
          this.#numbered &&
          signal === undefined &&
          idempotencyKey === undefined &&
          onResult === undefined;
        if (canShare) return this.#bundler.call({ path, input }, timeoutMs);
        return this.#submit(kind, { path, input }, options).then(answerOf);
      } catch (error) {
        return Promise.reject(error);
      }
    };
  }

  #submit(
    kind: CallKind,
    call: Call | readonly Call[],
    options: ClientCallOptions | undefined,
  ): Promise<CallResult> {
    checkArgument(argumentShapes.call, "options", options);
    const { timeoutMs = this.#timeoutMs, signal, idempotencyKey, onResult } = options ?? {};
    const command = { body: encodeBody(call), key: idempotencyKey };
    this.#bundler.flush();
    const sent = this.#send(kind, command, { timeoutMs, signal });
    if (onResult === undefined) return sent;
    return sent.then((result) => {
      onResult({ index: result.index, term: result.term, replayed: result.replayed });
      return result;
    });
  }

  #ship({ path, body, isBundle, isRetry, timeoutMs }: Shipment): Promise<CallResult> {
    const name = isBundle ? `${path} and other calls` : path;
    const kind: CallKind = { name, needsLeader: true, effect: "once", isRetry };
    return this.#send(kind, { body, isBundle, isRetry }, { timeoutMs });
  }

  #send(kind: CallKind, command: Command, bounds: CallBounds): Promise<CallResult> {
    const pending = new PendingCall(this.#calls, kind, bounds);
    if (this.#numbered === undefined) {
      const keyed = new KeyedCall(this.#calls, pending, command);
      pending.naming = keyed;
      this.#inOwnCluster(pending, () => keyed.send());
    } else {
      this.#numbered.submit(pending, command);
    }
    return pending.result;
  }

  /**
   * Sends a request that has an effect, once the cluster id is known. Without the id, one cluster
   * could execute the first attempt, and the cluster that replaces it the second.
   */
  #inOwnCluster(pending: PendingCall, send: () => void): void {
    if (pending.isOver) return;
    if (this.#calls.clusterId !== undefined) send();
    else this.#identification.wait(pending, () => this.#inOwnCluster(pending, send));
  }

  #query(path: string) {
    return async (input?: unknown, options: ClientReadOptions = {}): Promise<unknown> => {
      checkArgument(argumentShapes.read, "options", options);
      const {
        consistency = "linearizable",
        forward = false,
        minIndex = 0,
        maxAgeMs = Infinity,
      } = options;
      // A node waits no longer than its client.
      const conditions = {
        consistency,
        forward,
        minIndex,
        maxAgeMs,
        timeoutMs: options.timeoutMs ?? this.#timeoutMs,
      };
      const kind: CallKind = {
        name: path,
        needsLeader: consistency !== "stale" && !forward,
        effect: "none",
      };
      const call = encodeCall({ path, input });
      return answerOf(await this.#begin(kind, options).send({ type: "query", call, conditions }));
    };
  }

  #watch(call: Call, options: ClientWatchOptions = {}): AsyncGenerator {
    checkArgument(argumentShapes.watch, "options", options);
    const onStatus = changesOfStatus(options.onStatus);
    return new QueryWatch(this.#calls, call, { ...options, onStatus }).answers();
  }

  /** A feed is one watch after the other. They share one status. */
  #follow(table: string, options: ClientChangesOptions = {}): AsyncGenerator {
    checkArgument(argumentShapes.changes, "options", options);
    const { onStatus: listener, ...others } = options;
    const onStatus = changesOfStatus(listener);
    return followChanges((call, given) => this.#watch(call, { ...given, onStatus }), table, others);
  }

  #begin(
    kind: CallKind,
    { timeoutMs, signal }: ClientRequestOptions,
    defaultMs = this.#timeoutMs,
  ): PendingCall {
    return new PendingCall(this.#calls, kind, { timeoutMs: timeoutMs ?? defaultMs, signal });
  }
}

/** Returns a query that only a leader with a majority answers. */
function emptyRead(timeoutMs: number): ClientRequest {
  const conditions = {
    consistency: "linearizable",
    forward: false,
    minIndex: 0,
    maxAgeMs: Infinity,
    timeoutMs,
  } as const;
  return { type: "query", call: encodeCall(emptyQuery), conditions };
}

/** Returns `call.counters.add` and the like. A client does not load the state, so each function is made when its name is used. */
function namedFunctions(make: (path: string) => unknown): unknown {
  return members((definition) => members((name) => make(`${definition}.${name}`)));
}

function members(make: (name: string) => unknown): object {
  const made = new Map<string, unknown>();
  return new Proxy(Object.freeze({}), {
    get(target, name) {
      if (typeof name !== "string" || isReservedName(name)) return Reflect.get(target, name);
      return made.get(name) ?? made.set(name, make(name)).get(name);
    },
  });
}

// The public client: typed commands, queries and watches from outside the cluster. This file checks
// the arguments of each call. Commands continue in `commands.ts`, watches in `query-watch.ts`, and
// all other requests in `pending-call.ts`.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { needsLeader, rethrowAtCaller } from "@quorate/contracts/internal";
import type {
  Batch,
  Call,
  Calls,
  Changes,
  PlannedCalls,
  Reads,
  State,
  Watches,
} from "@quorate/state";
import { batchCaller, followChanges, lazyCallers, traced } from "@quorate/state/internal";
import { encodeCall, traceparentsOf, unwrap } from "@quorate/state/protocol";
import { ClientCalls } from "./calls.ts";
import { Commands } from "./commands.ts";
import { Endpoints } from "./endpoints.ts";
import { argumentSchemas, completeConnectOptions, endpointOf } from "./options.ts";
import type {
  ClientCallOptions,
  ClientChangesOptions,
  ClientReadOptions,
  ClientRequestOptions,
  ClientWatchOptions,
  ConnectOptions,
} from "./options.ts";
import { type CallKind, PendingCall } from "./pending-call.ts";
import type { StatusReport, Transferred } from "./protocol/status.ts";
import { changesOfStatus, QueryWatch } from "./query-watch.ts";

const STATUS_TIMEOUT_MS = 1000;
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
 * const client = connect<typeof shop>({ endpoints: ["tcp://10.0.0.1:8201"] });
 * const hits = await client.call.counters.add({ name: "hits", by: 1 });
 * await client.close();
 */
export function connect<S extends StateType<S>>(options: ConnectOptions): StateClient<S> {
  return new StateClient<S>(options);
}

/**
 * A client of a cluster with a replicated state, created by `connect`. Calls may run concurrently.
 *
 * A client belongs to the cluster of its first result. If it reaches another cluster, such as a
 * restored one, all current and future calls and watches end with `QUORATE_CLUSTER_CHANGED`.
 */
export class StateClient<S extends StateType<S>> implements AsyncDisposable {
  /**
   * The commands of the state. A call resolves with the command's result. It takes effect once,
   * even if the leader fails.
   *
   * It rejects with the rejection of the command (see `rejectionOf`), or with an error of
   * `@quorate/state`. If no result arrives in time, it rejects with `QUORATE_UNREACHABLE`,
   * `QUORATE_NO_LEADER` or `QUORATE_PROPOSAL_TIMEOUT`.
   */
  readonly call: Calls<S, ClientCallOptions>;
  /**
   * Sends up to 1,000 calls as one request, with a result for each:
   * `batch((call) => [call.counters.add(…), …])`.
   */
  readonly batch: Batch<S, ClientCallOptions>;
  /**
   * The queries of the state. A query sees every command that ended before it began. With
   * `consistency: "stale"`, any node responds at once from a state that may be old.
   */
  readonly read: Reads<S, ClientReadOptions>;
  /**
   * Watches a query: yields its current result, and then each result that differs. The first result
   * includes every acknowledged write. A slow reader skips results, but always receives the latest.
   *
   * A watch moves to another node if its node fails, and waits through every outage. The option
   * `onStatus` reports such outages. A watch ends when the client is closed, and throws errors that
   * are not retryable, such as `QUORATE_FORBIDDEN`.
   */
  readonly watch: Watches<S, ClientWatchOptions>;
  /**
   * Follows a table: yields its committed writes in order, one item for each call. Without `after`,
   * a copy of the table comes first.
   *
   * Like a watch, a feed moves to another node if its node fails. It skips and repeats nothing. It
   * throws `QUORATE_CURSOR_EXPIRED` if the cluster no longer has the next writes.
   */
  readonly changes: Changes<S, ClientChangesOptions>;
  readonly #timeoutMs: number;
  readonly #calls: ClientCalls;
  readonly #commands: Commands;
  readonly #closeHooks = new Set<() => Promise<void>>();

  /**
   * Use `connect`.
   *
   * @internal
   */
  constructor(options: ConnectOptions) {
    const settings = completeConnectOptions(options);
    this.#timeoutMs = settings.timeoutMs;
    this.#calls = new ClientCalls(settings);
    this.#commands = new Commands(this.#calls, settings);
    const sendBatch = traced(undefined, this.#commands.submit.bind(this.#commands));
    const sendCommand = traced(undefined, this.#commands.call.bind(this.#commands));
    const read = traced(undefined, this.#read.bind(this));
    // Not `async`: its frame would stay in memory until the command is committed.
    const commands = lazyCallers<ClientCallOptions>("call", (call, given) => {
      try {
        checkArgument(argumentSchemas.call, "options", given);
        return sendCommand(call, given).catch(rethrowAtCaller);
      } catch (error) {
        return Promise.reject(error);
      }
    });
    const planned = lazyCallers("plan", (call) => call);
    const queries = lazyCallers<ClientReadOptions>("read", (call, given = {}) => read(call, given));
    const watches = lazyCallers("watch", this.#watch.bind(this));
    const feeds = lazyCallers("changes", this.#follow.bind(this));
    // The proxies have every name.
    this.call = commands as Calls<S, ClientCallOptions>;
    this.read = queries as Reads<S, ClientReadOptions>;
    this.watch = watches as Watches<S, ClientWatchOptions>;
    this.changes = feeds as Changes<S, ClientChangesOptions>;
    this.batch = batchCaller(planned as PlannedCalls<S>, (calls, given: ClientCallOptions) => {
      checkArgument(argumentSchemas.call, "options", given);
      return sendBatch(calls, given);
    });
  }

  /**
   * Aborts when the client is closed. If the client has reached another cluster, the reason is
   * `QUORATE_CLUSTER_CHANGED`.
   */
  get signal(): AbortSignal {
    return this.#calls.signal;
  }

  /**
   * Keeps Vue from wrapping this object in a proxy, through which private fields cannot be read.
   */
  get [Symbol.toStringTag](): string {
    return "StateClient";
  }

  /** The id of the cluster to which this client belongs; undefined until its first result. */
  get clusterId(): string | undefined {
    return this.#calls.clusterId;
  }

  /**
   * The highest log index in any result. A stale read with this `minIndex` includes all earlier
   * calls of this client.
   */
  get lastIndex(): number {
    return this.#calls.lastIndex;
  }

  /** The highest term in any result. */
  get lastTerm(): number {
    return this.#calls.lastTerm;
  }

  /**
   * Returns the status of the node at this address. Rejects with `QUORATE_UNREACHABLE` if it does
   * not respond within a second.
   */
  async status(endpoint: string, options: ClientRequestOptions = {}): Promise<StatusReport> {
    checkArgument(argumentSchemas.bounds, "options", options);
    const address = endpointOf(endpoint);
    const endpoints = new Endpoints([address]);
    const kind: CallKind = {
      name: `the status of ${address}`,
      needsLeader: false,
      effect: "none",
      endpoints,
      isForAnyCluster: true,
    };
    const pending = this.#begin(kind, options, STATUS_TIMEOUT_MS);
    const result = await pending.send({ type: "status" }).catch(rethrowAtCaller);
    return unwrap(result) as StatusReport; // made by `@quorate/server`
  }

  /**
   * Transfers leadership to the voter `to`, or else to the voter whose log is most complete.
   * Resolves with the next leader. Calls wait during the transfer: for at most an election timeout,
   * or longer if that voter has a slow link or disk.
   *
   * Rejects with `QUORATE_TRANSFER_REJECTED`, or with `QUORATE_TRANSFER_ABORTED` if the voter does
   * not take over in time. A transfer that may have taken effect is not retried, and rejects with
   * `outcome: "unknown"`.
   */
  async transferLeadership(to?: string, options: ClientRequestOptions = {}): Promise<Transferred> {
    checkArgument(argumentSchemas.memberId, "to", to);
    checkArgument(argumentSchemas.bounds, "options", options);
    const pending = this.#begin(transferring, options);
    this.#commands.whenClusterKnown(pending, () => void pending.send({ type: "transfer", to }));
    const result = await pending.result.catch(rethrowAtCaller);
    return unwrap(result) as Transferred; // made by `@quorate/server`
  }

  /**
   * Adds work that `close()` awaits while calls still work, such as releasing a lock. The hook must
   * limit its own time. Its error is ignored. Returns a function that removes the hook.
   */
  beforeClose(hook: () => Promise<void>): () => void {
    checkArgument(schema.callback, "hook", hook);
    this.#closeHooks.add(hook);
    return () => void this.#closeHooks.delete(hook);
  }

  /**
   * Awaits the hooks of `beforeClose`. Then ends all watches, and rejects all pending calls with
   * `QUORATE_CLOSED`. Idempotent.
   */
  async close(): Promise<void> {
    if (this.#closeHooks.size > 0 && !this.signal.aborted) {
      await Promise.allSettled(Array.from(this.#closeHooks, async (hook) => hook()));
    }
    this.#calls.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #read(query: Call, options: ClientReadOptions, traceparent?: string): Promise<unknown> {
    checkArgument(argumentSchemas.read, "options", options);
    const {
      consistency = "linearizable",
      forward = false,
      minIndex = 0,
      maxAgeMs = Infinity,
    } = options;
    const { timeoutMs = this.#timeoutMs } = options;
    // The node waits no longer than its client. It waits only half as long for `minIndex`, so
    // that QUORATE_MEMBER_BEHIND arrives before the client gives up. The client then asks again.
    const conditions = {
      consistency,
      forward,
      minIndex,
      maxAgeMs,
      timeoutMs: minIndex > 0 ? timeoutMs / 2 : timeoutMs,
    };
    const kind: CallKind = {
      name: query.path,
      needsLeader: needsLeader[consistency] && !forward,
      effect: "none",
    };
    const call = encodeCall(query, { traceparents: traceparentsOf(traceparent) });
    const pending = this.#begin(kind, options);
    const result = await pending.send({ type: "query", call, conditions }).catch(rethrowAtCaller);
    options.onResult?.({
      index: result.index,
      term: result.term,
      consistency: result.wasLeaseMissing === true ? "linearizable" : consistency,
    });
    return unwrap(result);
  }

  #watch(call: Call, options: ClientWatchOptions = {}): AsyncGenerator {
    checkArgument(argumentSchemas.watch, "options", options);
    const onStatus = changesOfStatus(options.onStatus);
    return new QueryWatch(this.#calls, call, { ...options, onStatus }).results();
  }

  /** Runs a change feed as a series of watches, which share one status. */
  #follow({ path: table }: Call, options: ClientChangesOptions = {}): AsyncGenerator {
    checkArgument(argumentSchemas.changes, "options", options);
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

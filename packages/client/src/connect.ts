// The public client API, which gives applications outside the cluster typed access to commands,
// queries and watches. This file validates arguments, then hands commands to `commands.ts`, watches
// to `query-watch.ts`, local copies to `copies/` and all other requests to `pending-call.ts`.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { checkClientRuntime, needsLeader, rethrowAtCaller } from "@quorate/contracts/internal";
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
import { type Copies, OpenCopies } from "./copies/copies.ts";
import { Endpoints } from "./endpoints.ts";
import { argumentSchemas, completeConnectOptions, endpointOf } from "./options.ts";
import type {
  ClientCallOptions,
  ClientChangesOptions,
  ClientCopyOptions,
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
  name: "the leadership transfer",
  needsLeader: true,
  effect: "each time",
};

/**
 * The type of a replicated state. It can be written by hand, and only needs to include the parts
 * that the client uses.
 */
type StateType<S> = Pick<State, "adminCommands"> & {
  readonly [Name in keyof S]: Partial<Record<"tables" | "commands" | "queries", object>>;
};

/**
 * Creates a client for the cluster at `endpoints`. The client connects on the first call, then
 * finds the leader and follows it across failovers. Throws `QUORATE_OPTIONS_INVALID` if the options
 * are invalid.
 *
 * The type parameter describes the whole state, for example `{ counters: typeof counters }`. It's
 * only used for type checking, so the client doesn't need to load the state's code.
 *
 * @category Start here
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
 * A client for a cluster's replicated state, created by `connect`. It's safe to make concurrent
 * calls.
 *
 * The client is pinned to the cluster that returns its first result. If it later reaches a
 * different cluster, such as one restored from a backup, all pending and future calls and watches
 * fail with `QUORATE_CLUSTER_CHANGED`. Only local copies move on to the new cluster.
 *
 * @category Start here
 */
export class StateClient<S extends StateType<S>> implements AsyncDisposable {
  /**
   * The state's commands. Each call resolves with the command's result and takes effect exactly
   * once, even if the leader fails.
   *
   * A call rejects if the command returns a rejection (see `rejectionOf`) or if `@quorate/state`
   * reports an error. If it times out, it rejects with `QUORATE_UNREACHABLE`, `QUORATE_NO_LEADER`
   * or `QUORATE_PROPOSAL_TIMEOUT`.
   */
  readonly call: Calls<S, ClientCallOptions>;
  /**
   * Sends up to 1,000 calls in a single request and returns a result for each, for example
   * `batch((call) => [call.counters.add(…), …])`.
   */
  readonly batch: Batch<S, ClientCallOptions>;
  /**
   * The state's queries. By default, a query sees every command that completed before it started.
   * With `consistency: "stale"`, any node can answer immediately, but its data may be out of date.
   */
  readonly read: Reads<S, ClientReadOptions>;
  /**
   * Watches a query, yielding its current result and then a new result whenever it changes. The
   * first result reflects every acknowledged write. A slow consumer may skip intermediate results,
   * but always receives the latest one.
   *
   * If its node fails, the watch moves to another, and it keeps retrying through outages. Use the
   * `onStatus` option to be notified of them. The watch ends when the client is closed, and throws
   * on non-retryable errors such as `QUORATE_FORBIDDEN`.
   */
  readonly watch: Watches<S, ClientWatchOptions>;
  /**
   * Returns a change feed for a table, which yields committed writes in order, grouped by the call
   * that made them. If you omit `after`, the feed starts with a copy of the table.
   *
   * Like a watch, the feed moves to another node if its node fails, and it never skips or repeats a
   * write. Throws `QUORATE_CURSOR_EXPIRED` if the cluster has already discarded the writes that
   * come next.
   */
  readonly changes: Changes<S, ClientChangesOptions>;
  /**
   * Keeps a table, or the keys in it that start with `prefix`, in a read-only map. Resolves once
   * the first copy is complete, at which point it includes every write that was acknowledged before
   * the call.
   *
   * The copy catches up by itself after an outage, an expired cursor or a restore. It stops when
   * you close it or the client.
   *
   * @example
   * const flags = await client.copy.registers.registers({ prefix: "flags/" });
   * const isOn = flags.get("flags/new-checkout")?.value === true;
   */
  readonly copy: Copies<S>;
  readonly #timeoutMs: number;
  readonly #calls: ClientCalls;
  readonly #commands: Commands;
  readonly #copies: OpenCopies;
  readonly #closeHooks = new Set<() => Promise<void>>();

  /**
   * Use `connect` instead of calling this constructor directly.
   *
   * @internal
   */
  constructor(options: ConnectOptions) {
    checkClientRuntime();
    const settings = completeConnectOptions(options);
    this.#timeoutMs = settings.timeoutMs;
    this.#calls = new ClientCalls(settings);
    this.#commands = new Commands(this.#calls, settings);
    this.#copies = new OpenCopies(this.#calls, settings);
    const sendBatch = traced(undefined, this.#commands.submit.bind(this.#commands));
    const sendCommand = traced(undefined, this.#commands.call.bind(this.#commands));
    const read = traced(undefined, this.#read.bind(this));
    // This callback deliberately isn't `async`, because its frame would then stay in memory until
    // the command commits.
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
    const copies = lazyCallers<ClientCopyOptions>("changes", ({ path }, given) =>
      this.#copies.open(path, given).catch(rethrowAtCaller),
    );
    // These casts are safe because the proxies accept any property name.
    this.call = commands as Calls<S, ClientCallOptions>;
    this.read = queries as Reads<S, ClientReadOptions>;
    this.watch = watches as Watches<S, ClientWatchOptions>;
    this.changes = feeds as Changes<S, ClientChangesOptions>;
    this.copy = copies as Copies<S>;
    this.batch = batchCaller(planned as PlannedCalls<S>, (calls, given: ClientCallOptions) => {
      checkArgument(argumentSchemas.call, "options", given);
      return sendBatch(calls, given);
    });
  }

  /**
   * Aborted when the client is closed. If the client closed itself because it reached a different
   * cluster, the reason is a `QUORATE_CLUSTER_CHANGED` error.
   */
  get signal(): AbortSignal {
    return this.#calls.signal;
  }

  /**
   * Stops Vue from wrapping the client in a reactive proxy, which would break access to private
   * fields.
   */
  get [Symbol.toStringTag](): string {
    return "StateClient";
  }

  /**
   * The ID of the cluster that this client is pinned to. Undefined until the first result, unless
   * the `clusterId` option is set.
   */
  get clusterId(): string | undefined {
    return this.#calls.clusterId;
  }

  /**
   * The highest log index seen in any result. Pass it as `minIndex` to make a stale read reflect
   * all of this client's earlier calls.
   */
  get lastIndex(): number {
    return this.#calls.lastIndex;
  }

  /** The highest term seen in any result. */
  get lastTerm(): number {
    return this.#calls.lastTerm;
  }

  /**
   * Returns the status of the node at `endpoint`. Rejects with `QUORATE_UNREACHABLE` if the node
   * doesn't respond within the timeout, which defaults to one second.
   */
  async status(endpoint: string, options: ClientRequestOptions = {}): Promise<StatusReport> {
    checkArgument(schema.string, "endpoint", endpoint);
    checkArgument(argumentSchemas.bounds, "options", options);
    const address = endpointOf(endpoint);
    const endpoints = new Endpoints([address]);
    const kind: CallKind = {
      name: `the status request to ${address}`,
      needsLeader: false,
      effect: "none",
      endpoints,
      isForAnyCluster: true,
    };
    const pending = this.#begin(kind, options, STATUS_TIMEOUT_MS);
    const result = await pending.send({ type: "status" }).catch(rethrowAtCaller);
    return unwrap(result) as StatusReport; // produced by `@quorate/server`
  }

  /**
   * Transfers leadership to the voter `to`, or to the most up-to-date voter if `to` is omitted, and
   * resolves with the new leader. Calls are delayed during the transfer for up to one election
   * timeout, or longer if the target has a slow network or disk.
   *
   * Rejects with `QUORATE_TRANSFER_REJECTED`, or with `QUORATE_TRANSFER_ABORTED` if the target
   * doesn't take over in time. If an attempt may have taken effect, the transfer rejects with
   * `outcome: "unknown"` instead of being retried.
   */
  async transferLeadership(to?: string, options: ClientRequestOptions = {}): Promise<Transferred> {
    checkArgument(argumentSchemas.memberId, "to", to);
    checkArgument(argumentSchemas.bounds, "options", options);
    const pending = this.#begin(transferring, options);
    this.#commands.whenClusterKnown(pending, () => void pending.send({ type: "transfer", to }));
    const result = await pending.result.catch(rethrowAtCaller);
    return unwrap(result) as Transferred; // produced by `@quorate/server`
  }

  /**
   * Registers a hook that `close()` awaits while the client can still make calls, for example to
   * release a lock. The hook must enforce its own timeout, and any error it throws is ignored.
   * Returns a function that unregisters the hook.
   */
  beforeClose(hook: () => Promise<void>): () => void {
    checkArgument(schema.callback, "hook", hook);
    this.#closeHooks.add(hook);
    return () => void this.#closeHooks.delete(hook);
  }

  /**
   * Waits for the `beforeClose` hooks, then ends all watches and local copies, and rejects all
   * pending calls with `QUORATE_CLOSED`. It's safe to call this more than once.
   */
  async close(): Promise<void> {
    if (this.#closeHooks.size > 0 && !this.signal.aborted) {
      await Promise.allSettled(Array.from(this.#closeHooks, async (hook) => hook()));
    }
    this.#copies.close();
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
    // Pass the timeout on so that the node doesn't keep waiting after the client has given up. With
    // `minIndex`, halve it so that QUORATE_MEMBER_BEHIND arrives in time for the client to retry.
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

  /** Implements a change feed as a series of watches that share a single status listener. */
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

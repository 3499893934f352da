// The proposals and reads of the application's thread. The worker decides them, but they end only
// when this thread has applied the entries that the worker has sent before their result.
//
// Otherwise a read would miss acknowledged writes. And the call layer would take a proposal that
// ends before its batch is applied for a skipped batch, and report that its calls had no effect.

import type { Clock, Outcome } from "@quorate/contracts";
import { aborted, TimeSlicer } from "@quorate/contracts/internal";
import type { CallOptions, Consistency, Proposed, Queried, QueryOptions } from "@quorate/raft";
import {
  busy,
  mayForward,
  outcomeUnknown,
  ReadBudget,
  readTimeout,
  tooOld,
  Waiting,
} from "@quorate/raft/internal";
import type { Call } from "@quorate/state";
import { emptyQuery } from "@quorate/state/protocol";
import type { LocalReplica, Task } from "./local-replica.ts";
import { scalarsOf, withOwnBuffer } from "./port-values.ts";
import type { Confirmed, ToWorker } from "./protocol.ts";
import type { LeaseReader } from "./shared-lease.ts";

type CallsParts = {
  readonly id: () => string;
  readonly maxPendingReads: () => number;
  readonly isLeader: () => boolean;
  readonly lease: LeaseReader;
  readonly replica: LocalReplica;
  readonly channel: ToWorker;
  readonly clock: Clock;
};

/** A call that the worker has decided. `outcome` is that of an error during its further wait. */
type Decided<Value> = {
  readonly startMs: number;
  readonly options: CallOptions;
  readonly outcome: Outcome;
  readonly finish: () => Value;
  readonly timeout: (timeoutMs: number) => Error;
};

/** Its methods are like those of `RaftNode`, with checked arguments. */
export class RemoteCalls {
  readonly #parts: CallsParts;
  readonly #budget: ReadBudget;
  readonly #slicer: TimeSlicer;
  #waitingCalls = 0;

  constructor(parts: CallsParts) {
    this.#parts = parts;
    this.#budget = new ReadBudget(parts.clock);
    this.#slicer = new TimeSlicer(parts.clock);
  }

  async propose(data: Uint8Array, options: CallOptions): Promise<Proposed<undefined>> {
    const { channel, clock } = this.#parts;
    const startMs = clock.now();
    const request = { data: withOwnBuffer(data), options: scalarsOf(options) };
    const proposed = await channel.call("propose", request, { signal: options.signal });
    return this.#whenApplied({
      startMs,
      options,
      outcome: "unknown",
      finish: () => proposed,
      timeout: (timeoutMs) => outcomeUnknown(`the command was not applied within ${timeoutMs} ms`),
    });
  }

  /** A stale read without `maxAgeMs` needs no message, and neither does a read under the lease. */
  query(query: Call, options: QueryOptions): Queried<unknown> | Promise<Queried<unknown>> {
    if (!this.#isLocal(options)) return this.#askWorker(query, options);
    const { replica } = this.#parts;
    const { consistency = "linearizable" } = options;
    const { index, term } = replica.last;
    return { result: replica.query(query), index, term, consistency };
  }

  /** True if a read of this level that begins now may use the present state, without any wait. */
  isCurrent(consistency: Consistency): boolean {
    const { replica, lease } = this.#parts;
    return (
      replica.isCurrent && lease.covers(replica.last.index, consistency) && this.#budget.take()
    );
  }

  #isLocal(options: QueryOptions): boolean {
    const { replica, isLeader } = this.#parts;
    const { consistency = "linearizable" } = options;
    if (replica.last.index < (options.minIndex ?? 0)) return false;
    if (consistency === "stale") return options.maxAgeMs === undefined && replica.isCurrent;
    return (mayForward(options) || isLeader()) && this.isCurrent(consistency);
  }

  async #askWorker(query: Call, options: QueryOptions): Promise<Queried<unknown>> {
    const { id, replica, channel, clock } = this.#parts;
    const { signal, minIndex = 0 } = options;
    const startMs = clock.now();
    const confirming = channel.call("query", scalarsOf(options), { signal, outcome: "none" });
    // An empty query already stands for all SQL reads of a turn, so it waits for no others.
    if (query.path === emptyQuery.path && minIndex === 0) channel.flush();
    const confirmed = await confirming;
    const read: Decided<Queried<unknown>> = {
      startMs,
      options,
      outcome: "none",
      finish: () => this.#respond(query, confirmed, options),
      timeout: (timeoutMs) =>
        readTimeout(id(), { timeoutMs, minIndex, lastApplied: replica.last.index }),
    };
    return this.#slicer.run(() => this.#readWhenApplied(read));
  }

  #readWhenApplied<Value>(read: Decided<Value>): Value | Promise<Value> {
    // The worker no longer counts this read, so its limit does not protect a replica that is stuck.
    if (this.#waitingCalls >= this.#parts.maxPendingReads()) throw busy("reads");
    return this.#whenApplied(read);
  }

  /**
   * The worker has confirmed the read after it began, with a majority or under its lease. So that
   * state and every later one are valid for it, however late the query runs.
   */
  #respond(query: Call, confirmed: Confirmed, options: QueryOptions): Queried<unknown> {
    const { id, replica, clock } = this.#parts;
    const { consistency, contactAtMs } = confirmed;
    const { maxAgeMs = Infinity } = options;
    replica.advanceTo(confirmed);
    const result = replica.query(query);
    // This thread may have been blocked since the worker checked the age.
    const ageMs = contactAtMs === undefined ? 0 : clock.now() - contactAtMs;
    if (ageMs > maxAgeMs) throw tooOld(id(), { ageMs, maxAgeMs });
    const { index, term } = replica.last;
    return { result, index, term, consistency };
  }

  #whenApplied<Value>(call: Decided<Value>): Value | Promise<Value> {
    const { replica, clock } = this.#parts;
    if (replica.isCurrent) return call.finish();
    const { signal } = call.options;
    if (signal?.aborted === true) throw aborted(signal.reason, call.outcome);

    const caller = new Waiting<Value>(call.startMs, call.options, call.outcome);
    const onDeadline = () => caller.reject(call.timeout(caller.timeoutMs));
    const hasDeadline = Number.isFinite(caller.deadlineMs);
    const cancelTimer = hasDeadline ? clock.schedule(caller.deadlineMs, onDeadline) : undefined;
    const task: Task = {
      run() {
        try {
          caller.resolve(call.finish());
        } catch (error) {
          caller.reject(error);
        }
      },
      onStop: (error) => caller.reject(error(call.outcome)),
    };
    replica.add(task);
    this.#waitingCalls += 1;
    return caller.promise.finally(() => {
      this.#waitingCalls -= 1;
      cancelTimer?.();
      replica.remove(task);
    });
  }
}

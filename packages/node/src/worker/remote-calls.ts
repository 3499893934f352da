// Handles proposals and reads on the application thread. The worker decides their outcome, but they
// don't complete until this thread has applied every entry that the worker sent before the result.
//
// Otherwise a read could miss acknowledged writes. Also, if a proposal completed before its batch
// was applied, the call layer would assume that the batch had been skipped and wrongly report that
// its calls had no effect.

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

/**
 * A call whose result has arrived from the worker. `outcome` is used for any error that occurs
 * while the call waits for the replica to catch up.
 */
type Decided<Value> = {
  readonly startMs: number;
  readonly options: CallOptions;
  readonly outcome: Outcome;
  readonly finish: () => Value;
  readonly timeout: (timeoutMs: number) => Error;
};

/**
 * Implements the `RaftNode` proposal and read methods. Arguments must already have been validated.
 */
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
      timeout: (timeoutMs) => outcomeUnknown(`the command wasn't applied within ${timeoutMs} ms`),
    });
  }

  /**
   * Runs a query. Stale reads without `maxAgeMs` and reads covered by the lease skip the round trip
   * to the worker.
   */
  query(query: Call, options: QueryOptions): Queried<unknown> | Promise<Queried<unknown>> {
    if (!this.#isLocal(options)) return this.#askWorker(query, options);
    const { replica } = this.#parts;
    const { consistency = "linearizable" } = options;
    const { index, term } = replica.last;
    return { result: replica.query(query), index, term, consistency };
  }

  /**
   * Returns true if a read starting now at this consistency level can use the current state without
   * waiting.
   */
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
    // An empty query already represents all the SQL reads in this event loop turn, so there's
    // nothing to gain from batching it or its result.
    const isUrgent = query.path === emptyQuery.path && minIndex === 0;
    const bounds = { signal, outcome: "none", isUrgent } as const;
    const confirmed = await channel.call("query", scalarsOf(options), bounds);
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
    // Enforce the pending read limit here too. The worker has stopped counting this read, so reads
    // could otherwise pile up behind a stuck replica.
    if (this.#waitingCalls >= this.#parts.maxPendingReads()) throw busy("reads");
    return this.#whenApplied(read);
  }

  /**
   * Runs the query for a confirmed read. The worker confirmed the read after it started, using
   * either a majority or its lease, so it's safe to serve from the confirmed state or any later
   * one, no matter how late the query runs.
   */
  #respond(query: Call, confirmed: Confirmed, options: QueryOptions): Queried<unknown> {
    const { id, replica, clock } = this.#parts;
    const { consistency, contactAtMs } = confirmed;
    const { maxAgeMs = Infinity } = options;
    replica.advanceTo(confirmed);
    const result = replica.query(query);
    // Check the age again, because this thread may have been blocked since the worker checked it.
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

// Routes reads to the local database file and writes to the leader. The router works with raw
// SQLite values; `Database` and the libsql client are thin layers on top of it.

import { AsyncLocalStorage } from "node:async_hooks";
import { type Clock, codeOf, isQuorateError, QuorateError } from "@quorate/contracts";
import { aborted, TimeSlicer } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import { measure, stopped } from "@quorate/raft/internal";
import { encodePayload, ticketId, type Work } from "../engine/requests.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import type { KillableReads } from "../killable/killable-reads.ts";
import type { Repair } from "../repair/repair.ts";
import { rejected } from "../sql/errors.ts";
import { beginsLikeWrite } from "../sql/categories.ts";
import type { Result, Statement } from "../sql/statement.ts";
import { SqlWatches } from "../watches/sql-watches.ts";
import type { LeaderLink, SendOptions } from "./leader-link.ts";
import { LockSession } from "./lock-session.ts";
import { checkNotWithdrawn } from "./nested-calls.ts";
import { OpenTransaction } from "./open-transaction.ts";
import { ReadTransaction } from "./read-transaction.ts";
import { SqlSpans } from "./sql-spans.ts";
import { StartGate } from "./start-gate.ts";
import { LOCAL_CLIENT, type Position, StrayWrites } from "./stray-writes.ts";
import { WriteSequence } from "./write-sequence.ts";

export type ReadOptions = CallOptions & {
  /**
   * If true, a read runs in a child process, which is killed if the read times out or is aborted.
   */
  readonly isKillable?: boolean;
  /** Defaults to the database's consistency level. */
  readonly consistency?: SqlConsistency | undefined;
  /** If set, this replaces `consistency`. */
  readonly sharedConfirmation?: SharedConfirmation | undefined;
};

/**
 * Lets a caller that blocks on each read reuse one confirmation for as long as the node holds a
 * lease. The caller must reset `isConfirmed` before it reads on behalf of a newer request. An
 * asynchronous caller can't know when that is, so it must never use this.
 */
export type SharedConfirmation = { isConfirmed: boolean };

/**
 * The values of the `consistency` option. A third level, stale reads, is available through
 * `db.stale`.
 */
export type SqlConsistency = "lease" | "linearizable";

type Parts = {
  readonly link: LeaderLink;
  readonly engine: SqlEngine;
  readonly repair: Repair;
  /** Undefined when running in virtual time, where all reads run on the current thread. */
  readonly killable: KillableReads | undefined;
  readonly clock: Clock;
  readonly runId: string;
  readonly consistency: SqlConsistency | undefined;
};

export class StatementRouter {
  readonly link: LeaderLink;
  readonly clock: Clock;
  readonly consistency: SqlConsistency;
  /** The level that the user set, or undefined if `consistency` is just the default. */
  readonly chosenConsistency: SqlConsistency | undefined;
  readonly gate: StartGate;
  readonly strayWrites: StrayWrites;
  readonly watches: SqlWatches;
  readonly #engine: SqlEngine;
  readonly #repair: Repair;
  readonly #killable: KillableReads | undefined;
  readonly #spans: SqlSpans;
  readonly #readSlicer: TimeSlicer;
  /** The transaction whose callback is running in the current async context. */
  readonly #inCallback = new AsyncLocalStorage<OpenTransaction>();
  readonly #runId: string;
  #idCount = 0;
  /** A leadership check shared by all reads issued in the same event loop turn. */
  #nextConfirmation: Promise<void> | undefined;

  constructor({ link, engine, repair, killable, clock, runId, consistency }: Parts) {
    this.link = link;
    this.consistency = consistency ?? "linearizable";
    this.chosenConsistency = consistency;
    this.gate = new StartGate(link, clock);
    this.strayWrites = new StrayWrites(link, clock);
    this.watches = new SqlWatches({ node: link.node, engine, repair, gate: this.gate, clock });
    this.#engine = engine;
    this.#repair = repair;
    this.#killable = killable;
    this.clock = clock;
    this.#spans = new SqlSpans(link.node);
    this.#readSlicer = new TimeSlicer(clock);
    this.#runId = runId;
  }

  /** True when called from inside the callback of an open transaction. */
  get isInCallback(): boolean {
    return this.#inCallback.getStore()?.isOpen === true;
  }

  /** Runs statements atomically and linearizably. They can be reads or writes. */
  run(
    work: Work,
    options: SendOptions & ReadOptions = {},
    position: Position = this.strayWrites.positionOf(LOCAL_CLIENT),
  ): Promise<readonly Result[]> {
    return this.#spans.around(work.statements, (traceparent) =>
      this.#run(work, traceparent === undefined ? options : { ...options, traceparent }, position),
    );
  }

  /** Performs a linearizable read. Rejects with `SQLITE_READONLY` if a statement tries to write. */
  read(statements: readonly Statement[], options: ReadOptions = {}): Promise<Result[]> {
    return this.#spans.around(statements, () => this.#read(statements, options));
  }

  /** Reads the locally committed state, which includes all writes made through this node. */
  readStale(statements: readonly Statement[], options: ReadOptions = {}): Promise<Result[]> {
    return this.#spans.around(statements, () =>
      this.gate.pass(options, (remaining) => this.#readStale(statements, remaining)),
    );
  }

  /**
   * Resolves once this node has applied every write that was acknowledged before the call. This
   * doesn't depend on clocks.
   */
  catchUp(options: CallOptions = {}): Promise<void> {
    const { link } = this;
    return this.gate.pass(options, (remaining) => link.node.catchUp(link.boundsOf(remaining)));
  }

  /**
   * Like `catchUp`, but uses the database's read consistency level. A `lease` read resolves
   * immediately if there's a valid lease.
   */
  confirmRead(options: ReadOptions = {}): Promise<void> {
    const shared = options.sharedConfirmation;
    return this.gate.pass(options, (remaining) =>
      shared === undefined ? this.#confirmRead(remaining) : this.#confirmOnce(shared, remaining),
    );
  }

  async #confirmOnce(shared: SharedConfirmation, options: CallOptions): Promise<void> {
    const { link } = this;
    // Never start from an existing lease, because the host may have been paused since it got it.
    const consistency = shared.isConfirmed ? "lease" : "linearizable";
    if (!link.node.tryAdmitLocalRead(consistency)) {
      await link.node.catchUp({ consistency, requestsLease: true, ...link.boundsOf(options) });
    }
    shared.isConfirmed = true;
  }

  #confirmRead(options: ReadOptions): Promise<void> {
    const { link } = this;
    const { consistency = this.consistency } = options;
    const isAborted = options.signal?.aborted === true;
    if (!isAborted && link.node.tryAdmitLocalRead(consistency)) return Promise.resolve();
    const hasOwnBounds = options.timeoutMs !== undefined || options.signal !== undefined;
    if (hasOwnBounds || consistency !== this.consistency) {
      return link.node.catchUp({ consistency, ...link.boundsOf(options) });
    }
    // Reads can only share a leadership check that hasn't been sent yet. A check that started
    // before the read began wouldn't guarantee fresh data.
    if (this.#nextConfirmation === undefined) {
      const { promise, resolve } = Promise.withResolvers<void>();
      // Call `defer` outside the promise executor. Otherwise a stack overflow here would be cached
      // as a rejected promise and fail every later read.
      this.clock.defer(resolve);
      this.#nextConfirmation = promise.then(() => {
        this.#nextConfirmation = undefined;
        return link.node.catchUp({ consistency, ...link.boundsOf({}) });
      });
    }
    return this.#nextConfirmation;
  }

  /** Creates a transaction. Nothing is sent to the leader until the first statement runs. */
  begin(options: CallOptions = {}, client: string = LOCAL_CLIENT): OpenTransaction {
    const { strayWrites } = this;
    const atBegin = strayWrites.positionOf(client);
    let position: Position | undefined;
    const open: OpenTransaction = new OpenTransaction({
      session: this.newLockSession(),
      spans: this.#spans.begin(),
      options,
      admit: (send) => {
        position ??= strayWrites.positionOfOpen(open) ?? atBegin;
        return strayWrites.run(position, options, (remaining) => this.gate.pass(remaining, send));
      },
    });
    return open;
  }

  /** Creates a read-only transaction on the local database file. */
  beginRead(options: ReadOptions = {}): ReadTransaction {
    return new ReadTransaction(this.#spans.begin(), async () => {
      await this.confirmRead(options);
      const bounds = this.link.boundsOf(options);
      const killable = options.isKillable === true ? this.#killable : undefined;
      const open = () => killable?.openView(bounds) ?? this.#engine.openView();
      return this.#repair.whenIntact(open, bounds);
    });
  }

  /**
   * Runs a transaction's callback. Until `open` ends, any other write that the callback makes
   * through this router is rejected.
   */
  during<Value>(open: OpenTransaction, callback: () => Value): Value {
    const run = () => this.#inCallback.run(open, callback);
    return open.span === undefined ? run() : open.span.activate(run);
  }

  newLockSession(): LockSession {
    this.#checkOutsideOfCallback();
    return new LockSession(this.link, this.#nextId());
  }

  newWriteSequence(): WriteSequence {
    return new WriteSequence(this.#nextId());
  }

  #nextId(): string {
    this.#idCount += 1;
    return ticketId({ nodeId: this.link.node.id, runId: this.#runId }, this.#idCount);
  }

  #run(work: Work, options: SendOptions, position: Position): Promise<readonly Result[]> {
    if (options.idempotencyKey !== undefined) {
      // Record the start time now, because the idempotency key could expire while the write is
      // queued behind one of the client's transactions.
      const keyed = { ...options, start: this.link.node.machine.layer.noteStart() };
      return this.#write(work, keyed, position);
    }
    const mayOnlyRead = work.place !== "migration" && !work.statements.some(beginsLikeWrite);
    if (mayOnlyRead) return this.#readOrWrite(work, options, position);
    return this.#write(work, options, position);
  }

  async #read(statements: readonly Statement[], options: CallOptions): Promise<Result[]> {
    await this.confirmRead(options);
    return this.#readSlicer.run(() => this.#readFile(statements, options));
  }

  #readStale(statements: readonly Statement[], options: CallOptions): Promise<Result[]> {
    const { link } = this;
    return measure(link.node.monitor.measurements.operations.stale, async () => {
      const minIndex = link.unappliedIndex;
      link.node.machine.noteRead();
      // Always await, even if there's nothing to wait for, because the caller may be a user-defined
      // function inside a running statement.
      await (minIndex && link.untilApplied(minIndex, options));
      if (link.unappliedIndex === minIndex) link.unappliedIndex = undefined;
      return this.#readSlicer.run(() => this.#readFile(statements, options));
    });
  }

  #readFile(statements: readonly Statement[], options: ReadOptions): Promise<Result[]> {
    const { node } = this.link;
    checkNotWithdrawn(statements);
    if (node.signal.aborted) throw stopped(node.id, "none", node.signal.reason);
    if (options.signal?.aborted === true) throw aborted(options.signal.reason, "none");
    const bounds = this.link.boundsOf(options);
    const readHere = () => this.#repair.whenIntact(() => this.#engine.read(statements), bounds);
    if (options.isKillable !== true || this.#killable === undefined) return readHere();
    return this.#killable.read({ statements, bounds, readHere });
  }

  async #readOrWrite(
    work: Work,
    options: SendOptions,
    position: Position,
  ): Promise<readonly Result[]> {
    try {
      return await this.#read(work.statements, options);
    } catch (error) {
      if (codeOf(error) !== "SQLITE_READONLY") throw error;
    }
    return this.#write(work, options, position);
  }

  async #write(work: Work, options: SendOptions, position: Position): Promise<readonly Result[]> {
    this.#checkOutsideOfCallback();
    // Give an outer tag the chance to cancel this write. Every write yields here, so their order is
    // preserved.
    await Promise.resolve();
    checkNotWithdrawn(work.statements);
    const send = (remaining: CallOptions) =>
      this.gate.pass(remaining, (left) => this.#send(work, left));
    return this.link.node.observeWrite(this.strayWrites.run(position, options, send));
  }

  async #send(work: Work, options: SendOptions): Promise<readonly Result[]> {
    const payload = encodePayload(work);
    const { chunkBytes, chunkLimitCause } = this.link;
    if (payload.length > chunkBytes && options.idempotencyKey !== undefined) {
      throw tooLargeForKey({ sizeBytes: payload.length, limitBytes: chunkBytes }, chunkLimitCause);
    }
    const { mark } = options;
    // Chunked writes don't carry a sequence mark, so the leader can't order them. Report the write
    // as skipped until the previous one has finished.
    if (payload.length > chunkBytes && mark?.follows === true) return [];
    const results =
      payload.length <= chunkBytes
        ? await this.link.send({ type: "write", ticket: undefined, mark, payload }, options)
        : await this.#writeInChunks(payload, options);
    // The cast is safe because the engine answers `write` with the statements' results.
    return results as Result[];
  }

  /**
   * Sends a large write in chunks. If the leader changes, the upload has to start over because the
   * new leader doesn't have the earlier chunks. We only retry once, in case this write is what's
   * bringing the leaders down.
   */
  async #writeInChunks(payload: Uint8Array, options: SendOptions): Promise<unknown> {
    try {
      return await this.newLockSession().send("write", payload, options);
    } catch (error) {
      if (!isLostByLeader(error)) throw error;
    }
    return this.newLockSession().send("write", payload, options);
  }

  #checkOutsideOfCallback(): void {
    if (!this.isInCallback) return;
    throw rejected(
      "this write would deadlock, because it's inside a `transaction` callback but isn't part " +
        "of that transaction",
      "write through the callback's `tx` argument, or wait until the transaction has finished",
    );
  }
}

/**
 * Chunked writes can't have an idempotency key. Each attempt uses a different ticket, so the leader
 * wouldn't recognize a duplicate.
 */
function tooLargeForKey(
  details: { sizeBytes: number; limitBytes: number },
  limitCause: string | undefined,
): QuorateError {
  const { sizeBytes, limitBytes } = details;
  const size = `a write with an \`idempotencyKey\` is ${sizeBytes} bytes`;
  const excess = `${size}, but the limit is ${limitBytes}`;
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: limitCause === undefined ? excess : `${excess} because ${limitCause}`,
    hint: "split up the write, or store the key in a column with a UNIQUE constraint",
    details,
  });
}

/**
 * Returns true if the leader itself reported the transaction as lost. If the error has a `cause`,
 * the request failed instead, for example by timing out.
 */
function isLostByLeader(error: unknown): boolean {
  const isLost = isQuorateError(error) && error.code === "QUORATE_TRANSACTION_LOST";
  return isLost && error.cause === undefined;
}

// Decides where statements run: reads on this node's file, and writes on the leader. It works
// with the exact values of SQLite. `Database` and the libsql client are thin layers on top of it.

import { AsyncLocalStorage } from "node:async_hooks";
import { type Clock, codeOf, isQuorateError, QuorateError } from "@quorate/contracts";
import { TimeSlicer } from "@quorate/contracts/internal";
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
  /** If true, a read runs in another process, which its timeout or its signal ends. */
  readonly isKillable?: boolean;
  /** Default: the level of the database. */
  readonly consistency?: SqlConsistency | undefined;
};

/** The levels of the option `consistency`. `db.stale` is the third. */
export type SqlConsistency = "lease" | "linearizable";

type Parts = {
  readonly link: LeaderLink;
  readonly engine: SqlEngine;
  readonly repair: Repair;
  /** Undefined in virtual time, where every read runs in this thread. */
  readonly killable: KillableReads | undefined;
  readonly clock: Clock;
  readonly runId: string;
  readonly consistency: SqlConsistency;
};

export class StatementRouter {
  readonly link: LeaderLink;
  readonly clock: Clock;
  readonly consistency: SqlConsistency;
  readonly gate: StartGate;
  readonly strayWrites: StrayWrites;
  readonly watches: SqlWatches;
  readonly #engine: SqlEngine;
  readonly #repair: Repair;
  readonly #killable: KillableReads | undefined;
  readonly #spans: SqlSpans;
  readonly #readSlicer: TimeSlicer;
  /** The transaction in whose callback the present code runs. */
  readonly #inCallback = new AsyncLocalStorage<OpenTransaction>();
  readonly #runId: string;
  #idCount = 0;
  /** The confirmation of the leader that the reads of this turn share. */
  #nextConfirmation: Promise<void> | undefined;

  constructor({ link, engine, repair, killable, clock, runId, consistency }: Parts) {
    this.link = link;
    this.consistency = consistency;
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

  /** True if the present code runs in the callback of an open transaction. */
  get isInCallback(): boolean {
    return this.#inCallback.getStore()?.isOpen === true;
  }

  /** Runs statements atomically and linearizably, whether they read or write. */
  run(
    work: Work,
    options: SendOptions & ReadOptions = {},
    position: Position = this.strayWrites.positionOf(LOCAL_CLIENT),
  ): Promise<readonly Result[]> {
    return this.#spans.around(work.statements, (traceparent) =>
      this.#run(work, traceparent === undefined ? options : { ...options, traceparent }, position),
    );
  }

  /** Reads linearizably. Rejects with `SQLITE_READONLY` for a statement that writes. */
  read(statements: readonly Statement[], options: ReadOptions = {}): Promise<Result[]> {
    return this.#spans.around(statements, () => this.#read(statements, options));
  }

  /** Reads this node's committed state, which includes its own writes. */
  readStale(statements: readonly Statement[], options: ReadOptions = {}): Promise<Result[]> {
    return this.#spans.around(statements, () =>
      this.gate.pass(options, (remaining) => this.#readStale(statements, remaining)),
    );
  }

  /** Resolves when this node has every write that was acknowledged before. Relies on no clock. */
  catchUp(options: CallOptions = {}): Promise<void> {
    const { link } = this;
    return this.gate.pass(options, (remaining) => link.node.catchUp(link.boundsOf(remaining)));
  }

  /** Like `catchUp`, at the level of this database's reads. Under a lease, it resolves at once. */
  confirmRead(options: ReadOptions = {}): Promise<void> {
    return this.gate.pass(options, (remaining) => this.#confirmRead(remaining));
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
    // A read must not join a confirmation that was requested before that read began.
    if (this.#nextConfirmation === undefined) {
      const { promise, resolve } = Promise.withResolvers<void>();
      // In a promise's executor, an overflow of the stack would be kept for all later reads.
      this.clock.defer(resolve);
      this.#nextConfirmation = promise.then(() => {
        this.#nextConfirmation = undefined;
        return link.node.catchUp({ consistency, ...link.boundsOf({}) });
      });
    }
    return this.#nextConfirmation;
  }

  /** Returns a transaction. It sends nothing until its first statement. */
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

  /** Returns a read-only transaction on this node's file. */
  beginRead(options: ReadOptions = {}): ReadTransaction {
    return new ReadTransaction(this.#spans.begin(), async () => {
      await this.confirmRead(options);
      const bounds = this.link.boundsOf(options);
      const killable = options.isKillable === true ? this.#killable : undefined;
      const open = () => killable?.openView(bounds) ?? this.#engine.openView();
      return this.#repair.whenIntact(open, bounds);
    });
  }

  /** Calls `callback`, in which other writes of this router are rejected while `open` is open. */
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
      // The key may expire while the write waits for a transaction of its client.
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
      // The `await` is needed in any case: the caller may be a function inside a running statement.
      await (minIndex && link.untilApplied(minIndex, options));
      if (link.unappliedIndex === minIndex) link.unappliedIndex = undefined;
      return this.#readSlicer.run(() => this.#readFile(statements, options));
    });
  }

  #readFile(statements: readonly Statement[], options: ReadOptions): Promise<Result[]> {
    const { node } = this.link;
    checkNotWithdrawn(statements);
    if (node.signal.aborted) throw stopped(node.id, "none", node.signal.reason);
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
    // An outer tag may still withdraw this write. All writes wait here, so they keep their order.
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
    // Chunks carry no mark, so such a write is skipped here until its predecessor has ended.
    if (payload.length > chunkBytes && mark?.follows === true) return [];
    const results =
      payload.length <= chunkBytes
        ? await this.link.send({ type: "write", ticket: undefined, mark, payload }, options)
        : await this.#writeInChunks(payload, options);
    // The engine returns the results of a write.
    return results as Result[];
  }

  /**
   * A new leader lacks the chunks that its predecessor has received, so the write begins again.
   * It does so only once, because the write itself may be what stops each leader.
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
      "a write inside the callback of transaction would wait for that transaction forever",
      "write with the argument of the callback, or write after the transaction",
    );
  }
}

/** Each attempt has another ticket, so the leader would not recognise a duplicate. */
function tooLargeForKey(
  details: { sizeBytes: number; limitBytes: number },
  limitCause: string | undefined,
): QuorateError {
  const { sizeBytes, limitBytes } = details;
  const size = `a write with an idempotencyKey has ${sizeBytes} bytes`;
  const excess = `${size}, the limit is ${limitBytes}`;
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: limitCause === undefined ? excess : `${excess}, because ${limitCause}`,
    hint: "split the write, or store the key in a column with a UNIQUE constraint",
    details,
  });
}

/** An error with a cause stands for a failed request, such as one that has used up its timeout. */
function isLostByLeader(error: unknown): boolean {
  const isLost = isQuorateError(error) && error.code === "QUORATE_TRANSACTION_LOST";
  return isLost && error.cause === undefined;
}

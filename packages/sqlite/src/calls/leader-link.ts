// Sends requests to the SQL engine on the leader. The local node handles forwarding and retries,
// and ensures that each request is applied exactly once.

import type { StateCallOptions } from "@quorate/node";
import type { DatabaseNode } from "@quorate/node/internal";
import type { CallOptions } from "@quorate/raft";
import { withRemoval } from "@quorate/raft/internal";
import { type CallResult, traceparentsOf } from "@quorate/state/protocol";
import { unwrap } from "../engine/completions.ts";
import { encodePayload, encodeRequest, OVERHEAD_BYTES } from "../engine/requests.ts";
import type { SequenceMark, SqlRequest } from "../engine/requests.ts";
import type { Fence } from "../replication/summary.ts";

export type { DatabaseNode };

/**
 * Request options, including the caller's trace context and the write's position within its
 * session.
 */
export type SendOptions = StateCallOptions & {
  readonly traceparent?: string | undefined;
  readonly mark?: SequenceMark | undefined;
};

/** The `openDatabase` options of the same name. */
type Defaults = {
  readonly timeoutMs: number;
  readonly statementHangMs: number;
  readonly allowsLongWrites: boolean;
};

/** Larger messages would delay the Raft messages queued behind them. */
const MAX_CHUNK_BYTES = 512 * 1024;

export class LeaderLink {
  readonly node: DatabaseNode;
  /** The maximum number of payload or result bytes in a single message. */
  readonly chunkBytes: number;
  /** Explains why `chunkBytes` is lower than usual, if the transport and codec have limited it. */
  readonly chunkLimitCause: string | undefined;
  /** The log index of this node's latest write, if the node hasn't applied that write yet. */
  unappliedIndex: number | undefined;
  /** Attached to every request. Only set it once this process holds the fence. */
  fencingToken: number | undefined;
  readonly statementHangMs: number;
  readonly #timeoutMs: number;
  readonly #allowsLongWrites: boolean;

  constructor(node: DatabaseNode, { timeoutMs, statementHangMs, allowsLongWrites }: Defaults) {
    const roomBytes = node.raft.limits.maxCommandBytes - OVERHEAD_BYTES;
    this.node = node;
    this.chunkBytes = Math.max(1, Math.min(MAX_CHUNK_BYTES, roomBytes));
    this.chunkLimitCause = roomBytes < MAX_CHUNK_BYTES ? node.raft.commandLimitCause : undefined;
    this.#timeoutMs = timeoutMs;
    this.statementHangMs = statementHangMs;
    this.#allowsLongWrites = allowsLongWrites;
  }

  /** The timeout for migrations run by third-party tools, which have no way to pass options. */
  get migrationTimeoutMs(): number {
    return Math.max(this.#timeoutMs, this.statementHangMs);
  }

  /**
   * Until this time on the node's clock, we assume that an unresponsive leader is busy with a long
   * write. It's one default timeout after the write was last known to be in progress.
   */
  get busyUntilMs(): number {
    return this.node.machine.longWork.longWriteAtMs + this.#timeoutMs;
  }

  /** Returns a call's timeout and signal, filling in the default timeout if none was given. */
  boundsOf({ timeoutMs = this.#timeoutMs, signal }: CallOptions): CallOptions {
    return signal === undefined ? { timeoutMs } : { timeoutMs, signal };
  }

  /** Sends a request to the leader and resolves with its result, or rejects with its error. */
  send(request: SqlRequest, options: SendOptions): Promise<unknown> {
    const sending = this.#send(request, options);
    // Only report commits here. The router reports other writes itself, because they may have to
    // wait before they're sent.
    return request.type === "commit" ? this.node.observeWrite(sending) : sending;
  }

  /**
   * Asks the leader to record `fence`. This also resolves if another request got there first, so
   * check the catalog to see who won.
   */
  async raiseFence(fence: Fence, options: CallOptions): Promise<void> {
    await this.send({ type: "fence", ticket: undefined, payload: encodePayload(fence) }, options);
  }

  async #send(request: SqlRequest, options: SendOptions): Promise<unknown> {
    const bounds = this.boundsOf(options);
    const { ticket } = request;
    // Don't batch the lock holder's requests with others, which may be blocked waiting for the
    // write lock.
    const isForwardedSeparately = ticket !== undefined;
    // The leader only assigns a token to a ticket when it grants the lock.
    const holdsLock = ticket !== undefined && ticket.token !== 0;
    const limitMs = this.#limitMsOf(options);
    const traceparents = traceparentsOf(options.traceparent);
    const body = encodeRequest(request, this.fencingToken);
    const call = { body, isForwardedSeparately, holdsLock, limitMs, traceparents };
    // Never extend a fence request's timeout, because the request is only valid for a short time.
    const isPatient = this.#allowsLongWrites && request.type !== "fence";
    const extendTimeout = isPatient ? this.#extendTimeout : undefined;
    let result: CallResult;
    try {
      result = await this.node.callDatabase(call, { ...options, ...bounds, extendTimeout });
    } catch (error) {
      throw this.node.monitor.names.inError(withRemoval(error, this.node.raft));
    }
    const mustWait = result.index > 0 && !this.#hasConfirmed(result);
    if (mustWait) await this.#awaitOwnWrite(result.index, bounds);
    return unwrap(result);
  }

  /** Resolves once this node has applied the log up to `minIndex`. */
  untilApplied(minIndex: number, options: CallOptions): Promise<void> {
    return this.node.catchUp({ consistency: "stale", minIndex, ...this.boundsOf(options) });
  }

  /** Returns how long a write is allowed to block the leader. The limit is always finite. */
  #limitMsOf({ timeoutMs }: CallOptions): number {
    if (this.#allowsLongWrites || timeoutMs === Infinity) return this.statementHangMs;
    return timeoutMs ?? Math.min(this.#timeoutMs, this.statementHangMs);
  }

  /**
   * Keeps a call waiting while the leader is working on a long write. Simply using a longer timeout
   * would also block the application for minutes whenever the cluster is down. The extensions stop
   * eventually, because someone else's transaction could run long statements forever.
   */
  readonly #extendTimeout = (timeoutMs: number): number =>
    timeoutMs < this.#timeoutMs + this.statementHangMs ? this.busyUntilMs : -Infinity;

  /**
   * Returns true if this node executed the request as leader, and has therefore already applied it.
   * Being leader now isn't enough, because a result from the previous leader can arrive after this
   * node is elected.
   */
  #hasConfirmed({ term, replayed }: CallResult): boolean {
    return term === this.node.machine.layer.leadingTerm && !replayed;
  }

  /** Waits until the write is visible to stale reads on this node. */
  async #awaitOwnWrite(minIndex: number, bounds: CallOptions): Promise<void> {
    try {
      await this.untilApplied(minIndex, bounds);
    } catch {
      // The write has already committed, so don't fail the call. Make the next stale read wait for
      // the write instead.
      this.unappliedIndex = Math.max(minIndex, this.unappliedIndex ?? 0);
    }
  }
}

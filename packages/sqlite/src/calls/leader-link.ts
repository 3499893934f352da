// Sends requests to the engine on the leader. The node forwards and retries them, so that each
// takes effect once.

import type { StateCallOptions } from "@quorate/node";
import type { DatabaseNode } from "@quorate/node/internal";
import type { CallOptions } from "@quorate/raft";
import { withRemoval } from "@quorate/raft/internal";
import { type CallResult, traceparentsOf } from "@quorate/state/protocol";
import { unwrap } from "../engine/completions.ts";
import { encodeRequest, OVERHEAD_BYTES } from "../engine/requests.ts";
import type { SequenceMark, SqlRequest } from "../engine/requests.ts";

export type { DatabaseNode };

/** The options of a request, with the caller's span and its place among a session's writes. */
export type SendOptions = StateCallOptions & {
  readonly traceparent?: string | undefined;
  readonly mark?: SequenceMark | undefined;
};

/** The options of `openDatabase` with these names. */
type Defaults = { readonly timeoutMs: number; readonly statementHangMs: number };

/** A larger message would delay the messages of Raft behind it. */
const MAX_CHUNK_BYTES = 512 * 1024;

export class LeaderLink {
  readonly node: DatabaseNode;
  /** The most bytes of a payload or of a result in one message. */
  readonly chunkBytes: number;
  /** Defined if the transport and its codec have lowered `chunkBytes`. */
  readonly chunkLimitCause: string | undefined;
  /** The index of this node's latest write, while this node has not applied it. */
  unappliedIndex: number | undefined;
  readonly #timeoutMs: number;
  readonly #statementHangMs: number;
  #fencingToken: number | undefined;

  constructor(node: DatabaseNode, { timeoutMs, statementHangMs }: Defaults) {
    const roomBytes = node.raft.limits.maxCommandBytes - OVERHEAD_BYTES;
    this.node = node;
    this.chunkBytes = Math.max(1, Math.min(MAX_CHUNK_BYTES, roomBytes));
    this.chunkLimitCause = roomBytes < MAX_CHUNK_BYTES ? node.raft.commandLimitCause : undefined;
    this.#timeoutMs = timeoutMs;
    this.#statementHangMs = statementHangMs;
  }

  /** The timeout of a tool's migration, which can pass no options. */
  get migrationTimeoutMs(): number {
    return Math.max(this.#timeoutMs, this.#statementHangMs);
  }

  /** Returns the options of a call with the default timeout. */
  boundsOf({ timeoutMs = this.#timeoutMs, signal }: CallOptions): CallOptions {
    return signal === undefined ? { timeoutMs } : { timeoutMs, signal };
  }

  /** Resolves with the result, or rejects with the error of the request. */
  send(request: SqlRequest, options: SendOptions): Promise<unknown> {
    const sending = this.#send(request, options);
    // The router reports the other writes, which may wait before they are sent.
    return request.type === "commit" ? this.node.observeWrite(sending) : sending;
  }

  /** Adds `token` to all later requests. Resolves when no request with a lower one can write. */
  async fence(token: number, options: CallOptions): Promise<void> {
    this.#fencingToken = token;
    await this.send({ type: "fence", ticket: undefined, payload: new Uint8Array(0) }, options);
  }

  async #send(request: SqlRequest, options: SendOptions): Promise<unknown> {
    const bounds = this.boundsOf(options);
    const { ticket } = request;
    // Other requests may wait for the write lock, so they must not share a message with its holder.
    const travelsAlone = ticket !== undefined;
    // A ticket gets its token together with the lock.
    const holdsLock = ticket !== undefined && ticket.token !== 0;
    const limitMs = this.#limitMsOf(options);
    const traceparents = traceparentsOf(options.traceparent);
    const body = encodeRequest(request, this.#fencingToken);
    const call = { body, travelsAlone, holdsLock, limitMs, traceparents };
    let result: CallResult;
    try {
      result = await this.node.callDatabase(call, { ...options, ...bounds });
    } catch (error) {
      throw this.node.monitor.names.inError(withRemoval(error, this.node.raft));
    }
    const mustWait = result.index > 0 && !this.#hasConfirmed(result);
    if (mustWait) await this.#awaitOwnWrite(result.index, bounds);
    return unwrap(result);
  }

  /** Resolves when this node has applied the log up to `minIndex`. */
  untilApplied(minIndex: number, options: CallOptions): Promise<void> {
    return this.node.catchUp({ consistency: "stale", minIndex, ...this.boundsOf(options) });
  }

  /** Returns for how long a write may block the leader. The result is finite. */
  #limitMsOf({ timeoutMs }: CallOptions): number {
    if (timeoutMs === undefined) return Math.min(this.#timeoutMs, this.#statementHangMs);
    return timeoutMs === Infinity ? this.#statementHangMs : timeoutMs;
  }

  /**
   * True if this node has run the request as its leader, and so has applied it. Leading is not
   * enough: the result of the previous leader can arrive after this node's election.
   */
  #hasConfirmed({ term, replayed }: CallResult): boolean {
    return term === this.node.machine.layer.leadingTerm && !replayed;
  }

  /** Waits until stale reads of this node include the write. */
  async #awaitOwnWrite(minIndex: number, bounds: CallOptions): Promise<void> {
    try {
      await this.untilApplied(minIndex, bounds);
    } catch {
      // The write is committed, so its call must not fail. The next stale read waits instead.
      this.unappliedIndex = Math.max(minIndex, this.unappliedIndex ?? 0);
    }
  }
}

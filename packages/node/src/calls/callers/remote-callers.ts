// Cancels forwarded calls that are waiting on this leader once their callers have gone away.
//
// Without this, each transaction queued by a dead follower would acquire the write lock in turn and
// hold it until the idle timeout. A call is therefore only kept while its follower sends
// keep-alives, which covers followers that are killed, closed, paused, partitioned, restarted or
// removed.

import type { Clock, QuorateError } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import { DEFAULT_TIMEOUT_MS, outcomeUnknown } from "@quorate/raft/internal";
import { decodeCompletion, type Request, resultOf } from "@quorate/state/protocol";
import { type EncodedResult, requestIdOf, type Submission } from "../submission.ts";
import { type ShortRequestId, KEEP_ALIVE_MS, type KeepAlive } from "./keep-alives.ts";
import type { LeaderSpans } from "./leader-spans.ts";

export type Reply = EncodedResult | QuorateError;

/**
 * About one second. We count ticks instead of measuring elapsed time because a long-running
 * statement can block the leader, leaving keep-alives from healthy followers unread.
 */
const MAX_SILENT_TICKS = 5;
/**
 * Keep-alives are per session, so they don't cover client calls that only have an idempotency key.
 * We drop such a call once the follower has timed out, just as we would for a directly connected
 * client.
 */
const MAX_SESSIONLESS_TICKS = DEFAULT_TIMEOUT_MS / KEEP_ALIVE_MS;

export class RemoteCallers {
  readonly #clock: Clock;
  /** Maps the requests in each unanswered message to the node that sent them. */
  readonly #messages = new Map<readonly RemoteRequest[], NodeId>();
  #cancelTimer: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(requests: readonly RemoteRequest[], from: NodeId): void {
    this.#messages.set(requests, from);
    this.#planTick();
  }

  delete(requests: readonly RemoteRequest[]): void {
    this.#messages.delete(requests);
  }

  onKeepAlive({ sessions, cancelled }: KeepAlive): void {
    const cancelledKeys = new Set(cancelled.map(keyOf));
    for (const [call, number] of this.#calls()) {
      if (sessions.has(number.session)) call.silentTicks = 0;
      if (cancelledKeys.has(keyOf(number))) call.cancel();
    }
  }

  /**
   * Cancels a peer's calls immediately instead of waiting for it to miss keep-alives. If the
   * follower is still alive, it will resend them.
   */
  onDisconnected(peer: NodeId): void {
    for (const [requests, from] of this.#messages) {
      if (from !== peer) continue;
      for (const request of requests) request.cancel();
    }
  }

  close(): void {
    this.#cancelTimer?.();
  }

  #planTick(): void {
    const clock = this.#clock;
    this.#cancelTimer ??= clock.schedule(clock.now() + KEEP_ALIVE_MS, () => this.#tick());
  }

  #tick(): void {
    this.#cancelTimer = undefined;
    for (const requests of this.#messages.keys()) {
      for (const request of requests) {
        request.silentTicks += 1;
        if (request.silentTicks >= maxSilentTicksOf(request)) request.cancel();
      }
    }
    if (this.#messages.size > 0) this.#planTick();
  }

  /** Yields the pending calls that belong to a session. */
  *#calls(): Generator<[RemoteRequest, ShortRequestId]> {
    for (const requests of this.#messages.keys()) {
      for (const request of requests) {
        const number = requestIdOf(request);
        if (number !== undefined) yield [request, number];
      }
    }
  }
}

/** A request forwarded by another node. Guarantees that the reply is only delivered once. */
export class RemoteRequest implements Submission {
  readonly request: Request;
  readonly isFromNode: boolean;
  isCancelled = false;
  silentTicks = 0;
  spans: LeaderSpans | undefined;
  #onReply: ((reply: Reply) => void) | undefined;

  constructor(
    request: Request,
    onReply: (reply: Reply) => void,
    { isFromNode = true }: { readonly isFromNode?: boolean } = {},
  ) {
    this.request = request;
    this.isFromNode = isFromNode;
    this.#onReply = onReply;
  }

  onResult(result: EncodedResult): void {
    this.spans?.onResult(resultOf(decodeCompletion(result.completion), result, result.replayed));
    this.#reply(result);
  }

  onFailure(error: QuorateError): void {
    this.spans?.onFailure(error);
    this.#reply(error);
  }

  /**
   * Cancels the request and replies immediately, so that it doesn't hold up the response to the
   * other requests in its message.
   */
  cancel(): void {
    if (this.#onReply === undefined) return;
    this.isCancelled = true;
    // The outcome has to be `unknown`, because the request may already have run and be waiting to
    // commit.
    this.onFailure(
      outcomeUnknown("the leader lost contact with the caller while the call was pending"),
    );
  }

  #reply(reply: Reply): void {
    this.#onReply?.(reply);
    this.#onReply = undefined;
    this.spans = undefined;
  }
}

function maxSilentTicksOf({ request }: RemoteRequest): number {
  // Session requests are never blocked by an engine.
  if (request.type !== "call") return Infinity;
  return request.requestId === undefined ? MAX_SESSIONLESS_TICKS : MAX_SILENT_TICKS;
}

function keyOf({ session, sequence }: ShortRequestId): string {
  return `${session}/${sequence}`;
}

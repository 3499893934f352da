// Drops the forwarded calls that wait on this leader when their callers are gone.
//
// Otherwise each waiting transaction of a dead follower would get the write lock in turn, and keep
// it until its idle limit. So a call waits only while its follower sends keep-alives. That one rule
// covers a follower that is killed, closed, paused, cut off, restarted or removed.

import type { Clock, QuorateError } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import { outcomeUnknown } from "@quorate/raft/internal";
import { decodeCompletion, type Request, resultOf } from "@quorate/state/protocol";
import { type EncodedResult, requestIdOf, type Submission } from "../submission.ts";
import { type ShortRequestId, KEEP_ALIVE_MS, type KeepAlive } from "./keep-alives.ts";
import type { LeaderSpans } from "./leader-spans.ts";

/** The leader's reply to one request. */
export type Reply = EncodedResult | QuorateError;

/**
 * About one second. Silence is counted in ticks and not read from the clock: after a long statement
 * of this leader, the keep-alives of healthy followers are still unread.
 */
const MAX_SILENT_TICKS = 5;

export class RemoteCallers {
  readonly #clock: Clock;
  /** The requests of each message that has no response yet, and its sender. */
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
   * Cancels without waiting for missed keep-alives. A follower that is alive sends its calls again.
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
    for (const [call] of this.#calls()) {
      call.silentTicks += 1;
      if (call.silentTicks >= MAX_SILENT_TICKS) call.cancel();
    }
    if (this.#messages.size > 0) this.#planTick();
  }

  /** Skips the requests about sessions, which never wait for an engine. */
  *#calls(): Generator<[RemoteRequest, ShortRequestId]> {
    for (const requests of this.#messages.keys()) {
      for (const request of requests) {
        const number = requestIdOf(request);
        if (number !== undefined) yield [request, number];
      }
    }
  }
}

/** A request that another node has forwarded. It replies exactly once. */
export class RemoteRequest implements Submission {
  readonly request: Request;
  readonly isFromNode = true;
  isCancelled = false;
  silentTicks = 0;
  spans: LeaderSpans | undefined;
  #onReply: ((reply: Reply) => void) | undefined;

  constructor(request: Request, onReply: (reply: Reply) => void) {
    this.request = request;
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

  /** Replies at once, because the other requests of the message wait for this reply. */
  cancel(): void {
    if (this.#onReply === undefined) return;
    this.isCancelled = true;
    // The outcome is not `none`, because the request may have run, and only wait for its commit.
    this.onFailure(outcomeUnknown("the leader lost contact with the caller while the call waited"));
  }

  #reply(reply: Reply): void {
    this.#onReply?.(reply);
    this.#onReply = undefined;
    this.spans = undefined;
  }
}

function keyOf({ session, sequence }: ShortRequestId): string {
  return `${session}/${sequence}`;
}

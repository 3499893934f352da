// Sends keep-alives that tell the leader which forwarded calls still have a caller waiting for
// them. See remote-callers.ts for the leader's side.
//
// Raft heartbeats can't be used for this. The worker thread keeps answering them while the
// application is hung, and after a restart they're answered by a new process that knows nothing
// about the calls.
//
//   keep-alive: type · session count · sessions with waiting calls · cancelled calls

import type { Clock } from "@quorate/contracts";
import { bytesOf, Decoder } from "@quorate/state/internal";
import type { RequestId } from "@quorate/state/protocol";
import { callTypes } from "../../peer-calls.ts";

/** The subset of a request ID that's needed to identify a call. */
export type ShortRequestId = Pick<RequestId, "session" | "sequence">;

export type KeepAlive = {
  readonly sessions: ReadonlySet<number>;
  readonly cancelled: readonly ShortRequestId[];
};

type KeepAliveDependencies = {
  readonly clock: Clock;
  readonly payloadBytes: number;
  /** Returns the sessions that have at least one call awaiting the leader's response. */
  readonly waitingSessions: () => ReadonlySet<number>;
  /** Resolves once the leader acknowledges the message, and rejects if it doesn't. */
  readonly send: (message: Uint8Array) => Promise<unknown>;
};

export const KEEP_ALIVE_MS = 200;
/** The maximum encoded size of a `ShortRequestId`. */
const NUMBER_BYTES = 18;
/**
 * Cancellations beyond this limit are dropped. That's safe because the caller has already been told
 * that the outcome is `unknown`, so the call is allowed to run.
 */
const MAX_CANCELLED = 10_000;

export class KeepAlives {
  readonly #dependencies: KeepAliveDependencies;
  /** Cancellations are resent with every keep-alive until the leader acknowledges them. */
  readonly #cancelled = new Set<ShortRequestId>();
  #cancelTimer: (() => void) | undefined;
  #isSendingSoon = false;
  #isClosed = false;

  constructor(dependencies: KeepAliveDependencies) {
    this.#dependencies = dependencies;
  }

  /** Starts sending periodic keep-alives. They stop automatically when no calls are waiting. */
  start(): void {
    const { clock, waitingSessions } = this.#dependencies;
    this.#cancelTimer ??= clock.schedule(clock.now() + KEEP_ALIVE_MS, () => {
      this.#cancelTimer = undefined;
      if (waitingSessions().size === 0) return;
      void this.#send();
      this.start();
    });
  }

  /**
   * Tells the leader that a caller has given up, without waiting for the next periodic keep-alive.
   */
  cancel(call: ShortRequestId): void {
    if (this.#cancelled.size >= MAX_CANCELLED) return;
    this.#cancelled.add(call);
    if (this.#isSendingSoon) return;
    this.#dependencies.clock.defer(() => {
      this.#isSendingSoon = false;
      if (!this.#isClosed) void this.#send();
    });
    this.#isSendingSoon = true;
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelTimer?.();
  }

  async #send(): Promise<void> {
    const { payloadBytes, waitingSessions, send } = this.#dependencies;
    const cancelled = [...this.#cancelled].slice(0, Math.ceil(payloadBytes / NUMBER_BYTES));
    try {
      await send(encodeKeepAlive({ sessions: waitingSessions(), cancelled }));
      for (const call of cancelled) this.#cancelled.delete(call);
    } catch {
      // It's safe to ignore the failure. The next keep-alive resends the cancellations, and if
      // there isn't one, the leader expires the calls anyway.
    }
  }
}

function encodeKeepAlive({ sessions, cancelled }: KeepAlive): Uint8Array {
  return bytesOf((writer) => {
    writer.values(callTypes.keepAlive, sessions.size, ...sessions);
    for (const { session, sequence } of cancelled) writer.values(session, sequence);
  });
}

/** Throws `QUORATE_INPUT_INVALID/malformedBytes` if the message can't be decoded. */
export function decodeKeepAlive(message: Uint8Array): KeepAlive {
  const reader = new Decoder(message);
  reader.byte(); // skip the message type
  const sessions = new Set<number>();
  for (let left = reader.wholeNumber(0); left > 0; left -= 1) sessions.add(reader.wholeNumber(0));
  const cancelled: ShortRequestId[] = [];
  while (!reader.isAtEnd) {
    cancelled.push({ session: reader.wholeNumber(0), sequence: reader.wholeNumber(0) });
  }
  return { sessions, cancelled };
}

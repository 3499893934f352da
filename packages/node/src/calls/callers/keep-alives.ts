// Tells the leader which forwarded calls still have a caller. Its side is remote-callers.ts.
//
// Raft's heartbeats cannot do that. They continue in the worker while the application hangs, and a
// restarted process responds to them in place of the process that made the calls.
//
//   keep-alive: type · the number of sessions · the sessions that wait · the cancelled calls

import type { Clock } from "@quorate/contracts";
import { bytesOf, Decoder } from "@quorate/state/internal";
import type { RequestId } from "@quorate/state/protocol";
import { callTypes } from "../../peer-calls.ts";

/** The fields of a request id that identify a call. */
export type ShortRequestId = Pick<RequestId, "session" | "sequence">;

export type KeepAlive = {
  readonly sessions: ReadonlySet<number>;
  readonly cancelled: readonly ShortRequestId[];
};

type KeepAliveDependencies = {
  readonly clock: Clock;
  readonly payloadBytes: number;
  /** Returns the sessions with a call that waits for the leader's response. */
  readonly waitingSessions: () => ReadonlySet<number>;
  /** Rejects unless the leader acknowledges the message. */
  readonly send: (message: Uint8Array) => Promise<unknown>;
};

export const KEEP_ALIVE_MS = 200;
/** The most bytes of an encoded `ShortRequestId`. */
const NUMBER_BYTES = 18;
/** Further calls are not cancelled. They may run, which their outcome `unknown` allows. */
const MAX_CANCELLED = 10_000;

export class KeepAlives {
  readonly #dependencies: KeepAliveDependencies;
  /** Each keep-alive repeats these calls until the leader has acknowledged them. */
  readonly #cancelled = new Set<ShortRequestId>();
  #cancelTimer: (() => void) | undefined;
  #isSendingSoon = false;
  #isClosed = false;

  constructor(dependencies: KeepAliveDependencies) {
    this.#dependencies = dependencies;
  }

  /** Sends keep-alives until no call waits. */
  start(): void {
    const { clock, waitingSessions } = this.#dependencies;
    this.#cancelTimer ??= clock.schedule(clock.now() + KEEP_ALIVE_MS, () => {
      this.#cancelTimer = undefined;
      if (waitingSessions().size === 0) return;
      void this.#send();
      this.start();
    });
  }

  /** Reports at once that the caller of a call has given up. */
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
      // The next keep-alive repeats the calls. If none follows, they expire on the leader.
    }
  }
}

function encodeKeepAlive({ sessions, cancelled }: KeepAlive): Uint8Array {
  return bytesOf((writer) => {
    writer.values(callTypes.keepAlive, sessions.size, ...sessions);
    for (const { session, sequence } of cancelled) writer.values(session, sequence);
  });
}

/** Throws `QUORATE_INPUT_INVALID/malformedBytes`. */
export function decodeKeepAlive(message: Uint8Array): KeepAlive {
  const reader = new Decoder(message);
  reader.byte(); // the type of the message
  const sessions = new Set<number>();
  for (let left = reader.wholeNumber(0); left > 0; left -= 1) sessions.add(reader.wholeNumber(0));
  const cancelled: ShortRequestId[] = [];
  while (!reader.isAtEnd) {
    cancelled.push({ session: reader.wholeNumber(0), sequence: reader.wholeNumber(0) });
  }
  return { sessions, cancelled };
}

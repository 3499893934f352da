// The session of a client. Numbers its commands, so that each takes effect once. Commands wait until the session is open.

import { isQuorateError } from "@quorate/contracts";
import {
  CallerSession,
  copyCallOrBatch,
  decodeCallOrBatch,
  encodeCall,
  encodeCloseSession,
  encodeOpenSession,
} from "@quorate/state";
import type { Call, CallResult } from "@quorate/state";
import { type ClientCalls, tooManyCalls } from "./calls.ts";
import { type CallBounds, type CallKind, PendingCall } from "./pending-call.ts";
import { Prerequisite } from "./prerequisite.ts";

/** One command or a batch. */
type Command = Call | readonly Call[];
/** `underWay` counts the calls that have a name and no result. */
type Session = { readonly number: number; readonly caller: CallerSession; underWay: number };

const opening: CallKind = { name: "opening a session", needsLeader: true, effect: "none" };
const keeping: CallKind = { name: "keeping a session", needsLeader: true, effect: "none" };
const KEEPING_MS = 5000;
/** When a session was idle for this long, the last answers are acknowledged, so that the servers discard them. */
const ACKNOWLEDGE_AFTER_MS = 1000;
/** Sessions that a call may lose before it gives up. */
const MAX_LOST_SESSIONS = 3;

/** The numbered calls of one client. Their session is opened by the first one, and replaced when the servers have ended it. */
export class NumberedCalls {
  readonly #calls: ClientCalls;
  #session: Session | undefined;
  readonly #opening: Prerequisite;
  /** Calls named so far: shows whether the session was idle. */
  #named = 0;
  #cancelAcknowledgement: (() => void) | undefined;

  constructor(calls: ClientCalls) {
    this.#calls = calls;
    this.#opening = new Prerequisite(calls, {
      kind: opening,
      request: () => ({ type: "entry", entry: encodeOpenSession() }),
      onAnswer: (answer) => {
        const number = Number(answer);
        this.#session = { number, caller: new CallerSession(number), underWay: 0 };
      },
    });
    calls.signal.addEventListener("abort", () => this.#endSession());
  }

  /** Resolves with the result of a command, which takes effect once. Throws `QUORATE_DATA_INVALID`, or rejects as `PendingCall`. */
  submit(
    kind: CallKind,
    given: Command,
    bounds: CallBounds,
    lostSessions = 0,
  ): Promise<CallResult> {
    // The caller may change its input after this function has returned. A repetition comes from the bytes that were sent.
    const command =
      this.#session === undefined && lostSessions === 0 ? copyCallOrBatch(given) : given;
    const pending = new PendingCall(this.#calls, kind, bounds);
    const send = (): void => {
      if (pending.isOver) return;
      const session = this.#session;
      if (session === undefined) return this.#opening.wait(pending, send);
      const name = session.caller.next();
      if (name === undefined)
        return pending.end(tooManyCalls("too many calls of this client wait for the oldest one"));
      session.underWay += 1;
      this.#named += 1;
      let entry: Uint8Array;
      const onEnd = (error?: unknown): Promise<CallResult> | undefined => {
        if (!this.#settle(session, name.sequence, error) || lostSessions === MAX_LOST_SESSIONS)
          return undefined;
        return this.submit(
          kind,
          decodeCallOrBatch(entry),
          { ...bounds, timeoutMs: pending.leftMs },
          lostSessions + 1,
        );
      };
      // V8 allocates a function that is written in such an assignment in its old generation, where it keeps its call alive.
      pending.onEnd = onEnd;
      try {
        entry = encodeCall(command, name);
        void pending.send({ type: "entry", entry });
      } catch (error) {
        pending.end(error); // the input is not plain data
      }
    };
    send();
    return pending.result;
  }

  #endSession(): void {
    this.#cancelAcknowledgement?.();
    if (this.#session !== undefined) this.#post(encodeCloseSession(this.#session.number));
    this.#session = undefined;
  }

  /** A call has ended. Returns true if it had no effect because its session was lost: it may get a name in another one. */
  #settle(session: Session, sequence: number, error: unknown): boolean {
    const isLost = isQuorateError(error) && error.code === "QUORATE_SESSION_UNKNOWN";
    if (isLost && session === this.#session) this.#session = undefined;
    session.caller.settle(sequence);
    session.underWay -= 1;
    if (session === this.#session && session.underWay === 0) this.#acknowledgeLater(session);
    return isLost && error.outcome === "none";
  }

  /** Each call acknowledges the answers before it. Without a next call, the last ones would be kept until the session ends. */
  #acknowledgeLater(session: Session): void {
    const { clock } = this.#calls;
    const named = this.#named;
    this.#cancelAcknowledgement ??= clock.schedule(clock.now() + ACKNOWLEDGE_AFTER_MS, () => {
      this.#cancelAcknowledgement = undefined;
      if (session !== this.#session || session.underWay > 0) return;
      if (named === this.#named) this.#post(session.caller.keepAlive());
      else this.#acknowledgeLater(session);
    });
  }

  /** Sends an entry without waiting for its result. If it gets lost, the servers discard the session later. */
  #post(entry: Uint8Array): void {
    new PendingCall(this.#calls, keeping, { timeoutMs: KEEPING_MS })
      .send({ type: "entry", entry })
      .catch(() => {});
  }
}

// The session of a client. Numbers its commands, so that each takes effect once. Commands wait until the session is open.

import { type Clock, codeOf, isQuorateError, type QuorateError } from "@quorate/contracts";
import {
  answerOf,
  type Call,
  CallerSession,
  type CallResult,
  encodeCall,
  encodeCloseSession,
  encodeOpenSession,
  type NumberedCall,
} from "@quorate/state";
import { type ClientCalls, tooManyCalls } from "./calls.ts";
import type { CallBounds, CallKind, PendingCall } from "./pending-call.ts";

/** A call that waits for its name. A class for the same reason as `Open` of a connection. */
class UnnamedCall {
  readonly call: Call | readonly Call[];
  readonly pending: PendingCall;
  readonly deadlineMs: number;
  name: NumberedCall | undefined;

  constructor(call: Call | readonly Call[], pending: PendingCall, deadlineMs: number) {
    this.call = call;
    this.pending = pending;
    this.deadlineMs = deadlineMs;
  }
}

type Session = {
  readonly number: number;
  readonly caller: CallerSession;
  /** Calls that have a name and no result. */
  underWay: number;
};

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
  readonly #clock: Clock;
  #session: Session | undefined;
  #isOpening = false;
  #waiting: UnnamedCall[] = [];
  /** Calls named so far: shows whether the session was idle. */
  #named = 0;
  #cancelAcknowledgement: (() => void) | undefined;

  constructor(calls: ClientCalls, clock: Clock) {
    this.#calls = calls;
    this.#clock = clock;
  }

  /** Resolves with the result of a command, which takes effect once. Rejects as `ClientCalls.submit`. */
  async submit(kind: CallKind, call: Call | readonly Call[], bounds: CallBounds): Promise<CallResult> {
    for (let lost = 0; ; lost += 1) {
      const pending = this.#calls.begin(kind, bounds);
      const unnamed = new UnnamedCall(call, pending, bounds.deadlineMs);
      this.#name(unnamed);
      try {
        return await pending.result;
      } catch (error) {
        if (!isSessionLost(error)) throw error;
        if (this.#session?.number === unnamed.name?.session) this.#session = undefined;
        // Without effect in the session that has ended, the call may get a name in another one.
        if (error.outcome === "unknown" || lost === MAX_LOST_SESSIONS) throw error;
      } finally {
        this.#settle(unnamed.name);
      }
    }
  }

  /** Ends the session. */
  close(): void {
    this.#cancelAcknowledgement?.();
    if (this.#session !== undefined) this.#post(encodeCloseSession(this.#session.number));
    this.#session = undefined;
  }

  /** Names and sends a call, at once if the session is open. */
  #name(unnamed: UnnamedCall): void {
    const { call, pending } = unnamed;
    if (pending.isOver) return;
    const session = this.#session;
    if (session === undefined) {
      this.#waiting.push(unnamed);
      if (!this.#isOpening) void this.#open();
      return;
    }
    const name = session.caller.next();
    if (name === undefined) return pending.end(tooManyCalls("too many calls of this client wait for the oldest one"));
    session.underWay += 1;
    this.#named += 1;
    unnamed.name = name;
    try {
      pending.send({ type: "entry", entry: encodeCall(call, name) });
    } catch (error) {
      pending.end(error); // the input is not plain data
    }
  }

  /** The answer has arrived, or is no longer needed. */
  #settle(name: NumberedCall | undefined): void {
    const session = this.#session;
    if (name === undefined || session?.number !== name.session) return;
    session.caller.settle(name.sequence);
    session.underWay -= 1;
    if (session.underWay === 0 && this.#cancelAcknowledgement === undefined) this.#acknowledgeLater(session);
  }

  async #open(): Promise<void> {
    this.#isOpening = true;
    let failure: unknown;
    try {
      const deadlineMs = this.#waiting.reduce(
        (first, next) => Math.min(first, next.deadlineMs),
        Number.POSITIVE_INFINITY,
      );
      const request = { type: "entry", entry: encodeOpenSession() } as const;
      const number = Number(answerOf(await this.#calls.submit(opening, request, { deadlineMs })));
      this.#session = { number, caller: new CallerSession(number), underWay: 0 };
    } catch (error) {
      failure = error;
    }
    this.#isOpening = false;
    const waiting = this.#waiting;
    this.#waiting = [];
    const nowMs = this.#clock.now();
    const isFinal = failure !== undefined && !(isQuorateError(failure) && failure.retryable);
    for (const unnamed of waiting) {
      // Those that have more time open another session.
      if (isFinal || (failure !== undefined && nowMs >= unnamed.deadlineMs)) unnamed.pending.end(failure);
      else this.#name(unnamed);
    }
  }

  /** Each call acknowledges the answers before it. Without a next call, the last ones would be kept until the session ends. */
  #acknowledgeLater(session: Session): void {
    const named = this.#named;
    this.#cancelAcknowledgement = this.#clock.schedule(this.#clock.now() + ACKNOWLEDGE_AFTER_MS, () => {
      this.#cancelAcknowledgement = undefined;
      if (session !== this.#session || session.underWay > 0) return;
      if (named === this.#named) this.#post(session.caller.keepAlive());
      else this.#acknowledgeLater(session);
    });
  }

  /** Sends an entry without waiting for its result. If it gets lost, the servers discard the session later. */
  #post(entry: Uint8Array): void {
    const bounds = { deadlineMs: this.#clock.now() + KEEPING_MS };
    this.#calls.submit(keeping, { type: "entry", entry }, bounds).catch(() => {});
  }
}

function isSessionLost(error: unknown): error is QuorateError {
  return codeOf(error) === "QUORATE_SESSION_UNKNOWN" && isQuorateError(error);
}

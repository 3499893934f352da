// The session of a client. It numbers the commands, so that each takes effect once. Commands wait
// until the session is open. Thesis 6.3.

import {
  CallerSession,
  encodeRequest,
  type NumberedCall,
  type Request,
  TABLES,
} from "@quorate/state/internal";
import { type ClientCalls, tooManyCalls } from "./calls.ts";
import type { ClientRequest } from "./protocol/requests.ts";
import { type CallKind, type Command, type Naming, PendingCall } from "./pending-call.ts";
import { Prerequisite } from "./prerequisite.ts";

type Session = {
  readonly caller: CallerSession;
  /** The calls that have a number and no result. */
  inFlight: number;
  usedAtMs: number;
};

const opening: CallKind = { name: "opening a session", needsLeader: true, effect: "none" };
const keeping: CallKind = { name: "keeping a session", needsLeader: true, effect: "none" };
const KEEPING_MS = 5000;
/** A session that is idle for this long acknowledges its answers, so the servers discard them. */
const ACKNOWLEDGE_AFTER_MS = 1000;

/** The first command opens the session. It is replaced when the servers have ended it. */
export class NumberedCalls {
  readonly #calls: ClientCalls;
  readonly #opening: Prerequisite;
  #session: Session | undefined;
  /** Counts the numbers that were given out, which shows whether the session was idle. */
  #numbers = 0;
  #cancelAcknowledgement: (() => void) | undefined;

  constructor(calls: ClientCalls) {
    this.#calls = calls;
    this.#opening = new Prerequisite(calls, {
      kind: opening,
      request: () => toClientRequest({ type: "openSession" }),
      onAnswer: (answer) => {
        const caller = new CallerSession(answer);
        this.#session = { caller, inFlight: 0, usedAtMs: calls.clock.now() };
      },
    });
    calls.signal.addEventListener("abort", () => this.#closeSession());
  }

  /** Sends a command, which takes effect once. `pending` gets its result. */
  submit(pending: PendingCall, command: Command): void {
    this.#leaveIdleSession(pending.startedAtMs);
    const call = new SessionCall(this, pending, command);
    pending.naming = call;
    call.send();
  }

  /** Returns the next number. Without one, the call waits for a session, or has ended. */
  takeNumber(pending: PendingCall, retry: Naming): [Session, NumberedCall] | undefined {
    const session = this.#session;
    if (session === undefined) {
      this.#opening.wait(pending, () => retry.send());
      return undefined;
    }
    const numbered = session.caller.next();
    if (numbered === undefined) {
      pending.end(tooManyCalls("too many calls of this client wait for the oldest one"));
      return undefined;
    }
    session.inFlight += 1;
    this.#numbers += 1;
    return [session, numbered];
  }

  /** The answer under this number is no longer needed. */
  settle(session: Session, sequence: number, hasSessionEnded: boolean): void {
    if (hasSessionEnded && session === this.#session) this.#session = undefined;
    session.caller.settle(sequence);
    session.inFlight -= 1;
    if (session === this.#session && session.inFlight === 0) this.#acknowledgeLater(session);
  }

  /**
   * The cluster may have ended a session that was idle for long. If the first attempt of the next
   * call got no answer, its outcome would then be unknown, although it cannot have run.
   */
  #leaveIdleSession(nowMs: number): void {
    const session = this.#session;
    if (session === undefined) return;
    const isIdle = session.inFlight === 0;
    if (isIdle && nowMs - session.usedAtMs > session.caller.timeoutMs / 2) this.#closeSession();
    else session.usedAtMs = nowMs;
  }

  #closeSession(): void {
    this.#cancelAcknowledgement?.();
    this.#cancelAcknowledgement = undefined;
    if (this.#session !== undefined) this.#post(this.#session.caller.closeRequest());
    this.#session = undefined;
  }

  /** Each call acknowledges earlier answers. Without a next call, the last ones would be kept. */
  #acknowledgeLater(session: Session): void {
    const { clock } = this.#calls;
    const numbers = this.#numbers;
    this.#cancelAcknowledgement ??= clock.schedule(clock.now() + ACKNOWLEDGE_AFTER_MS, () => {
      this.#cancelAcknowledgement = undefined;
      const current = this.#session;
      if (current === undefined || current.inFlight > 0) return;
      const wasIdle = current === session && numbers === this.#numbers;
      if (wasIdle) this.#post(current.caller.keepRequest());
      else this.#acknowledgeLater(current);
    });
  }

  /** Sends a request without waiting for its result. If it is lost, the session expires later. */
  #post(request: Request): void {
    const pending = new PendingCall(this.#calls, keeping, { timeoutMs: KEEPING_MS });
    pending.send(toClientRequest(request)).catch(() => {});
  }
}

/** One command and its present number. */
class SessionCall implements Naming {
  readonly canRename = true;
  /** The answer is kept until it is acknowledged, even if the call also has a key. */
  readonly repeatWithinMs = Infinity;
  readonly #owner: NumberedCalls;
  readonly #pending: PendingCall;
  readonly #command: Command;
  #session: Session | undefined;
  #numbered: NumberedCall | undefined;

  constructor(owner: NumberedCalls, pending: PendingCall, command: Command) {
    this.#owner = owner;
    this.#pending = pending;
    this.#command = command;
  }

  send(): void {
    if (this.#pending.isOver) return;
    const taken = this.#owner.takeNumber(this.#pending, this);
    if (taken === undefined) return;
    const [session, numbered] = taken;
    this.#session = session;
    void this.#pending.send(this.#requestWith(numbered));
  }

  updatedRequest(): ClientRequest | undefined {
    const last = this.#numbered;
    const next = last && this.#session?.caller.again(last);
    return next === undefined || next === last ? undefined : this.#requestWith(next);
  }

  release(hasSessionEnded: boolean): void {
    const session = this.#session;
    this.#session = undefined;
    if (session === undefined || this.#numbered === undefined) return;
    this.#owner.settle(session, this.#numbered.sequence, hasSessionEnded);
  }

  #requestWith(numbered: NumberedCall): ClientRequest {
    this.#numbered = numbered;
    return toClientRequest({ ...this.#command, type: "call", engine: TABLES, numbered });
  }
}

function toClientRequest(request: Request): ClientRequest {
  return { type: "write", request: encodeRequest(request) };
}

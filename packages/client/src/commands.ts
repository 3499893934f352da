// The first step of a write. Gives each command an identity, by which a leader recognizes a retry,
// so that the command takes effect once. `pending-call.ts` then finds the leader and retries.
//
// The identity is a sequence number in the client's session (Thesis 6.3). A client with only HTTP
// endpoints uses a random idempotency key instead: a page may close at any time, and would leave
// its session behind.
//
// Here, a batch is the list of calls of one `client.batch`, not the leader's batch in the log. A
// bundle joins independent calls to save requests, and is invisible to the user: see `CallBundler`.

import type { Call } from "@quorate/state";
import {
  CallBundler,
  CallerSession,
  CallStart,
  type OutgoingRequest,
} from "@quorate/state/internal";
import {
  unwrap,
  type CallBatch,
  type CallRequest,
  type CallResult,
  emptyQuery,
  encodeBody,
  encodeCall,
  encodeRequest,
  type RequestId,
  type Request,
  TABLES,
  traceparentsOf,
} from "@quorate/state/protocol";
import { tooManyCalls } from "./call-errors.ts";
import type { ClientCalls } from "./calls.ts";
import { isClientPort } from "./links/link.ts";
import type { ClientCallOptions, ConnectSettings } from "./options.ts";
import {
  type CallBounds,
  type CallKind,
  type CommandIdentity,
  PendingCall,
} from "./pending-call.ts";
import { Prerequisite } from "./prerequisite.ts";
import type { ClientRequest } from "./protocol/requests.ts";
import { randomKey } from "./random-key.ts";

/** An encoded call, batch or bundle, with the caller's idempotency key if there is one. */
type Command = Pick<CallRequest, "body" | "key" | "isBundle" | "isRetry" | "traceparents">;

type Session = {
  readonly caller: CallerSession;
  /** The number of commands that have a sequence number but no result yet. */
  inFlight: number;
  usedAtMs: number;
};

const opening: CallKind = { name: "opening a session", needsLeader: true, effect: "none" };
const keeping: CallKind = { name: "keeping a session", needsLeader: true, effect: "none" };
const identifying: CallKind = { name: "finding the leader", needsLeader: true, effect: "none" };
/** The timeout of the requests that acknowledge results or close a session. */
const KEEP_SESSION_TIMEOUT_MS = 5000;
/** After this idle time, the session acknowledges its results, so that the nodes discard them. */
const ACKNOWLEDGE_AFTER_MS = 1000;
/** The default `keyWindowMs` of the nodes. It applies if a proxy removes the header. */
const DEFAULT_KEY_WINDOW_MS = 60_000;

/** Sends the commands of one client. */
export class Commands {
  readonly #calls: ClientCalls;
  readonly #timeoutMs: number;
  /** Undefined if the client has only HTTP endpoints. */
  readonly #sessions: Sessions | undefined;
  /** Gets the cluster id from the leader, if no earlier result has contained it. */
  readonly #clusterIdRequest: Prerequisite;
  /** Joins the commands of one turn of the event loop under one sequence number. */
  readonly #bundler: CallBundler;

  constructor(calls: ClientCalls, { endpoints, timeoutMs, clock }: ConnectSettings) {
    this.#calls = calls;
    this.#timeoutMs = timeoutMs;
    this.#sessions = endpoints.some(isClientPort) ? new Sessions(calls) : undefined;
    this.#clusterIdRequest = new Prerequisite(calls, { kind: identifying, request: emptyRead });
    this.#bundler = new CallBundler((request) => this.#sendBundle(request), clock);
  }

  /** Sends one command, in a bundle if possible, and resolves with its result. */
  call(call: Call, options: ClientCallOptions = {}, traceparent?: string): Promise<unknown> {
    const { timeoutMs = this.#timeoutMs, signal, idempotencyKey, onResult } = options;
    const canBundle =
      this.#sessions !== undefined &&
      signal === undefined &&
      idempotencyKey === undefined &&
      onResult === undefined;
    if (canBundle) return this.#bundler.call(call, timeoutMs, traceparent);
    return this.submit(call, options, traceparent);
  }

  /** Sends a command or a batch as a request of its own, and resolves with its result. */
  submit(
    call: Call | CallBatch,
    options: ClientCallOptions = {},
    traceparent?: string,
  ): Promise<unknown> {
    const { timeoutMs = this.#timeoutMs, signal, idempotencyKey, onResult } = options;
    const traceparents = traceparentsOf(traceparent);
    const command = { body: encodeBody(call), key: idempotencyKey, traceparents };
    // Earlier commands that still wait for their bundle are sent first.
    this.#bundler.flush();
    const name = "path" in call ? call.path : "a batch";
    const kind: CallKind = { name, needsLeader: true, effect: "once" };
    const sent = this.#send(kind, command, { timeoutMs, signal });
    return sent.then((result) => {
      onResult?.({ index: result.index, term: result.term, replayed: result.replayed });
      return unwrap(result);
    });
  }

  /**
   * Calls `send` as soon as the cluster id is known. Every request with an effect needs the id.
   * Without it, one cluster could execute the first attempt, and its replacement the second.
   */
  whenClusterKnown(pending: PendingCall, send: () => void): void {
    if (pending.isOver) return;
    if (this.#calls.clusterId !== undefined) send();
    else this.#clusterIdRequest.wait(pending, () => this.whenClusterKnown(pending, send));
  }

  #sendBundle(request: OutgoingRequest): Promise<CallResult> {
    const { path, body, isBundle, isRetry, traceparents, timeoutMs } = request;
    const name = isBundle ? `${path} and other calls` : path;
    const kind: CallKind = { name, needsLeader: true, effect: "once", isRetry };
    return this.#send(kind, { body, isBundle, isRetry, traceparents }, { timeoutMs });
  }

  #send(kind: CallKind, command: Command, bounds: CallBounds): Promise<CallResult> {
    const pending = new PendingCall(this.#calls, kind, bounds);
    if (this.#sessions === undefined) {
      const keyed = new KeyedCommand(this.#calls, pending, command);
      pending.identity = keyed;
      this.whenClusterKnown(pending, () => keyed.send());
    } else {
      this.#sessions.closeIfIdle(pending.startedAtMs);
      const identity = new SessionCommand(this.#sessions, pending, command);
      if (command.key !== undefined) identity.start = noteStart(this.#calls);
      pending.identity = identity;
      identity.send();
    }
    return pending.result;
  }
}

/** Opens a session for the first command, and a new session whenever the previous one has ended. */
class Sessions {
  readonly #calls: ClientCalls;
  readonly #opening: Prerequisite;
  #session: Session | undefined;
  /** Counts the sequence numbers issued. If it has not changed, the session was idle. */
  #issued = 0;
  #cancelAcknowledgement: (() => void) | undefined;

  constructor(calls: ClientCalls) {
    this.#calls = calls;
    this.#opening = new Prerequisite(calls, {
      kind: opening,
      request: () => toClientRequest({ type: "openSession" }),
      onResult: (value) => {
        const caller = new CallerSession(value);
        this.#session = { caller, inFlight: 0, usedAtMs: calls.clock.now() };
      },
    });
    calls.signal.addEventListener("abort", () => this.#closeSession());
  }

  /**
   * Returns the session and its next sequence number. Returns undefined if the command has ended,
   * or if no session is open. In that case, `identity.send` is called once a session is open.
   */
  takeRequestId(pending: PendingCall, identity: CommandIdentity): [Session, RequestId] | undefined {
    const session = this.#session;
    if (session === undefined) {
      this.#opening.wait(pending, () => identity.send());
      return undefined;
    }
    const requestId = session.caller.next();
    if (requestId === undefined) {
      pending.end(tooManyCalls("too many calls of this client wait for the oldest one"));
      return undefined;
    }
    session.inFlight += 1;
    this.#issued += 1;
    return [session, requestId];
  }

  /** Releases a sequence number, so that the nodes may discard its result. */
  settle(session: Session, sequence: number, hasSessionEnded: boolean): void {
    if (hasSessionEnded && session === this.#session) this.#session = undefined;
    session.caller.settle(sequence);
    session.inFlight -= 1;
    if (session === this.#session && session.inFlight === 0) this.#acknowledgeLater(session);
  }

  /**
   * Closes the session if it was idle for half of its timeout, and otherwise marks it as used.
   *
   * The cluster may have expired such a session. If the first attempt of the next command then got
   * no response, its outcome would be reported as unknown, although the command cannot have run.
   */
  closeIfIdle(nowMs: number): void {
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

  /** Each command acknowledges the earlier results. If no command follows, this timer does. */
  #acknowledgeLater(session: Session): void {
    const { clock } = this.#calls;
    const issued = this.#issued;
    this.#cancelAcknowledgement ??= clock.schedule(clock.now() + ACKNOWLEDGE_AFTER_MS, () => {
      this.#cancelAcknowledgement = undefined;
      const current = this.#session;
      if (current === undefined || current.inFlight > 0) return;
      const wasIdle = current === session && issued === this.#issued;
      if (wasIdle) this.#post(current.caller.keepRequest());
      else this.#acknowledgeLater(current);
    });
  }

  /** Sends a request and ignores its result. If the request is lost, the session expires later. */
  #post(request: Request): void {
    const pending = new PendingCall(this.#calls, keeping, { timeoutMs: KEEP_SESSION_TIMEOUT_MS });
    pending.send(toClientRequest(request)).catch(() => {});
  }
}

/** A command that is identified by a sequence number in a session. */
class SessionCommand implements CommandIdentity {
  readonly canRenew = true;
  /** The nodes keep the result until it is acknowledged, even if the command also has a key. */
  readonly retryWithinMs = Infinity;
  readonly hasRandomKey = false;
  start: CallStart | undefined;
  readonly #sessions: Sessions;
  readonly #pending: PendingCall;
  readonly #command: Command;
  #session: Session | undefined;
  #requestId: RequestId | undefined;

  constructor(sessions: Sessions, pending: PendingCall, command: Command) {
    this.#sessions = sessions;
    this.#pending = pending;
    this.#command = command;
  }

  send(): void {
    if (this.#pending.isOver) return;
    const taken = this.#sessions.takeRequestId(this.#pending, this);
    if (taken === undefined) return;
    const [session, requestId] = taken;
    this.#session = session;
    void this.#pending.send(this.#requestWith(requestId));
  }

  updatedRequest(): ClientRequest | undefined {
    const last = this.#requestId;
    const next = last && this.#session?.caller.forRetry(last);
    const isUnchanged = next === last && this.start === undefined;
    return next === undefined || isUnchanged ? undefined : this.#requestWith(next);
  }

  release(hasSessionEnded: boolean): void {
    const session = this.#session;
    this.#session = undefined;
    if (session === undefined || this.#requestId === undefined) return;
    this.#sessions.settle(session, this.#requestId.sequence, hasSessionEnded);
  }

  #requestWith(requestId: RequestId): ClientRequest {
    this.#requestId = requestId;
    const beganMs = this.start?.beganMs;
    return toClientRequest({ ...this.#command, type: "call", engine: TABLES, requestId, beganMs });
  }
}

/** A command that is identified by the caller's idempotency key, or else by a random key. */
class KeyedCommand implements CommandIdentity {
  readonly hasRandomKey: boolean;
  start: CallStart;
  #key: string | undefined;
  #sentBeganMs = 0;
  readonly #calls: ClientCalls;
  readonly #pending: PendingCall;
  readonly #command: Command;

  constructor(calls: ClientCalls, pending: PendingCall, command: Command) {
    this.hasRandomKey = command.key === undefined;
    this.start = noteStart(calls);
    this.#key = command.key;
    this.#calls = calls;
    this.#pending = pending;
    this.#command = command;
  }

  /** The caller's key must not change, because another process may retry the command with it. */
  get canRenew(): boolean {
    return this.hasRandomKey;
  }

  /** A retry after the key window would be rejected. Half of it allows for network delay. */
  get retryWithinMs(): number {
    return (this.#calls.keyWindowMs ?? DEFAULT_KEY_WINDOW_MS) / 2;
  }

  send(): void {
    if (this.hasRandomKey) {
      this.#key = randomKey();
      this.start = noteStart(this.#calls);
    }
    void this.#pending.send(this.#request());
  }

  updatedRequest(): ClientRequest | undefined {
    return this.start.beganMs === this.#sentBeganMs ? undefined : this.#request();
  }

  /** Does nothing, because keys expire on the nodes. */
  release(): void {}

  #request(): ClientRequest {
    const { body, traceparents } = this.#command;
    const key = this.#key;
    const { beganMs } = this.start;
    this.#sentBeganMs = beganMs;
    return toClientRequest({ type: "call", engine: TABLES, body, key, beganMs, traceparents });
  }
}

function noteStart({ clock, seenElapsedMs }: ClientCalls): CallStart {
  return new CallStart(clock, seenElapsedMs);
}

function toClientRequest(request: Request): ClientRequest {
  return { type: "write", request: encodeRequest(request) };
}

/** Returns a query that only a leader with a majority serves. */
function emptyRead(timeoutMs: number): ClientRequest {
  const conditions = {
    consistency: "linearizable",
    forward: false,
    minIndex: 0,
    maxAgeMs: Infinity,
    timeoutMs,
  } as const;
  return { type: "query", call: encodeCall(emptyQuery), conditions };
}

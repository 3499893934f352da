// The first step on the write path. Each command is given an identity that lets the leader
// deduplicate retries, so that it takes effect exactly once. `pending-call.ts` then takes care of
// finding the leader and retrying.
//
// The identity is normally a sequence number in the client's session (thesis 6.3). A client that
// only has HTTP endpoints uses a random idempotency key instead, because a browser tab can close at
// any time and would leak its session.
//
// In this file, a *batch* is the list of calls passed to `client.batch`, not a batch in the
// leader's log. A *bundle* combines independent calls into one request and is invisible to the
// application (see `CallBundler`).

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
  encodeBody,
  encodeRequest,
  type RequestId,
  type Request,
  TABLES,
  traceparentsOf,
} from "@quorate/state/protocol";
import { tooManyCalls } from "./call-errors.ts";
import type { ClientCalls } from "./calls.ts";
import { emptyRead } from "./forwarding.ts";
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

/** An encoded call, batch or bundle, along with the application's idempotency key, if any. */
type Command = Pick<CallRequest, "body" | "key" | "isBundle" | "isRetry" | "traceparents">;

type Session = {
  readonly caller: CallerSession;
  /** The number of commands that have been assigned a sequence number but haven't completed. */
  inFlight: number;
  usedAtMs: number;
};

const opening: CallKind = { name: "opening a session", needsLeader: true, effect: "none" };
const keeping: CallKind = { name: "updating the session", needsLeader: true, effect: "none" };
const identifying: CallKind = { name: "finding the leader", needsLeader: true, effect: "none" };
/** The timeout for background requests that acknowledge results or close a session. */
const KEEP_SESSION_TIMEOUT_MS = 5000;
/**
 * How long a session can be idle before it acknowledges its results, which lets the nodes discard
 * them.
 */
const ACKNOWLEDGE_AFTER_MS = 1000;
/**
 * Matches the nodes' default `keyWindowMs`. Used as a fallback if a proxy strips the header that
 * reports the actual value.
 */
const DEFAULT_KEY_WINDOW_MS = 60_000;

/** Sends a client's commands. */
export class Commands {
  readonly #calls: ClientCalls;
  readonly #timeoutMs: number;
  /**
   * Undefined if the client only has HTTP endpoints, in which case it uses idempotency keys
   * instead.
   */
  readonly #sessions: Sessions | undefined;
  /**
   * Fetches the cluster ID from the leader if the client hasn't learned it from an earlier result.
   */
  readonly #clusterIdRequest: Prerequisite;
  /** Combines commands issued in the same event loop turn, so that they share a sequence number. */
  readonly #bundler: CallBundler;

  constructor(calls: ClientCalls, { endpoints, timeoutMs, clock }: ConnectSettings) {
    this.#calls = calls;
    this.#timeoutMs = timeoutMs;
    this.#sessions = endpoints.some(isClientPort) ? new Sessions(calls) : undefined;
    this.#clusterIdRequest = new Prerequisite(calls, { kind: identifying, request: emptyRead });
    this.#bundler = new CallBundler((request) => this.#sendBundle(request), clock);
  }

  /** Sends a command, bundled with others if possible, and resolves with its result. */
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

  /** Sends a command or batch in its own request, and resolves with the result. */
  submit(
    call: Call | CallBatch,
    options: ClientCallOptions = {},
    traceparent?: string,
  ): Promise<unknown> {
    const { timeoutMs = this.#timeoutMs, signal, idempotencyKey, onResult } = options;
    const traceparents = traceparentsOf(traceparent);
    const command = { body: encodeBody(call), key: idempotencyKey, traceparents };
    // Flush any commands that are waiting to be bundled, so that this one doesn't overtake them.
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
   * Calls `send` once the cluster ID is known. Any request with side effects has to include the ID.
   * Otherwise, if the cluster were replaced between attempts, both the old and the new cluster
   * could execute the request.
   */
  whenClusterKnown(pending: PendingCall, send: () => void): void {
    if (pending.isOver) return;
    if (this.#calls.clusterId !== undefined) send();
    else this.#clusterIdRequest.wait(pending, () => this.whenClusterKnown(pending, send));
  }

  #sendBundle(request: OutgoingRequest): Promise<CallResult> {
    const { path, body, isBundle, isRetry, traceparents, timeoutMs } = request;
    const name = isBundle ? `a bundle of calls including ${path}` : path;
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

/**
 * Opens a session when the first command is sent, and opens another whenever the current one ends.
 */
class Sessions {
  readonly #calls: ClientCalls;
  readonly #opening: Prerequisite;
  #session: Session | undefined;
  /**
   * The total number of sequence numbers issued. Comparing it over time tells us whether the
   * session has been idle.
   */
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
   * Returns the current session and its next sequence number, or undefined if the command can't be
   * sent. That happens if too many commands are outstanding, which fails this one, or if there's no
   * session yet, in which case `identity.send` is called once one is open.
   */
  takeRequestId(pending: PendingCall, identity: CommandIdentity): [Session, RequestId] | undefined {
    const session = this.#session;
    if (session === undefined) {
      this.#opening.wait(pending, () => identity.send());
      return undefined;
    }
    const requestId = session.caller.next();
    if (requestId === undefined) {
      pending.end(
        tooManyCalls(
          "this client has issued too many calls while its oldest call is still pending",
        ),
      );
      return undefined;
    }
    session.inFlight += 1;
    this.#issued += 1;
    return [session, requestId];
  }

  /** Releases a sequence number so that the nodes can discard its cached result. */
  settle(session: Session, sequence: number, hasSessionEnded: boolean): void {
    if (hasSessionEnded && session === this.#session) this.#session = undefined;
    session.caller.settle(sequence);
    session.inFlight -= 1;
    if (session === this.#session && session.inFlight === 0) this.#acknowledgeLater(session);
  }

  /**
   * Closes the session if it has been idle for more than half its timeout. Otherwise marks it as
   * used.
   *
   * The cluster may already have expired an idle session. If we reused it and the next command's
   * first attempt got no response, we'd have to report an unknown outcome even though the command
   * couldn't have run.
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

  /**
   * Acknowledgements normally piggyback on the next command. This timer sends them separately if
   * the client goes idle.
   */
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

  /**
   * Sends a best-effort request. Failures are safe to ignore, because the session will eventually
   * expire anyway.
   */
  #post(request: Request): void {
    const pending = new PendingCall(this.#calls, keeping, { timeoutMs: KEEP_SESSION_TIMEOUT_MS });
    pending.send(toClientRequest(request)).catch(() => {});
  }
}

/** A command that's deduplicated by its session and sequence number. */
class SessionCommand implements CommandIdentity {
  readonly canRenew = true;
  /**
   * Retries are always safe, because nodes keep the result until the client acknowledges it, even
   * if the command also has an idempotency key.
   */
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

/**
 * A command that's deduplicated by idempotency key. A random key is generated if the application
 * doesn't provide one.
 */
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

  /**
   * We can't replace a key that the application chose, because another process might retry the
   * command with the same key.
   */
  get canRenew(): boolean {
    return this.hasRandomKey;
  }

  /**
   * The leader rejects retries that arrive after the key window, so stop halfway through it to
   * allow for network delays.
   */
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

  /** There's nothing to release, because the nodes expire idempotency keys themselves. */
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

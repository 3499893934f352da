// The calls that a member makes itself. Each gets a number in the member's session, goes to
// whichever member leads, and is repeated until it is answered or its time is over. Thesis 6.3.

import { type Clock, type Outcome, QuorateError } from "@quorate/contracts";
import {
  answerOf,
  CallerSession,
  type CallResult,
  decodeOutcome,
  dependsOnRelease,
  errorOf,
  type Request,
  resultOf,
} from "@quorate/state/internal";
import type { CallOptions } from "../../api.ts";
import { aborted, busy, failureOf, outcomeUnknown } from "../../errors.ts";
import type { Operation } from "../../monitor/measurements.ts";
import { DEFAULT_TIMEOUT_MS, pauseMsAfter } from "../../raft/waiting.ts";
import { SharedTimer } from "./shared-timer.ts";
import { OVERHEAD_BYTES } from "../format/cache-changes.ts";
import type { CallLayer } from "../call-layer.ts";
import type { Forwarder } from "./forwarding.ts";
import { type CallOwner, OutgoingCall, type Task } from "./outgoing-call.ts";
import { callsIn, type EncodedResult } from "../submission.ts";

type MemberCallsDependencies = {
  readonly layer: CallLayer;
  readonly forwarder: Forwarder;
  readonly clock: Clock;
  readonly operation: Operation;
  /** A call stays in memory until it is answered. At this size of all calls, more are refused. */
  readonly maxBytes: number;
};

/** Limits the calls that wait for a session. The session has a limit of its own. */
const MAX_CALLS = 100_000;
/** So many answers are acknowledged when the member is idle, because no next call does that. */
const UNACKNOWLEDGED_BYTES = 64 * 1024;
const ACKNOWLEDGE_AFTER_MS = 1000;

export class MemberCalls implements CallOwner {
  readonly #dependencies: MemberCallsDependencies;
  readonly #calls: SharedTimer<OutgoingCall>;
  #sizeBytes = 0;
  #session: CallerSession | undefined;
  #usedAtMs = 0;
  /** Opens a session for all calls that wait for one. It has no deadline of its own. */
  #opening: OutgoingCall | undefined;
  #unacknowledgedBytes = 0;
  #cancelAcknowledgement: (() => void) | undefined;
  #errorOfClose: ((outcome: Outcome) => QuorateError) | undefined;

  constructor(dependencies: MemberCallsDependencies) {
    this.#dependencies = dependencies;
    this.#calls = new SharedTimer(dependencies.clock);
  }

  /** Resolves with the committed result, which may be a refusal. Throws if it cannot begin. */
  submit(task: Task, { timeoutMs = DEFAULT_TIMEOUT_MS, signal }: CallOptions): Promise<CallResult> {
    if (this.#errorOfClose !== undefined) throw this.#errorOfClose("none");
    if (signal?.aborted === true) throw aborted(signal.reason, "none");
    const isFull = this.#calls.size >= MAX_CALLS || this.#sizeBytes >= this.#dependencies.maxBytes;
    if (isFull) throw busy("calls of this member");
    const startMs = this.#dependencies.clock.now();
    // The cluster may end a session that was idle for so long, and the outcome of a call in flight
    // would then be unknown.
    if (startMs - this.#usedAtMs > (this.#session?.timeoutMs ?? 0) / 2) this.#session = undefined;
    this.#usedAtMs = startMs;
    const call = this.#add(new OutgoingCall(task, this, { startMs, timeoutMs, signal }));
    this.send(call);
    return call.promise;
  }

  /** Repeats all calls at once. A leader whose machine has vanished would never answer them. */
  onNewLeader(): void {
    for (const call of this.#calls.all()) this.send(call);
  }

  /** Ends all calls, also later ones. */
  close(errorOfClose: (outcome: Outcome) => QuorateError): void {
    this.#errorOfClose ??= errorOfClose;
    for (const call of this.#calls.all()) call.reject(errorOfClose(call.outcome));
    this.#calls.stop();
    this.#cancelAcknowledgement?.();
  }

  send(call: OutgoingCall): void {
    if (call.isOver) return;
    const { layer, forwarder } = this.#dependencies;
    const request = this.#requestOf(call);
    if (request === undefined) return;
    const committed = request.type === "call" ? layer.committedResult(request) : undefined;
    if (committed !== undefined) this.onResult(call, committed, request);
    else if (layer.leadingTerm !== undefined) layer.submit(call.newAttempt(request));
    else forwarder.submit(call.newAttempt(request));
  }

  onResult(call: OutgoingCall, encoded: EncodedResult, request: Request): void {
    const result = resultOf(decodeOutcome(encoded.outcome), encoded, encoded.replayed);
    this.#unacknowledgedBytes += OVERHEAD_BYTES + encoded.outcome.length;
    if (result.type === "answered" || result.message === undefined) return call.resolve(result);
    // The refusal is recorded under this number. The next leader may have another release.
    if (dependsOnRelease(result)) {
      call.dropNumber();
      return this.#pause(call, errorOf(result));
    }
    switch (result.code) {
      case "QUORATE_SESSION_UNKNOWN":
        if ((call.session ?? this.#session) === this.#session) this.#session = undefined;
        // The answer to an earlier attempt has ended with the session.
        if (call.outcome === "unknown") return call.reject(errorOf(result));
        call.dropNumber();
        return this.#pause(call, errorOf(result));
      // These refusals are not recorded, so an earlier attempt may still take effect.
      case "QUORATE_BUSY":
      case "QUORATE_SESSION_WINDOW":
        return this.#pause(call, errorOf(result));
      default:
        return request.type === "call" ? call.resolve(result) : call.reject(errorOf(result));
    }
  }

  onFailure(call: OutgoingCall, error: QuorateError): void {
    if (error.retryable) this.#pause(call, error);
    else call.reject(error);
  }

  onDeadline(call: OutgoingCall): void {
    const timeoutMs = Math.round(call.deadlineMs - call.startMs);
    const error = call.lastError ?? (call.session ? undefined : this.#opening?.lastError);
    call.reject(error ?? outcomeUnknown(`the call was not committed within ${timeoutMs} ms`));
  }

  onEnd(call: OutgoingCall, error: QuorateError | undefined): void {
    const { operation } = this.#dependencies;
    this.#calls.remove(call.key);
    this.#sizeBytes -= sizeOf(call.task);
    if (call.task.type === "call" && error === undefined) {
      operation.succeeded(call.startMs, callsIn(call.task));
    }
    if (call.task.type === "call" && error !== undefined) {
      operation.failed(error, callsIn(call.task));
    }
    // Nothing waits for the session any more.
    if (this.#calls.size === 1) this.#opening?.reject(aborted(undefined, "none"));
    if (this.#calls.size === 0) this.#acknowledgeLater();
  }

  #add(call: OutgoingCall): OutgoingCall {
    call.key = this.#calls.add(call);
    this.#sizeBytes += sizeOf(call.task);
    return call;
  }

  /** Returns undefined if the call has ended, or must wait for a session. */
  #requestOf(call: OutgoingCall): Request | undefined {
    const { task } = call;
    if (task.type === "openSession") return task;
    const session = call.session ?? this.#session;
    if (session === undefined) {
      call.wakeAtMs = call.deadlineMs;
      this.#openSession();
      return undefined;
    }
    call.session = session;
    if (task.type === "keepSession") return session.keepRequest();
    const numbered = call.numbered === undefined ? session.next() : session.again(call.numbered);
    call.numbered = numbered;
    if (numbered === undefined) {
      call.reject(busy("calls of this member"));
      return undefined;
    }
    const { engine, body, key, isBundle } = task;
    const isRetry = task.isRetry === true || call.isRetry;
    const wasLostTwice = call.lostAttempts + Number(task.isRetry === true) >= 2;
    return { type: "call", engine, body, key, numbered, isRetry, wasLostTwice, isBundle };
  }

  #openSession(): void {
    if (this.#opening !== undefined) return;
    const bounds = {
      startMs: this.#dependencies.clock.now(),
      timeoutMs: Infinity,
      signal: undefined,
    };
    const opening = this.#add(new OutgoingCall({ type: "openSession" }, this, bounds));
    this.#opening = opening;
    opening.promise
      .then((result) => new CallerSession(answerOf(result)))
      .then(
        (session) => this.#onOpened(session),
        (error: unknown) => this.#onOpened(failureOf(error, "QUORATE_CALL_FAILED")),
      );
    this.send(opening);
  }

  #onOpened(end: CallerSession | QuorateError): void {
    this.#opening = undefined;
    this.#usedAtMs = this.#dependencies.clock.now();
    if (end instanceof CallerSession) this.#session = end;
    // Calls may have arrived just after the opening was given up.
    const hasFailed = end instanceof QuorateError && end.code !== "QUORATE_ABORTED";
    for (const call of this.#calls.all()) {
      if (call.session !== undefined || call.task.type === "openSession") continue;
      if (hasFailed) call.reject(end);
      else this.send(call);
    }
  }

  #pause(call: OutgoingCall, error: QuorateError): void {
    const pauseMs = pauseMsAfter(call.failures);
    call.failures += 1;
    call.lastError = error;
    call.wakeAtMs = Math.min(this.#dependencies.clock.now() + pauseMs, call.deadlineMs);
    this.#calls.schedule(call.wakeAtMs);
  }

  #acknowledgeLater(): void {
    if (this.#unacknowledgedBytes < UNACKNOWLEDGED_BYTES || this.#errorOfClose !== undefined) {
      return;
    }
    const { clock } = this.#dependencies;
    this.#cancelAcknowledgement ??= clock.schedule(clock.now() + ACKNOWLEDGE_AFTER_MS, () => {
      this.#cancelAcknowledgement = undefined;
      if (this.#calls.size > 0 || this.#session === undefined) return;
      this.#unacknowledgedBytes = 0;
      // Until this arrives, the answers may keep out the calls of all others. So it is repeated
      // for as long as the session lasts.
      const { timeoutMs } = this.#session;
      this.submit({ type: "keepSession" }, { timeoutMs }).catch(() => {});
    });
  }
}

function sizeOf(task: Task): number {
  return task.type === "call" ? task.body.length : 0;
}

// The calls that a node makes itself, such as `node.call`. This is the caller's half of "each
// call takes effect once" (thesis 6.3).
//
// Each call gets a sequence number in the node's session. It is submitted locally if this node
// leads, and forwarded otherwise. It is retried under the same sequence number until it has a
// result or its deadline has passed.

import { type Clock, type Outcome, QuorateError } from "@quorate/contracts";
import { aborted } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import {
  busy,
  DEFAULT_TIMEOUT_MS,
  failureOf,
  type Operation,
  outcomeUnknown,
} from "@quorate/raft/internal";
import { CallerSession, type CallStart } from "@quorate/state/internal";
import {
  unwrap,
  type CallResult,
  decodeCompletion,
  dependsOnRelease,
  errorOf,
  type Request,
  resultOf,
} from "@quorate/state/protocol";
import type { CallLayer } from "../call-layer.ts";
import { OVERHEAD_BYTES } from "../format/cache-changes.ts";
import { callsIn, type EncodedResult } from "../submission.ts";
import type { Forwarder } from "./forwarding.ts";
import { type CallOwner, OutgoingCall, type Task } from "./outgoing-call.ts";
import { pauseMsAfter } from "../../retry.ts";
import { SharedTimer } from "./shared-timer.ts";

export type OwnCallOptions = CallOptions & {
  /** When a call with an idempotency key began, if it may have waited since. */
  readonly start?: CallStart;
};

type OwnCallsDependencies = {
  readonly layer: Pick<
    CallLayer,
    "leadingTerm" | "submit" | "withdraw" | "committedResult" | "noteStart"
  >;
  readonly forwarder: Pick<Forwarder, "submit" | "withdraw" | "cancel">;
  readonly clock: Clock;
  readonly operation: Operation;
  /** New calls are rejected while the bodies of all pending calls have this size. */
  readonly maxBytes: number;
  /** Limits the calls that wait for a session to open. An open session has a limit of its own. */
  readonly maxCalls: number;
};

/**
 * Each call acknowledges the earlier results, which frees them in the cache of every node. An
 * idle node sends a separate acknowledgement once its results have this size.
 */
const UNACKNOWLEDGED_BYTES = 64 * 1024;
const ACKNOWLEDGE_AFTER_MS = 1000;

export class OwnCalls implements CallOwner {
  readonly #dependencies: OwnCallsDependencies;
  readonly #calls: SharedTimer<OutgoingCall>;
  #sizeBytes = 0;
  #session: CallerSession | undefined;
  #usedAtMs = 0;
  /** The request that opens a session. It has no deadline, and ends when no call waits for it. */
  #opening: OutgoingCall | undefined;
  #unacknowledgedBytes = 0;
  #cancelAcknowledgement: (() => void) | undefined;
  #errorOfClose: ((outcome: Outcome) => QuorateError) | undefined;

  constructor(dependencies: OwnCallsDependencies) {
    this.#dependencies = dependencies;
    this.#calls = new SharedTimer(dependencies.clock);
  }

  /**
   * Resolves with the committed result or rejection. Throws if the node is closed or
   * busy, or if the signal is already aborted.
   */
  submit(task: Task, options: OwnCallOptions): Promise<CallResult> {
    const { timeoutMs = DEFAULT_TIMEOUT_MS, signal, start } = options;
    if (this.#errorOfClose !== undefined) throw this.#errorOfClose("none");
    if (signal?.aborted === true) throw aborted(signal.reason, "none");
    const { maxCalls, maxBytes } = this.#dependencies;
    const isFull = this.#calls.size >= maxCalls || this.#sizeBytes >= maxBytes;
    if (isFull && !holdsLock(task)) throw busy("calls of this node");
    const startMs = this.#dependencies.clock.now();
    // Replace a session that was idle for half of its timeout. If it expired while this call is in
    // flight, the outcome of the call would be unknown.
    const idleMs = startMs - this.#usedAtMs;
    if (this.#session !== undefined && idleMs > this.#session.timeoutMs / 2) {
      this.#session = undefined;
    }
    this.#usedAtMs = startMs;
    const call = this.#add(new OutgoingCall(task, this, { startMs, timeoutMs, signal }));
    const hasKey = task.type === "call" && task.key !== undefined;
    if (hasKey) call.start = start ?? this.#dependencies.layer.noteStart();
    this.send(call);
    return call.promise;
  }

  /** Retries all calls at once, because the previous leader may never respond. */
  onNewLeader(): void {
    for (const call of this.#calls.all()) this.send(call);
  }

  /** Rejects all calls in flight. Later calls throw the same error. */
  close(errorOfClose: (outcome: Outcome) => QuorateError): void {
    this.#errorOfClose ??= errorOfClose;
    for (const call of this.#calls.all()) call.reject(errorOfClose(call.withdraw()));
    // Cancel the timers last, because the end of the last call may plan an acknowledgement.
    this.#calls.stop();
    this.#cancelAcknowledgement?.();
  }

  /** Makes the next attempt of a call. */
  send(call: OutgoingCall): void {
    if (call.isOver) return;
    const { layer, forwarder } = this.#dependencies;
    // An attempt that has not left its queue must not make the next one a retry.
    call.withdraw();
    const request = this.#requestOf(call);
    if (request === undefined) return;
    // An earlier attempt may have committed although its response was lost.
    const committed = request.type === "call" ? layer.committedResult(request) : undefined;
    if (committed !== undefined) {
      this.onResult(call, committed, request);
    } else if (layer.leadingTerm !== undefined) {
      call.submitTo(layer, request);
    } else {
      call.submitTo(forwarder, request);
    }
  }

  onResult(call: OutgoingCall, encoded: EncodedResult, request: Request): void {
    const result = resultOf(decodeCompletion(encoded.completion), encoded, encoded.replayed);
    this.#unacknowledgedBytes += OVERHEAD_BYTES + encoded.completion.length;
    if (result.type === "ok" || result.message === undefined) {
      call.resolve(result);
    } else if (call.start?.correctBy(result) === true) {
      this.send(call);
    } else if (dependsOnRelease(result)) {
      // The next leader may run a release that accepts the call. The rejection is cached under the
      // current number, so the next attempt needs a new number.
      call.dropNumber();
      this.#retryLater(call, errorOf(result));
    } else if (result.code === "QUORATE_SESSION_UNKNOWN") {
      this.#onSessionLost(call, errorOf(result));
    } else if (result.code === "QUORATE_BUSY") {
      // These rejections are not cached, so an earlier attempt may still run. Keep the number.
      this.#retryLater(call, errorOf(result));
    } else if (request.type === "call") {
      call.resolve(result);
    } else {
      call.reject(errorOf(result));
    }
  }

  onFailure(call: OutgoingCall, error: QuorateError): void {
    if (error.retryable) this.#retryLater(call, error);
    else call.reject(error);
  }

  onDeadline(call: OutgoingCall): void {
    const timeoutMs = Math.round(call.deadlineMs - call.startMs);
    // A call without a session was never sent. It reports why the session could not be opened.
    const error = call.lastError ?? (call.session ? undefined : this.#opening?.lastError);
    if (error !== undefined) call.reject(error);
    else if (call.session && call.withdraw() === "none") call.reject(stillQueued(timeoutMs));
    else call.reject(outcomeUnknown(`the call was not committed within ${timeoutMs} ms`));
  }

  onGivenUp({ requestId }: OutgoingCall): void {
    if (requestId !== undefined) this.#dependencies.forwarder.cancel(requestId);
  }

  onEnd(call: OutgoingCall, error: QuorateError | undefined): void {
    const { operation } = this.#dependencies;
    this.#calls.remove(call.key);
    this.#sizeBytes -= sizeOf(call.task);
    if (call.task.type === "call") {
      const count = callsIn(call.task);
      if (error === undefined) operation.succeeded(call.startMs, count);
      else operation.failed(error, count);
    }
    // If only the request for a session is left, no call needs that session any more.
    if (this.#calls.size === 1) this.#opening?.reject(aborted(undefined, "none"));
    if (this.#calls.size === 0) this.#acknowledgeLater();
  }

  #add(call: OutgoingCall): OutgoingCall {
    call.key = this.#calls.add(call);
    this.#sizeBytes += sizeOf(call.task);
    return call;
  }

  /**
   * Returns the request for the next attempt. Returns undefined if the call must wait for a
   * session, or was rejected because too many calls wait.
   */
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
    const requestId =
      call.requestId === undefined ? session.next() : session.forRetry(call.requestId);
    call.requestId = requestId;
    if (requestId === undefined) {
      this.#onWindowFull(call, session);
      return undefined;
    }
    const { engine, body, key, isBundle, travelsAlone } = task;
    return {
      type: "call",
      engine,
      body,
      key,
      beganMs: call.start?.beganMs,
      requestId,
      isBundle,
      travelsAlone,
      holdsLock: task.holdsLock,
      limitMs: task.limitMs,
      traceparents: task.traceparents,
      ...call.attempts.history,
    };
  }

  /**
   * One old call can hold the whole window, for example while it waits for a write lock. Rejecting
   * the later calls would also reject the call that releases this lock. So they get a new session.
   */
  #onWindowFull(call: OutgoingCall, full: CallerSession): void {
    call.dropNumber();
    if (this.#calls.size > full.maxInFlight / 2 && !holdsLock(call.task)) {
      call.reject(busy("calls of this node"));
      return;
    }
    this.#session = undefined;
    const remaining = this.#calls.all().filter(({ session }) => session === full);
    const ended = Promise.allSettled(remaining.map(({ promise }) => promise));
    void ended.then(() => this.#acknowledgeReplaced(full));
    this.send(call);
  }

  /** Frees the results of a session that takes no further calls. They could fill the cache. */
  #acknowledgeReplaced(session: CallerSession): void {
    if (this.#errorOfClose !== undefined) return;
    const startMs = this.#dependencies.clock.now();
    const bounds = { startMs, timeoutMs: session.timeoutMs, signal: undefined };
    const call = this.#add(new OutgoingCall({ type: "keepSession" }, this, bounds));
    call.session = session;
    call.promise.catch(() => {});
    this.send(call);
  }

  #onSessionLost(call: OutgoingCall, error: QuorateError): void {
    if (call.session === this.#session) this.#session = undefined;
    // An earlier attempt may have taken effect, and its result was deleted with the session. An
    // attempt in a new session could take effect a second time.
    if (call.withdraw() !== "none") {
      call.reject(error);
      return;
    }
    call.dropNumber();
    this.#retryLater(call, error);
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
      .then((result) => new CallerSession(unwrap(result)))
      .then(
        (session) => this.#onOpened(session),
        (error: unknown) => this.#onOpened(failureOf(error, "QUORATE_INTERNAL")),
      );
    this.send(opening);
  }

  /** Sends or rejects the calls that have waited for a session. */
  #onOpened(result: CallerSession | QuorateError): void {
    this.#opening = undefined;
    this.#usedAtMs = this.#dependencies.clock.now();
    if (result instanceof CallerSession) this.#session = result;
    // `onEnd` aborts an opening that no call needs. A call that has arrived just after that must
    // not fail: sending it opens another session.
    const hasFailed = result instanceof QuorateError && result.code !== "QUORATE_ABORTED";
    for (const call of this.#calls.all()) {
      if (call.session !== undefined) continue;
      if (hasFailed) call.reject(result);
      else this.send(call);
    }
  }

  #retryLater(call: OutgoingCall, error: QuorateError): void {
    const pauseMs = pauseMsAfter(call.failures);
    call.failures += 1;
    call.lastError = error;
    call.wakeAtMs = Math.min(this.#dependencies.clock.now() + pauseMs, call.deadlineMs);
    this.#calls.schedule(call.wakeAtMs);
  }

  #acknowledgeLater(): void {
    if (this.#unacknowledgedBytes < UNACKNOWLEDGED_BYTES) return;
    const { clock } = this.#dependencies;
    this.#cancelAcknowledgement ??= clock.schedule(clock.now() + ACKNOWLEDGE_AFTER_MS, () => {
      this.#cancelAcknowledgement = undefined;
      if (this.#calls.size > 0 || this.#session === undefined) return;
      this.#unacknowledgedBytes = 0;
      // The unacknowledged results may fill the cache, and block the calls of all other sessions.
      // So the acknowledgement is repeated for as long as the session lasts.
      const { timeoutMs } = this.#session;
      this.submit({ type: "keepSession" }, { timeoutMs }).catch(() => {});
    });
  }
}

function holdsLock(task: Task): boolean {
  return task.type === "call" && task.holdsLock === true;
}

function sizeOf(task: Task): number {
  return task.type === "call" ? task.body.length : 0;
}

function stillQueued(timeoutMs: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    reason: "stillQueued",
    message: `the call has waited behind other work for ${timeoutMs} ms, and has no effect`,
    hint: "retry; if this lasts, look for a long transaction, a slow command or a slow disk",
  });
}

// One call of a client. Asks one node after the other until one answers. If an attempt takes long,
// it continues while another node is asked as well: a command has a name, and takes effect once.

import { backoffMs } from "@quorate/connection/internal";
import { isQuorateError, QuorateError } from "@quorate/contracts";
import { type CallResult, decodeResult } from "@quorate/state";
import { type CallRequest, dependsOnRelease, errorOf, markRetry } from "@quorate/state/internal";
import type { ClientCalls, Endpoints } from "./calls.ts";
import { baseOf, type Receiver, type Sent } from "./links/link.ts";
import { maxContentBytes } from "./protocol/frames.ts";
import { type ClientRequest, type EncodedRequest, encodeRequest } from "./protocol/requests.ts";

/** How a request may be sent. */
export type CallKind = {
  /** Names the request in errors, such as `counters.add`. */
  readonly name: string;
  /** True if only the leader answers. */
  readonly needsLeader: boolean;
  /** How often it takes effect if it is sent several times. */
  readonly effect: "none" | "once" | "each time";
  /** The nodes that can answer it. Default: those of the client. */
  readonly endpoints?: Endpoints;
  /** True if nodes of any cluster answer it. Its result does not bind the client to a cluster. */
  readonly isForAnyCluster?: boolean;
  /** True if the command was part of a bundle that got no answer. */
  readonly isRetry?: boolean;
};

/** The encoded call, batch or bundle, and the idempotency key that the caller has given. */
export type Command = Pick<CallRequest, "body" | "key" | "isBundle" | "isRetry">;

/** Gives a command the name by which a leader recognizes its repetitions: a number, or a key. */
export type Naming = {
  /** False if the name was chosen by the caller. */
  readonly canRename: boolean;
  /** How long after an attempt that may have taken effect another one is safe, in ms. */
  readonly repeatWithinMs: number;
  /** Sends the command under a new name. */
  send(): void;
  /** Returns the request for a further attempt, if it differs from that of the last attempt. */
  updatedRequest?(): ClientRequest | undefined;
  /** Gives up the name. Idempotent. */
  release(hasSessionEnded: boolean): void;
};

/** When a call gives up. */
export type CallBounds = { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined };

/** When a node has not answered for this long, another one is asked as well. Requests get 1 ms more for each KiB. */
const HEDGE_MS = 200;
/** Pauses after all nodes were asked. Those beside an attempt that is still open are short: an election takes some 300 ms. */
const PAUSE = { minMs: 25, maxMs: 500 };
const MAX_SEARCH_PAUSE_MS = 100;
/** The first rounds of a search follow at the next tick, because the election is about to end. Not for large requests. */
const QUICK = { rounds: 10, maxBytes: 64 * 1024 };

/** The node works, but does not lead, or not any longer. */
const aboutLeader = new Set(["QUORATE_NO_LEADER", "QUORATE_NOT_LEADER", "QUORATE_CLOSED"]);
/** The node works, but has too much to do: others cannot help. */
const overloaded = new Set([
  "QUORATE_BUSY",
  "QUORATE_RATE_LIMITED",
  "QUORATE_STORAGE_FULL",
  "QUORATE_SESSION_WINDOW",
]);

/** A call from its beginning to its end. */
export class PendingCall {
  /** Rejects with the error of the node that decided, or with one that describes all attempts. */
  readonly result: Promise<CallResult>;
  /** When the call began, when it gives up, and when `wake` is due, in ms of the clock. */
  readonly startedAtMs: number;
  readonly deadlineMs: number;
  wakeAtMs: number;
  /** Its key among the calls of the client. */
  number = 0;
  /** True if the call has a result or an error. */
  isOver = false;
  /** The call whose result this one needs before it can be sent. */
  waitsFor: PendingCall | undefined;
  /** Present for commands. */
  naming: Naming | undefined;
  readonly #calls: ClientCalls;
  readonly #endpoints: Endpoints;
  readonly #kind: CallKind;
  readonly #signal: AbortSignal | undefined;
  #resolve: ((result: CallResult) => void) | undefined;
  #reject: ((error: unknown) => void) | undefined;
  /** Undefined until it is sent, and while the call waits for a new name. */
  #request: EncodedRequest | undefined;
  /** Attempts without an answer. */
  #open: Attempt[] = [];
  /** Endpoints whose attempts have failed in this round. */
  #failed: Set<string> | undefined;
  /** The last error of each endpoint. */
  #errors: Map<string, QuorateError> | undefined;
  #attempts = 0;
  #rounds = 0;
  #quickRounds = 0;
  /** True if a failed attempt may have taken effect. */
  #mayHaveEffect = false;
  /** The ended attempts that a node may have received, and has not answered. */
  #lostAttempts = 0;
  /** The last time at which the call had certainly no effect. */
  #withoutEffectAtMs = 0;

  constructor(calls: ClientCalls, kind: CallKind, { timeoutMs, signal }: CallBounds) {
    this.#calls = calls;
    this.#endpoints = kind.endpoints ?? calls.endpoints;
    this.#kind = kind;
    this.#signal = signal;
    this.startedAtMs = calls.clock.now();
    this.deadlineMs = this.startedAtMs + timeoutMs;
    this.wakeAtMs = this.deadlineMs;
    this.result = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    calls.add(this);
    if (signal?.aborted === true) this.handleEvent();
    else if (!this.isOver) signal?.addEventListener("abort", this);
  }

  /** Begins to send, and returns `result`. Call it once for each name. */
  send(request: ClientRequest): Promise<CallResult> {
    const { name, needsLeader } = this.#kind;
    this.#request = encodeRequest(request);
    const sizeBytes = this.#request.content.length;
    if (sizeBytes > maxContentBytes) this.end(tooLarge(name, sizeBytes));
    if (this.isOver) return this.result;
    if (needsLeader && sizeBytes <= QUICK.maxBytes) this.#quickRounds = QUICK.rounds;
    const first = this.#endpoints.first(needsLeader);
    // Only a call that has waited reads the clock again.
    const hasWaited = this.waitsFor !== undefined || this.#attempts > 0;
    this.#ask(first, hasWaited ? undefined : this.startedAtMs);
    this.waitsFor = undefined;
    // Queries that any node answers are spread over all.
    if (!needsLeader) this.#endpoints.putLast(first);
    return this.result;
  }

  /** The time until the call gives up, in ms. */
  get leftMs(): number {
    return this.deadlineMs - this.#calls.clock.now();
  }

  /** The time of `wakeAtMs` has come. */
  wake(nowMs: number): void {
    // The result or error of the call that it waits for is about to reach this one.
    if (this.waitsFor?.isOver === true) return;
    if (nowMs >= this.deadlineMs) return this.end((this.waitsFor ?? this).#timedOut(nowMs));
    this.wakeAtMs = this.deadlineMs;
    if (this.#request === undefined) this.naming?.send();
    else if (this.#mayAskAgain) this.#askNext({ isSearch: this.#open.length > 0 });
  }

  /** Another node leads than before: the call goes there without waiting for the answers of others. */
  onLeader(): void {
    const leader = this.#endpoints.first(true);
    if (this.#kind.needsLeader && this.#mayAskAgain && !this.#isOpenAt(leader)) this.#ask(leader);
  }

  /** The signal was aborted: the call itself is its listener, which saves a function for each call. */
  handleEvent(): void {
    this.#cancel("QUORATE_ABORTED", this.#signal?.reason);
  }

  /** Ends the call because its client was closed, or has met another cluster. */
  onClientClosed(): void {
    const { failure } = this.#calls;
    if (failure === undefined) this.#cancel("QUORATE_CLOSED");
    else this.end(this.#isUnknown ? withUnknownOutcome(failure) : failure);
  }

  /** Ends the call because its caller does not wait any longer. */
  #cancel(code: "QUORATE_ABORTED" | "QUORATE_CLOSED", cause?: unknown): void {
    const message = `${this.#kind.name} was ${code === "QUORATE_CLOSED" ? "ended: the client is closed" : "aborted"}`;
    const hint = this.#isUnknown
      ? "it may still take effect: read back before you repeat it"
      : "it has no effect";
    this.end(
      new QuorateError({
        code,
        message,
        hint,
        outcome: this.#isUnknown ? "unknown" : "none",
        cause,
      }),
    );
  }

  /** Ends the call without a result. */
  end(error: unknown): void {
    if (this.isOver) return;
    this.#release();
    this.#reject?.(this.#request === undefined ? withoutEffect(error) : error);
  }

  onAnswer(attempt: Attempt, answer: Uint8Array, clusterId: string | undefined): void {
    if (this.isOver) return;
    let result: CallResult;
    try {
      result = decodeResult(answer);
      this.#checkCluster(clusterId, attempt.endpoint);
    } catch (error) {
      return this.onFailure(
        attempt,
        isQuorateError(error) ? error : unreadable(attempt.endpoint, error),
      );
    }
    // Without a message, the command itself has refused the call. That is final, whatever its code.
    const rejection =
      result.type === "refused" && result.message !== undefined ? errorOf(result) : undefined;
    // The leader does not record these refusals, so an earlier attempt may still take effect.
    if (rejection !== undefined && overloaded.has(rejection.code)) {
      return this.onFailure(attempt, rejection);
    }
    this.#calls.onResult(result, this.#kind);
    if (this.#kind.needsLeader && this.#endpoints.first(true) !== attempt.endpoint) {
      this.#endpoints.leader = attempt.endpoint;
      this.#calls.hasNewLeader = true;
    }
    if (rejection?.code === "QUORATE_SESSION_UNKNOWN") {
      return this.#onSessionEnded(attempt, rejection);
    }
    // The refusal is recorded under the name of the call. A later leader may accept a new one.
    if (rejection !== undefined && dependsOnRelease(result) && this.naming?.canRename) {
      return this.#renameAfterPause(attempt, rejection);
    }
    this.#release();
    this.#resolve?.(result);
  }

  onLost(attempt: Attempt, error: QuorateError): void {
    if (error.outcome === "unknown") this.#lostAttempts += 1;
    this.onFailure(attempt, error);
  }

  onFailure(attempt: Attempt, error: QuorateError): void {
    if (this.isOver) return;
    const { endpoint } = attempt;
    this.#open = this.#open.filter((other) => other !== attempt);
    (this.#failed ??= new Set()).add(endpoint);
    (this.#errors ??= new Map()).set(endpoint, error);
    if (this.#kind.effect !== "none" && error.outcome === "unknown") this.#mayHaveEffect = true;
    if (error.code === "QUORATE_CLUSTER_CHANGED") this.#calls.onClusterChanged(error, endpoint);
    if (this.#isFinal(error)) return this.end(this.#isUnknown ? withUnknownOutcome(error) : error);
    if (overloaded.has(error.code)) {
      this.#quickRounds = 0;
      return this.#pause();
    }
    // Another call may have found a newer leader meanwhile.
    if (this.#endpoints.leader === endpoint) this.#endpoints.leader = undefined;
    if (error.code === "QUORATE_UNREACHABLE") this.#endpoints.putLast(endpoint);
    const leader = leaderIn(error, endpoint);
    if (leader !== undefined && !this.#hasTried(leader)) this.#ask(leader);
    else this.#askNext({ isSearch: false });
  }

  /** True if an attempt without an answer may have taken effect. */
  get #isUnknown(): boolean {
    return this.#mayHaveEffect || (this.#kind.effect !== "none" && this.#open.length > 0);
  }

  /** False if the request could take effect once more beside an open attempt. */
  get #mayAskAgain(): boolean {
    return this.#kind.effect !== "each time" || this.#open.length === 0;
  }

  #isOpenAt(endpoint: string): boolean {
    return this.#open.some((attempt) => attempt.endpoint === endpoint);
  }

  #hasTried(endpoint: string): boolean {
    return this.#isOpenAt(endpoint) || this.#failed?.has(endpoint) === true;
  }

  /** True if another attempt would have the same end, or is not permitted. */
  #isFinal(error: QuorateError): boolean {
    return (
      !error.retryable ||
      (this.#kind.effect === "each time" && (this.#mayHaveEffect || isDecision(error)))
    );
  }

  #onSessionEnded(attempt: Attempt, error: QuorateError): void {
    this.naming?.release(true);
    // The answer to an earlier attempt has ended with the session.
    const isUnknown = this.#mayHaveEffect || this.#open.length > 1;
    if (isUnknown || this.naming === undefined) this.end(error);
    else this.#renameAfterPause(attempt, withOutcomeNone(error));
  }

  /** Call it only if no attempt under the present name can take effect. */
  #renameAfterPause({ endpoint }: Attempt, refusal: QuorateError): void {
    this.#discardAttempts();
    this.naming?.release(false);
    this.#request = undefined;
    this.#failed = undefined;
    this.#errors = new Map([[endpoint, refusal]]);
    this.#mayHaveEffect = false;
    this.#lostAttempts = 0;
    const waitMs = backoffMs(this.#rounds, { ...PAUSE, random: this.#calls.random });
    this.#rounds += 1;
    // An attempt that is open at the deadline would turn a certain refusal into an unknown outcome.
    if (waitMs + HEDGE_MS >= this.leftMs) this.end(refusal);
    else this.#wakeIn(waitMs);
  }

  #ask(endpoint: string, nowMs = this.#calls.clock.now()): void {
    if (this.#request === undefined) return;
    if (!this.#isUnknown) this.#withoutEffectAtMs = nowMs;
    if (nowMs - this.#withoutEffectAtMs > (this.naming?.repeatWithinMs ?? Infinity)) {
      if (this.#open.length === 0) this.end(this.#timedOut(nowMs));
      return;
    }
    const updated = this.naming?.updatedRequest?.();
    if (updated !== undefined) this.#request = encodeRequest(updated);
    const { kind, content } = this.#request;
    // The command may have stopped the silent node, so the next leader runs it with precautions.
    const unanswered = this.#lostAttempts + this.#open.length;
    const wasLostTwice = unanswered + Number(this.#kind.isRetry === true) >= 2;
    const isRetry = this.naming !== undefined && unanswered > 0;
    const request = isRetry ? { kind, content: markRetry(content, wasLostTwice) } : this.#request;
    const attempt = new Attempt(this, endpoint);
    this.#attempts += 1;
    // Most calls have one attempt, and `push` would reserve room for 17.
    this.#open = this.#open.length === 0 ? [attempt] : [...this.#open, attempt];
    this.#wakeIn(HEDGE_MS + Math.floor(content.length / 1024), nowMs);
    try {
      attempt.sent = this.#calls.send(endpoint, request, attempt);
    } catch (error) {
      this.end(error); // the platform has no sockets
    }
  }

  /** Asks the next node. `isSearch`: while another one may still answer. */
  #askNext({ isSearch }: { readonly isSearch: boolean }): void {
    const { needsLeader } = this.#kind;
    const first = this.#endpoints.first(needsLeader);
    if (!this.#hasTried(first)) return this.#ask(first);
    const next = this.#endpoints.order.find((endpoint) => !this.#hasTried(endpoint));
    if (next === undefined) return this.#pause();
    // If all calls to a leader that hangs searched for the next one, they would flood the others. One that finds it wakes all.
    if (isSearch && needsLeader && !this.#calls.maySearch())
      return this.#wakeIn(MAX_SEARCH_PAUSE_MS);
    this.#ask(next);
  }

  /** All nodes were asked, or have too much to do. */
  #pause(): void {
    this.#failed = undefined;
    if (this.#quickRounds > 0 && this.#calls.maySearch()) {
      this.#quickRounds -= 1;
      return this.#wakeIn(0);
    }
    const maxMs = this.#open.length > 0 ? MAX_SEARCH_PAUSE_MS : PAUSE.maxMs;
    this.#wakeIn(backoffMs(this.#rounds, { ...PAUSE, maxMs, random: this.#calls.random }));
    this.#rounds += 1;
  }

  #wakeIn(ms: number, nowMs = this.#calls.clock.now()): void {
    this.wakeAtMs = Math.min(nowMs + ms, this.deadlineMs);
  }

  #release(): void {
    this.isOver = true;
    this.#discardAttempts();
    this.#signal?.removeEventListener("abort", this);
    this.#calls.remove(this);
    this.naming?.release(false);
  }

  #discardAttempts(): void {
    // Emptied in place: a list in V8's old generation would keep this call alive.
    while (this.#open.length > 0) this.#open.pop()?.sent?.discard();
  }

  /** Throws for a result that is not from the client's cluster. */
  #checkCluster(clusterId: string | undefined, endpoint: string): void {
    const { needsLeader, isForAnyCluster = false } = this.#kind;
    if (isForAnyCluster) return;
    // A leader always has a cluster id. Without it, no command of this client would be protected.
    if (needsLeader && (clusterId ?? this.#calls.clusterId) === undefined) {
      throw withoutClusterId(endpoint);
    }
    this.#calls.checkCluster(clusterId, endpoint);
  }

  /** Returns the error that describes all attempts. */
  #timedOut(nowMs: number): QuorateError {
    const errors = [...(this.#errors?.values() ?? [])];
    const silent = this.#open.map(({ endpoint }) => `${endpoint} has not answered yet`);
    const reasons = [...errors.map((error) => error.message), ...silent].join("; ");
    const effort = `${Math.round(nowMs - this.startedAtMs)} ms and ${this.#attempts} attempts`;
    const message = `${this.#kind.name} had no result within ${effort}: ${reasons}`;
    const facts = { message, details: { attempts: this.#attempts }, cause: errors.at(-1) };
    const hint = "read back before you repeat it, or give it an idempotency key";
    if (this.#isUnknown)
      return new QuorateError({ code: "QUORATE_PROPOSAL_TIMEOUT", hint, ...facts });
    const code = errors.some((error) => aboutLeader.has(error.code))
      ? "QUORATE_NO_LEADER"
      : "QUORATE_UNREACHABLE";
    return errors.find(isDecision) ?? new QuorateError({ code, ...facts });
  }
}

/** One request to one node. */
class Attempt implements Receiver {
  readonly endpoint: string;
  sent: Sent | undefined;
  readonly #call: PendingCall;

  constructor(call: PendingCall, endpoint: string) {
    this.#call = call;
    this.endpoint = endpoint;
  }

  onAnswer(answer: Uint8Array, clusterId: string | undefined): void {
    this.#call.onAnswer(this, answer, clusterId);
  }

  onLost(error: QuorateError): void {
    this.#call.onLost(this, error);
  }
}

/** True for an error that is more precise than a missing node or leader, for example that a limit was reached. */
function isDecision({ code }: QuorateError): boolean {
  return code !== "QUORATE_UNREACHABLE" && !aboutLeader.has(code);
}

/** Returns the endpoint of the leader that a node names, reached in the way in which that node was. */
function leaderIn({ code, details }: QuorateError, asked: string): string | undefined {
  const address = code === "QUORATE_NOT_LEADER" ? details["address"] : undefined;
  const url =
    typeof address === "string" ? URL.parse(`${new URL(asked).protocol}//${address}`) : null;
  return url === null ? undefined : baseOf(url);
}

/** The error of a node for a call that was sent to other nodes as well. */
function withUnknownOutcome(cause: QuorateError): QuorateError {
  if (cause.outcome === "unknown") return cause;
  const { code, hint, details } = cause;
  const message = `${cause.message}; an earlier attempt of the same call may have taken effect`;
  return new QuorateError({ code, message, hint, outcome: "unknown", details, cause });
}

/** The error for a call that was never sent. It may be the error of the call that it waited for. */
function withoutEffect(cause: unknown): unknown {
  return isQuorateError(cause) && cause.outcome !== "none" ? withOutcomeNone(cause) : cause;
}

function withOutcomeNone(cause: QuorateError): QuorateError {
  const { code, message, hint, retryable, details } = cause;
  return new QuorateError({ code, message, hint, retryable, outcome: "none", details, cause });
}

function unreadable(endpoint: string, cause: unknown): QuorateError {
  const message = `the answer of ${endpoint} cannot be read`;
  const hint = "use a client and servers of compatible versions";
  return new QuorateError({
    code: "QUORATE_ANSWER_INVALID",
    message,
    hint,
    outcome: "unknown",
    cause,
  });
}

function withoutClusterId(endpoint: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_ANSWER_INVALID",
    message: `the answer of ${endpoint} does not contain the id of its cluster`,
    hint: "let proxies pass the header Raft-Cluster-Id of requests and responses",
    retryable: false,
    outcome: "none",
  });
}

function tooLarge(name: string, sizeBytes: number): QuorateError {
  const message = `${name} has ${sizeBytes} bytes, the limit is ${maxContentBytes}`;
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message,
    hint: "nothing was sent; use a smaller input",
  });
}

// One call of a client. Asks one node after the other until one answers. If an attempt takes long, it continues while
// another node is asked as well: repeated commands have names and take effect once.

import { pauseMs } from "@quorate/connection";
import { type Clock, isQuorateError, QuorateError, type Random } from "@quorate/contracts";
import { answerOf, type CallResult, decodeResult } from "@quorate/state";
import { aboutLeader, cancelled, givenUp, tooLarge, unreadable, withUnknownOutcome } from "./call-errors.ts";
import type { Endpoints } from "./endpoints.ts";
import type { Link, Receiver } from "./links/link.ts";
import { maxContentBytes } from "./protocol/messages.ts";
import type { ClientRequest } from "./protocol/requests.ts";

/** What the attempts of all calls share. */
export type CallContext = {
  readonly link: Link;
  readonly endpoints: Endpoints;
  readonly clock: Clock;
  readonly random: Random;
  /** False if enough other calls are searching for a leader at this moment. */
  readonly maySearch: () => boolean;
  /** Another node than before has answered as the leader. */
  readonly onLeader: () => void;
  readonly onResult: (result: CallResult, kind: CallKind) => void;
  /** Takes a call that begins. Returns its number, with which it is removed at its end. */
  readonly add: (call: PendingCall) => number;
  readonly remove: (number: number) => void;
};

/** How a request may be sent. */
export type CallKind = {
  /** Names the request in errors, such as `counters.add`. */
  readonly name: string;
  /** True if only the leader answers. */
  readonly needsLeader: boolean;
  /** How often it takes effect if it is sent several times. */
  readonly effect: "none" | "once" | "each time";
};

/** The bounds of a call. */
export type CallBounds = {
  /** When to give up, in ms of the clock. */
  readonly deadlineMs: number;
  readonly signal?: AbortSignal | undefined;
};

/** When a node has not answered for this long, another one is asked as well. Entries get 1 ms more for each KiB. */
const HEDGE_MS = 200;
/** Pauses after all nodes were asked. Those beside an attempt that is still open are short: an election takes some 300 ms. */
const PAUSE = { minMs: 25, maxMs: 500 };
const MAX_SEARCH_PAUSE_MS = 100;
/** The first rounds of a search follow at the next tick, because the election is about to end. Not for large entries. */
const QUICK = { rounds: 10, maxBytes: 64 * 1024 };

/** The node works, but has too much to do: others cannot help. */
const overloaded: ReadonlySet<string> = new Set([
  "QUORATE_BUSY",
  "QUORATE_RATE_LIMITED",
  "QUORATE_STORAGE_FULL",
  "QUORATE_SESSION_WINDOW",
]);

const nothing = (): void => {};

/** A call from its beginning to its end. */
export class PendingCall {
  /** Rejects with the error of the node that decided, or with one that describes all attempts. */
  readonly result: Promise<CallResult>;
  readonly kind: CallKind;
  /** When `wake` is due, in ms of the clock. Not before `send`. */
  wakeAtMs: number = Number.POSITIVE_INFINITY;
  readonly #context: CallContext;
  readonly #bounds: CallBounds;
  readonly #startedAtMs: number;
  readonly #number: number;
  #resolve: (result: CallResult) => void = nothing;
  #reject: (error: unknown) => void = nothing;
  #request: ClientRequest | undefined;
  /** Attempts without an answer. */
  #open: Attempt[] = [];
  #attempts = 0;
  #sizeBytes = 0;
  #rounds = 0;
  #quickRounds = 0;
  /** Endpoints that were asked in this round. */
  #tried: string[] = [];
  #mayHaveEffect = false;
  /** The last error of each endpoint. */
  #errors: Map<string, QuorateError> | undefined;
  #onAbort: (() => void) | undefined;
  /** True if the call has a result or an error. */
  isOver = false;

  constructor(context: CallContext, kind: CallKind, bounds: CallBounds) {
    this.#context = context;
    this.kind = kind;
    this.#bounds = bounds;
    this.#startedAtMs = context.clock.now();
    this.result = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    this.#number = context.add(this);
    const { signal } = bounds;
    if (signal === undefined) return;
    this.#onAbort = () => this.cancel("QUORATE_ABORTED", signal.reason);
    signal.addEventListener("abort", this.#onAbort, { once: true });
    if (signal.aborted) this.#onAbort();
  }

  /** Begins to send. Call once. */
  send(request: ClientRequest): void {
    if (this.isOver) return;
    const sizeBytes = "entry" in request ? request.entry.length : 0;
    if (sizeBytes > maxContentBytes) return this.end(tooLarge(this.kind.name, sizeBytes));
    this.#request = request;
    this.#sizeBytes = sizeBytes;
    if (this.kind.needsLeader && sizeBytes <= QUICK.maxBytes) this.#quickRounds = QUICK.rounds;
    const { endpoints } = this.#context;
    const first = this.kind.needsLeader ? endpoints.first() : endpoints.next(this.#tried);
    if (first !== undefined) this.#ask(first);
    // Queries that any node answers are spread over all.
    if (first !== undefined && !this.kind.needsLeader) endpoints.putLast(first);
  }

  /** The time of `wakeAtMs` has come. */
  wake(): void {
    const nowMs = this.#context.clock.now();
    if (nowMs >= this.#bounds.deadlineMs) {
      const waitedMs = nowMs - this.#startedAtMs;
      const errors = [...(this.#errors?.values() ?? [])];
      const silent = this.#open.map(({ endpoint }) => endpoint);
      return this.end(
        givenUp(this.kind.name, { waitedMs, attempts: this.#attempts, errors, silent, isUnknown: this.#isUnknown }),
      );
    }
    const isOpen = this.#open.length > 0;
    // Sent once more, it could take effect once more.
    if (isOpen && this.kind.effect === "each time") this.#wakeIn(Number.POSITIVE_INFINITY);
    else this.#askNext(isOpen);
  }

  /** Another node leads than before: the call goes there without waiting for the answers of others. */
  onLeader(): void {
    if (!this.kind.needsLeader || this.#request === undefined) return;
    if (this.#open.length > 0 && this.kind.effect === "each time") return;
    const leader = this.#context.endpoints.first();
    if (leader !== undefined && !this.#open.some(({ endpoint }) => endpoint === leader)) this.#ask(leader);
  }

  /** Ends the call because its caller does not wait any longer. */
  cancel(code: "QUORATE_ABORTED" | "QUORATE_CLOSED", cause?: unknown): void {
    this.end(cancelled(this.kind.name, { code, isUnknown: this.#isUnknown, cause }));
  }

  /** Ends the call without a result. */
  end(error: unknown): void {
    if (this.isOver) return;
    this.#release();
    this.#reject(error);
  }

  /** An attempt was answered. */
  onAnswer(attempt: Attempt, answer: Uint8Array): void {
    if (this.isOver) return;
    let result: CallResult;
    try {
      result = decodeResult(answer);
      if (result.type === "refused") this.#checkRefusal(result);
    } catch (error) {
      return this.onFailure(attempt, error);
    }
    const { endpoints, onLeader, onResult } = this.#context;
    onResult(result, this.kind);
    if (this.kind.needsLeader && endpoints.first() !== attempt.endpoint) {
      endpoints.remember(attempt.endpoint);
      onLeader();
    }
    this.#release();
    this.#resolve(result);
  }

  /** An attempt has failed. */
  onFailure(attempt: Attempt, reason: unknown): void {
    if (this.isOver) return;
    const error = isQuorateError(reason) ? reason : unreadable(attempt.endpoint, reason);
    const { endpoints } = this.#context;
    this.#open = this.#open.filter((other) => other !== attempt);
    if (this.kind.effect !== "none" && error.outcome === "unknown") this.#mayHaveEffect = true;
    this.#errors ??= new Map();
    this.#errors.set(attempt.endpoint, error);
    if (this.#isFinal(error)) return this.end(this.#isUnknown ? withUnknownOutcome(error) : error);
    if (overloaded.has(error.code)) {
      this.#quickRounds = 0;
      return this.#pause();
    }
    endpoints.forget(attempt.endpoint);
    if (error.code === "QUORATE_UNREACHABLE") endpoints.putLast(attempt.endpoint);
    const leader = leaderIn(error, attempt.endpoint);
    if (leader !== undefined && !this.#tried.includes(leader)) this.#ask(leader);
    else this.#askNext(false);
  }

  /** True if an attempt without an answer may have taken effect. */
  get #isUnknown(): boolean {
    return this.#mayHaveEffect || (this.kind.effect !== "none" && this.#open.length > 0);
  }

  /** True if another attempt would have the same end, or is not permitted. */
  #isFinal({ code, retryable }: QuorateError): boolean {
    if (!retryable || this.kind.effect !== "each time") return !retryable;
    return this.#mayHaveEffect || !(code === "QUORATE_UNREACHABLE" || aboutLeader.has(code));
  }

  #ask(endpoint: string): void {
    if (this.#request === undefined) return;
    const attempt = new Attempt(this, endpoint);
    this.#attempts += 1;
    // Most calls have one attempt, and `push` would reserve room for 17.
    this.#tried = this.#tried.length === 0 ? [endpoint] : [...this.#tried, endpoint];
    this.#open = this.#open.length === 0 ? [attempt] : [...this.#open, attempt];
    this.#wakeIn(HEDGE_MS + Math.floor(this.#sizeBytes / 1024));
    try {
      attempt.discard = this.#context.link.send(endpoint, this.#request, attempt);
    } catch (error) {
      this.end(error); // the platform has no sockets
    }
  }

  /** Asks the next node. `isSearch`: while another one may still answer. */
  #askNext(isSearch: boolean): void {
    const { endpoints, maySearch } = this.#context;
    const leader = this.kind.needsLeader ? endpoints.first() : undefined;
    if (leader !== undefined && !this.#tried.includes(leader)) return this.#ask(leader);
    const next = endpoints.next(this.#tried);
    if (next === undefined) return this.#pause();
    // If all calls to a leader that hangs searched for the next one, they would flood the others. One that finds it wakes all.
    if (isSearch && this.kind.needsLeader && !maySearch()) return this.#wakeIn(MAX_SEARCH_PAUSE_MS);
    this.#ask(next);
  }

  /** All nodes were asked, or have too much to do. */
  #pause(): void {
    const { random } = this.#context;
    const isOpen = this.#open.length > 0;
    this.#tried = this.#open.map(({ endpoint }) => endpoint);
    const maxMs = isOpen ? MAX_SEARCH_PAUSE_MS : PAUSE.maxMs;
    const isQuick = this.#quickRounds > 0 && this.#context.maySearch();
    this.#wakeIn(isQuick ? 0 : pauseMs(this.#rounds, { minMs: PAUSE.minMs, maxMs, random }));
    if (isQuick) this.#quickRounds -= 1;
    else this.#rounds += 1;
  }

  #wakeIn(ms: number): void {
    this.wakeAtMs = Math.min(this.#context.clock.now() + ms, this.#bounds.deadlineMs);
  }

  #release(): void {
    this.isOver = true;
    // Emptied in place: V8 may have allocated the list in its old generation, where it would keep this call alive.
    while (this.#open.length > 0) this.#open.pop()?.discard();
    if (this.#onAbort !== undefined) this.#bounds.signal?.removeEventListener("abort", this.#onAbort);
    this.#context.remove(this.#number);
  }

  /** Throws refusals that are temporary, and that of a lost session if the call certainly had no effect. */
  #checkRefusal(result: Extract<CallResult, { type: "refused" }>): void {
    if (overloaded.has(result.code)) answerOf(result);
    const isOnlyOne = !this.#mayHaveEffect && this.#open.length === 1;
    if (result.code !== "QUORATE_SESSION_UNKNOWN" || !isOnlyOne) return;
    throw new QuorateError({
      code: result.code,
      message: "the session was closed, or was not used for too long",
      hint: "repeat the call in a new session: it had no effect in this one",
      outcome: "none",
    });
  }
}

/** One request to one node. */
class Attempt implements Receiver {
  readonly endpoint: string;
  discard: () => void = nothing;
  readonly #call: PendingCall;

  constructor(call: PendingCall, endpoint: string) {
    this.#call = call;
    this.endpoint = endpoint;
  }

  onAnswer(answer: Uint8Array): void {
    this.#call.onAnswer(this, answer);
  }

  onLost(error: QuorateError): void {
    this.#call.onFailure(this, error);
  }
}

/** Returns the endpoint of the leader that a node names, reached in the way in which that node was. */
function leaderIn({ code, details }: QuorateError, asked: string): string | undefined {
  const address = code === "QUORATE_NOT_LEADER" ? details["address"] : undefined;
  if (typeof address !== "string") return undefined;
  const url = URL.parse(`${new URL(asked).protocol}//${address}`);
  return url === null ? undefined : `${url.protocol}//${url.host}`;
}

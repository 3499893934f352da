// The pending calls of a client, with one timer for all of them.

import { type Clock, QuorateError, type Random } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/adapter-kit";
import type { CallResult } from "@quorate/state";
import { Endpoints } from "./endpoints.ts";
import type { Link } from "./links/link.ts";
import { type CallBounds, type CallContext, type CallKind, PendingCall } from "./pending-call.ts";
import type { ClientRequest } from "./protocol/requests.ts";

export type ClientCallsParts = {
  readonly link: Link;
  readonly endpoints: Endpoints;
  readonly clock: Clock;
  readonly random: Random;
};

/** The precision of deadlines and pauses, in ms. */
const TICK_MS = 25;
/** Calls that may be under way. */
const MAX_CALLS = 20_000;
/** Calls that may search for a leader in one tick, while the one that they have asked may still answer. */
const MAX_SEARCHES = 4;

/** The calls of one client. */
export class ClientCalls {
  /** The highest index of the log in any result. */
  lastIndex = 0;
  /** The highest term in any result. */
  lastTerm = 0;
  readonly #clock: Clock;
  readonly #context: CallContext;
  readonly #pending = new RecentMap<PendingCall>();
  #nextNumber = 0;
  #searches = 0;
  #hasNewLeader = false;
  /** Since the last tick. A leader that answers other commands is only slow, and a search would add to the load. */
  #hasLeaderAnswered = false;
  #cancelTick: (() => void) | undefined;
  #isClosed = false;

  constructor(parts: ClientCallsParts) {
    this.#clock = parts.clock;
    this.#context = {
      ...parts,
      maySearch: () => !this.#hasLeaderAnswered && (this.#searches += 1) <= MAX_SEARCHES,
      onLeader: () => (this.#hasNewLeader = true),
      onResult: ({ index, term }, { effect }) => {
        if (effect === "once") this.#hasLeaderAnswered = true;
        if (index > this.lastIndex) this.lastIndex = index;
        if (term > this.lastTerm) this.lastTerm = term;
      },
      add: (call) => {
        const number = this.#nextNumber;
        this.#nextNumber += 1;
        this.#pending.set(number, call);
        if (this.#cancelTick === undefined) this.#scheduleTick();
        return number;
      },
      remove: (number) => this.#pending.delete(number),
    };
  }

  /** Sends a request until it has a result. Rejects as `PendingCall`, and with `QUORATE_CLOSED`. */
  submit(kind: CallKind, request: ClientRequest, bounds: CallBounds): Promise<CallResult> {
    const call = this.begin(kind, bounds);
    call.send(request);
    return call.result;
  }

  /** Sends a request that only the node at `endpoint` can answer. Rejects as `submit`. */
  submitTo(
    endpoint: string,
    { kind, request }: { readonly kind: CallKind; readonly request: ClientRequest },
    bounds: CallBounds,
  ): Promise<CallResult> {
    const call = new PendingCall({ ...this.#context, endpoints: new Endpoints([endpoint]) }, kind, bounds);
    call.send(request);
    return call.result;
  }

  /** Begins a call, which waits for its request. */
  begin(kind: CallKind, bounds: CallBounds): PendingCall {
    const call = new PendingCall(this.#context, kind, bounds);
    if (this.#isClosed) call.cancel("QUORATE_CLOSED");
    else if (this.#pending.size > MAX_CALLS) call.end(tooManyCalls(`${MAX_CALLS} calls of this client are under way`));
    return call;
  }

  /** Ends all calls, also later ones, with `QUORATE_CLOSED`. */
  close(): void {
    this.#isClosed = true;
    for (const call of this.#pending.values()) call.cancel("QUORATE_CLOSED");
    this.#cancelTick?.();
  }

  #scheduleTick(): void {
    this.#cancelTick = this.#clock.schedule(this.#clock.now() + TICK_MS, () => this.#tick());
  }

  #tick(): void {
    this.#cancelTick = undefined;
    this.#searches = 0;
    const hasNewLeader = this.#hasNewLeader;
    this.#hasNewLeader = false;
    const nowMs = this.#clock.now();
    for (const call of this.#pending.values()) {
      if (hasNewLeader) call.onLeader();
      if (nowMs >= call.wakeAtMs) call.wake();
    }
    this.#hasLeaderAnswered = false;
    if (this.#pending.size > 0 && this.#cancelTick === undefined) this.#scheduleTick();
  }
}

/** The error for a caller that does not wait for its earlier calls. */
export function tooManyCalls(message: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message,
    hint: "await some calls before you begin more",
    retryable: true,
  });
}

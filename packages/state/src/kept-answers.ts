// The servers' half of "each call takes effect once": answers by session and number, and by idempotency key. Thesis 6.3.
//
// An answer is never forgotten early: when the memory for them is full, new named calls are refused. Time is the log's, so every
// server forgets at the same entry.

import { RecentMap } from "@quorate/contracts/adapter-kit";
import { type HashParts, isSameHash } from "./data-hash.ts";
import type { CallName } from "./entry.ts";
import { type CallResult, type Place, refused } from "./result.ts";
import { defaultStateLimits, type StateLimits } from "./rules.ts";

/** A call that has a name. */
export type NamedCall = Place & {
  readonly name: CallName;
  /** The time of the log. */
  readonly now: number;
  /** The hash of path and input, to recognise a key that is used for another request. */
  readonly request: HashParts;
};

/** The answer to a numbered call of a session. */
export type KeptCall = { readonly result: CallResult; readonly sizeBytes: number };

/** The answer to a call with an idempotency key. */
export type KeptKey = KeptCall & {
  readonly key: string;
  readonly request: HashParts;
  readonly keptUntil: number;
};

/** A session. */
export type Session = {
  /** The index of the entry that opened it. */
  readonly id: number;
  usedAt: number;
  acknowledgedBelow: number;
  readonly calls: RecentMap<KeptCall>;
};

const KEPT_BYTES = 200;
const timedKey = /^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$/i;

/** The answers that one server keeps. */
export class KeptAnswers {
  limits: StateLimits = defaultStateLimits;
  readonly #sessions = new Map<number, Session>();
  readonly #keys = new Map<string, KeptKey>();
  /** By age, from `#oldest` on. A `Map` finds its first key only behind the places of all deleted ones. */
  #order: KeptKey[] = [];
  #oldest = 0;
  #sizeBytes = 0;

  /** How much is kept, for metrics. */
  get size(): {
    readonly sessions: number;
    readonly idempotencyKeys: number;
    readonly answerBytes: number;
  } {
    return {
      sessions: this.#sessions.size,
      idempotencyKeys: this.#keys.size,
      answerBytes: this.#sizeBytes,
    };
  }

  /** Opens a session, whose id is the index of its entry. Returns false if there are too many. */
  open(id: number, now: number): boolean {
    if (this.#sessions.size >= this.limits.maxSessions) return false;
    this.#sessions.set(id, { id, usedAt: now, acknowledgedBelow: 1, calls: new RecentMap() });
    return true;
  }

  /** Notes that a session is in use, and discards the answers that its caller has received. */
  use(id: number, acknowledgedBelow: number, now: number): Session | undefined {
    const session = this.#sessions.get(id);
    if (session === undefined) return undefined;
    session.usedAt = now;
    // Entries may arrive out of order: an older one acknowledges less.
    for (
      ;
      session.acknowledgedBelow < acknowledgedBelow && session.calls.size > 0;
      session.acknowledgedBelow += 1
    ) {
      this.#sizeBytes -= session.calls.get(session.acknowledgedBelow)?.sizeBytes ?? 0;
      session.calls.delete(session.acknowledgedBelow);
    }
    session.acknowledgedBelow = Math.max(session.acknowledgedBelow, acknowledgedBelow);
    return session;
  }

  /** Ends a session. Returns false if it does not exist. */
  close(id: number): boolean {
    for (const { sizeBytes } of this.#sessions.get(id)?.calls.values() ?? [])
      this.#sizeBytes -= sizeBytes;
    return this.#sessions.delete(id);
  }

  /** Returns the result of a call that must not be applied: its first one if it is repeated, or a refusal. */
  recall(call: NamedCall): CallResult | undefined {
    const known =
      "key" in call.name
        ? this.#recallKey(call.name.key, call)
        : this.#recallNumber(call.name, call);
    const { maxAnswerBytes } = this.limits;
    if (known !== undefined || this.#sizeBytes < maxAnswerBytes) return known;
    return refused(call, "QUORATE_BUSY", { maxAnswerBytes });
  }

  /** Keeps the first result of a call that `recall` did not know. */
  keep({ name, request, now }: NamedCall, { result, sizeBytes }: KeptCall): void {
    const kept = { result, sizeBytes: KEPT_BYTES + sizeBytes };
    if ("session" in name) {
      this.#sessions.get(name.session)?.calls.set(name.sequence, kept);
      this.#sizeBytes += kept.sizeBytes;
      return;
    }
    const { keyWindowMs } = this.limits;
    // A caller's clock may be ahead. Its key must not be forgotten while it still looks new.
    const from = Math.max(now, Math.min(timeOf(name.key) ?? 0, now + keyWindowMs));
    this.addKey({ ...kept, key: name.key, request, keptUntil: from + keyWindowMs });
  }

  /** Ends sessions and discards keys whose time is over. */
  expire(now: number): void {
    for (const { id, usedAt } of this.#sessions.values()) {
      if (usedAt + this.limits.sessionTimeoutMs < now) this.close(id);
    }
    for (let kept = this.#order[this.#oldest]; kept !== undefined && kept.keptUntil < now; ) {
      this.#keys.delete(kept.key);
      this.#sizeBytes -= kept.sizeBytes;
      this.#oldest += 1;
      kept = this.#order[this.#oldest];
    }
    if (2 * this.#oldest <= this.#order.length) return;
    this.#order = this.#order.slice(this.#oldest);
    this.#oldest = 0;
  }

  /** Returns everything of this moment; it stays as it is while calls go on. */
  view(): { readonly sessions: readonly SessionView[]; readonly keys: readonly KeptKey[] } {
    const sessions = [...this.#sessions.values()].map(
      ({ id, usedAt, acknowledgedBelow, calls }) => ({
        id,
        usedAt,
        acknowledgedBelow,
        calls: calls.entries().toSorted(([a], [b]) => a - b),
      }),
    );
    return { sessions, keys: this.#order.slice(this.#oldest) };
  }

  /** Adds a session of a snapshot. */
  loadSession({ calls, ...session }: SessionView): void {
    const kept = new RecentMap<KeptCall>();
    for (const [sequence, call] of calls) {
      kept.set(sequence, call);
      this.#sizeBytes += call.sizeBytes;
    }
    this.#sessions.set(session.id, { ...session, calls: kept });
  }

  /** Adds the newest key, of a call or of a snapshot. */
  addKey(kept: KeptKey): void {
    this.#keys.set(kept.key, kept);
    this.#order.push(kept);
    this.#sizeBytes += kept.sizeBytes;
  }

  #recallNumber(
    name: Extract<CallName, { session: number }>,
    call: NamedCall,
  ): CallResult | undefined {
    const { sequence } = name;
    const session = this.use(name.session, name.acknowledgedBelow, call.now);
    if (session === undefined)
      return refused(call, "QUORATE_SESSION_UNKNOWN", { session: name.session });
    if (sequence < session.acknowledgedBelow)
      return refused(call, "QUORATE_ANSWER_DISCARDED", { sequence });
    const known = session.calls.get(sequence);
    if (known !== undefined) return { ...known.result, replayed: true };
    const { maxInFlight } = this.limits;
    if (sequence - session.acknowledgedBelow < maxInFlight) return undefined;
    return refused(call, "QUORATE_SESSION_WINDOW", { maxInFlight });
  }

  #recallKey(key: string, call: NamedCall): CallResult | undefined {
    const { request, now } = call;
    const known = this.#keys.get(key);
    if (known !== undefined) {
      if (isSameHash(request, known.request)) return { ...known.result, replayed: true };
      return refused(call, "QUORATE_KEY_REUSED", { firstIndex: known.result.index });
    }
    const madeAt = timeOf(key);
    if (madeAt === undefined || madeAt + this.limits.keyWindowMs >= now) return undefined;
    return refused(call, "QUORATE_KEY_EXPIRED", { madeAt, now });
  }
}

/** A session of a snapshot. */
export type SessionView = Pick<Session, "id" | "usedAt" | "acknowledgedBelow"> & {
  /** By number. */
  readonly calls: readonly (readonly [sequence: number, KeptCall])[];
};

/** The time in a key that is a UUID of version 7, in ms since 1970. */
function timeOf(key: string): number | undefined {
  return timedKey.test(key) ? Number.parseInt(key.slice(0, 8) + key.slice(9, 13), 16) : undefined;
}

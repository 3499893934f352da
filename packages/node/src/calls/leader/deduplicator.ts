// Detects duplicate calls on the leader, and manages the lifecycle of sessions (thesis 6.3).
//
// Lookups check the pending effect batches before the committed cache, because a duplicate can
// arrive before the original call has committed.

import type { Random } from "@quorate/contracts";
import { randomId } from "@quorate/raft/internal";
import type { StateLimits } from "@quorate/state";
import { tooLateForKey } from "@quorate/state/internal";
import {
  type Completion,
  type CallOrigin,
  type CallRequest,
  type RequestId,
  rejectedWith,
  type SessionName,
} from "@quorate/state/protocol";
import { sizeOfKey } from "../committed/key-cache.ts";
import type { ResultCache, Session } from "../committed/result-cache.ts";
import { CacheChanges, type CachedResult, sizeOf } from "../format/cache-changes.ts";
import { sortedHashBytesOf } from "../format/sorted-hash.ts";
import { keyWindowFor, limitedBytesOf } from "./key-window.ts";
import { verdictAfterRefusal } from "./refused-keys.ts";
import { isReordered } from "./reordered-retries.ts";

/** The result of looking up a call by sequence number and idempotency key. */
export type Lookup =
  /** The call doesn't have a result yet. `started` is set if a leader has logged its start. */
  | { readonly type: "new"; readonly started: CachedResult | undefined }
  /** The call is a duplicate, and `result` is the original result. */
  | {
      readonly type: "duplicate";
      readonly result: CachedResult;
      readonly completion: Uint8Array;
      readonly isByKey: boolean;
    }
  /** The call must be rejected without running. The rejection isn't cached. */
  | { readonly type: "rejected"; readonly completion: Completion }
  /** The idempotency key is in use by a different request and hasn't expired yet. */
  | { readonly type: "keyTaken"; readonly completion: Completion; readonly requestHash: number };

const unknownCall: Lookup = { type: "new", started: undefined };
const done: Completion = { type: "ok", value: undefined };
/** Session expiry checks are rate-limited because each one scans every session. */
const MIN_EXPIRY_INTERVAL_MS = 1000;
/**
 * Extra sessions on top of `maxSessions` that are reserved for nodes. If clients could use up every
 * session, a node wouldn't be able to become ready or renew its locks.
 */
const RESERVED_SESSIONS = 1000;

export class Deduplicator {
  /** The earliest `elapsedMs` at which a session may expire. */
  nextExpiryMs: number;
  readonly #committed: ResultCache;
  readonly #limits: StateLimits;
  #open: CacheChanges;
  /** The changes made by every pending batch, newest first. The first element is always `#open`. */
  #changes: readonly CacheChanges[];

  constructor(committed: ResultCache, limits: StateLimits) {
    this.#committed = committed;
    this.#limits = limits;
    this.#open = new CacheChanges(limits.keyWindowMs);
    this.#changes = [this.#open];
    this.nextExpiryMs = committed.sessions.size > 0 ? 0 : Infinity;
  }

  /**
   * Closes the open batch and returns its changes, which remain pending until `confirm` is called.
   */
  seal(): CacheChanges {
    const sealed = this.#open;
    if (sealed.keys.size > 0) sealed.keyWindowMs = this.#chooseKeyWindow();
    this.#open = new CacheChanges(this.#limits.keyWindowMs);
    this.#changes = [this.#open, ...this.#changes];
    return sealed;
  }

  /** Drops the oldest pending batch's changes now that they're in the committed cache. */
  confirm(): void {
    this.#changes = this.#changes.slice(0, -1);
  }

  /** Looks up a call by sequence number first, then by idempotency key. */
  lookUp(request: CallRequest, requestHash: number, elapsedMs: number): Lookup {
    const { requestId, key } = request;
    const byId = requestId === undefined ? unknownCall : this.#lookUpId(requestId, requestHash);
    if (byId.type !== "new") return byId;
    const byKey = this.#lookUpKey(request, requestHash, elapsedMs);
    if (byKey.type !== "new") return byKey;
    // Reject new calls when the cache is full. Evicting a result instead could let its call run
    // twice.
    const { maxResultBytes } = this.#limits;
    // A write without a session or idempotency key only has its result cached briefly, if at all.
    // We therefore keep accepting such writes until the cache reaches twice its normal limit.
    const isPlain = key === undefined && (requestId === undefined || request.isPlainWrite === true);
    const limitBytes = isPlain ? 2 * maxResultBytes : maxResultBytes;
    if (this.#sizeBytes >= limitBytes && !this.#unblocksAcknowledgement(requestId)) {
      const message =
        "the cache of results kept for retries is full " +
        `(\`maxResultBytes\` is ${maxResultBytes})`;
      return rejected("QUORATE_BUSY", message, { maxResultBytes });
    }
    // Fall back to the key's start record, or a new sequence number would let a call skip its hold.
    return byId.started === undefined ? byKey : byId;
  }

  saveById({ session, sequence, acknowledgedBelow }: RequestId, result: CachedResult): void {
    this.#open.use(session, acknowledgedBelow).results.set(sequence, result);
    this.#open.sizeBytes += sizeOf(result);
  }

  /**
   * Caches a result that was found by idempotency key under the call's sequence number as well, so
   * that retries can still find it after the key expires. `requestHash` is the duplicate's own
   * hash, which differs from the first call's if its properties are in another order.
   */
  saveDuplicate(
    requestId: RequestId,
    key: string,
    first: CachedResult,
    requestHash: number = first.requestHash,
  ): void {
    this.saveById(requestId, { ...first, requestHash, isByKey: true });
    if (this.#open.keys.get(key) === first) return;
    this.#open.duplicates.push({ session: requestId.session, sequence: requestId.sequence, key });
  }

  saveByKey(key: string, result: CachedResult): void {
    this.#open.keys.set(key, result);
    this.#open.sizeBytes += sizeOf(result) - sortedHashBytesOf(result);
  }

  openSession(random: Random, elapsedMs: number, isForClient: boolean): Completion {
    const { maxSessions, maxInFlight, sessionTimeoutMs: timeoutMs } = this.#limits;
    const pending = this.#changes.reduce((sum, { opened }) => sum + opened.length, 0);
    const limit = isForClient ? maxSessions : maxSessions + RESERVED_SESSIONS;
    if (this.#committed.sessions.size + pending >= limit) {
      return rejectedWith(
        "QUORATE_BUSY",
        `too many open sessions (\`maxSessions\` is ${maxSessions})`,
        { maxSessions },
      );
    }
    // Session IDs are guessable, so each session also gets a random secret. Otherwise an attacker
    // could read another session's results, or use up its sequence numbers so that its calls never
    // run.
    const secret = [randomId(random), randomId(random)].join("");
    const session = this.#committed.lastSession + pending + 1;
    const opened = { session, secret, maxInFlight, timeoutMs };
    this.#open.opened.push(opened);
    this.nextExpiryMs = Math.min(this.nextExpiryMs, elapsedMs + timeoutMs);
    return { type: "ok", value: opened };
  }

  keepSession(name: SessionName, acknowledgedBelow: number): Completion {
    if (this.#findSession(name) === undefined) return sessionUnknown(name);
    this.#open.use(name.session, acknowledgedBelow);
    return done;
  }

  closeSession(name: SessionName): Completion {
    if (this.#findSession(name) === undefined) return sessionUnknown(name);
    this.#open.ended.add(name.session);
    return done;
  }

  /** Ends sessions that have exceeded their idle timeout. Returns true if any were ended. */
  expireSessions(elapsedMs: number): boolean {
    const endedBefore = this.#open.ended.size;
    const hasOpened = this.#changes.some(({ opened }) => opened.length > 0);
    let nextExpiryMs = hasOpened ? elapsedMs : Infinity;
    for (const [id, { opened, usedAtMs }] of this.#committed.sessions) {
      if (this.#changes.some(({ ended }) => ended.has(id))) continue;
      const isInUse = this.#changes.some(({ used }) => used.has(id));
      const expiryMs = (isInUse ? elapsedMs : usedAtMs) + opened.timeoutMs;
      if (expiryMs <= elapsedMs) this.#open.ended.add(id);
      else nextExpiryMs = Math.min(nextExpiryMs, expiryMs);
    }
    this.nextExpiryMs = Math.max(nextExpiryMs, elapsedMs + MIN_EXPIRY_INTERVAL_MS);
    return this.#open.ended.size > endedBefore;
  }

  #chooseKeyWindow(): number {
    const { keyWindowMs } = this.#limits;
    let longLivedBytes = this.#committed.keys.bytesKeptLongerThan(keyWindowMs);
    for (const changes of this.#changes) {
      if (changes.keyWindowMs > keyWindowMs) longLivedBytes += keyBytesOf(changes);
    }
    return keyWindowFor(this.#limits, { longLivedBytes, batchBytes: keyBytesOf(this.#open) });
  }

  /** The size that counts towards `maxResultBytes`, including pending results. */
  get #sizeBytes(): number {
    let sizeBytes = limitedBytesOf(this.#committed, this.#limits);
    for (const changes of this.#changes) sizeBytes += changes.sizeBytes;
    return sizeBytes;
  }

  /**
   * Returns true if a call should be allowed despite a full cache, because completing it lets the
   * caller acknowledge later results.
   *
   * Suppose call 1 in a session is delayed and the results of calls 2 to 100 fill the cache. The
   * caller can't acknowledge them until call 1 completes, so rejecting call 1 would block every
   * session.
   */
  #unblocksAcknowledgement(requestId: RequestId | undefined): boolean {
    if (requestId === undefined || requestId.sequence !== requestId.acknowledgedBelow) return false;
    // Acknowledgements don't free idempotency keys, so they won't help if those alone fill the
    // cache.
    const sessionBytes = this.#committed.sizeBytes - this.#committed.keys.sizeBytes;
    const keyBytes = limitedBytesOf(this.#committed, this.#limits) - sessionBytes;
    if (keyBytes >= this.#limits.maxResultBytes) return false;
    const results = this.#findSession(requestId)?.results.entries() ?? [];
    const later = results.filter(([sequence]) => sequence > requestId.sequence);
    const laterBytes = later.reduce((sum, [, result]) => sum + sizeOf(result), 0);
    // Cap the overshoot. Otherwise 10,000 sessions could each add a large result to a cache that's
    // already full.
    return laterBytes > 0 && this.#sizeBytes - laterBytes < 2 * this.#limits.maxResultBytes;
  }

  #lookUpKey(request: CallRequest, requestHash: number, elapsedMs: number): Lookup {
    const { key, origin, beganMs = 0 } = request;
    if (key === undefined) return unknownCall;
    let keyed = this.#findKey(key);
    let { completeSinceMs } = this.#committed.keys;
    if (keyed?.note?.isRefusal === true) {
      const savedAtMs = keyed.index === 0 ? undefined : this.#committed.keys.savedAtMs(key);
      const refusedAtMs = savedAtMs ?? elapsedMs;
      const verdict = verdictAfterRefusal(request, { refusedAtMs, elapsedMs });
      if (verdict !== "replay") keyed = undefined;
      if (verdict === "ask") completeSinceMs = Math.max(completeSinceMs, refusedAtMs + 1);
    }
    const first = origin?.firstKey === undefined ? keyed : this.#findKey(origin.firstKey);
    if (isOtherRequest(first?.note, origin)) return keyTaken(requestHash);
    const byKey = compareByKey(keyed, request, requestHash);
    if (byKey.type !== "new") return byKey;
    // A retry may have replayed its first call just before all of the request's results expired.
    const hasFirstResult = first?.completion !== undefined && first.note?.isRefusal !== true;
    if (origin?.firstKey !== undefined && !hasFirstResult) {
      const message =
        "the call was not run because its request's idempotency key has expired since the " +
        "previous call; an earlier attempt at the request may have taken effect";
      return rejected("QUORATE_RESULT_DISCARDED", message);
    }
    // The idempotency key may have expired while this call was in flight or queued, in which case
    // we can't tell whether the call is a duplicate.
    if (beganMs < completeSinceMs) {
      return { type: "rejected", completion: tooLateForKey({ elapsedMs, completeSinceMs }) };
    }
    return byKey;
  }

  #lookUpId(requestId: RequestId, requestHash: number): Lookup {
    const { sequence } = requestId;
    const session = this.#findSession(requestId);
    if (session === undefined) return { type: "rejected", completion: sessionUnknown(requestId) };
    this.#open.use(requestId.session, requestId.acknowledgedBelow);
    let { acknowledgedBelow } = session;
    let result: CachedResult | undefined;
    for (const { used } of this.#changes) {
      const use = used.get(requestId.session);
      if (use === undefined) continue;
      acknowledgedBelow = Math.max(acknowledgedBelow, use.acknowledgedBelow);
      result ??= use.results.get(sequence);
    }
    // Acknowledged results have been evicted from the cache, so a late duplicate would look like a
    // new call and run again unless we reject it here.
    if (sequence < acknowledgedBelow) {
      const message = `the result of call ${sequence} has already been acknowledged and discarded`;
      return rejected("QUORATE_RESULT_DISCARDED", message, { sequence });
    }
    const { maxInFlight } = session.opened;
    if (sequence - acknowledgedBelow >= maxInFlight) {
      const message =
        `too many calls in flight: call ${sequence} is at least ${maxInFlight} ahead of the ` +
        "session's oldest unacknowledged call";
      return rejected("QUORATE_BUSY", message, { reason: "sessionWindow", maxInFlight });
    }
    return compare(result ?? session.results.get(sequence), requestHash, false);
  }

  /**
   * There's no need to check pending sessions, because the caller only learns the secret once its
   * session has committed.
   */
  #findSession({ session: id, secret }: SessionName): Session | undefined {
    const session = this.#committed.sessions.get(id);
    if (session === undefined || !isSameSecret(session.opened.secret, secret)) return undefined;
    for (const { ended } of this.#changes) {
      if (ended.has(id)) return undefined;
    }
    return session;
  }

  #findKey(key: string): CachedResult | undefined {
    for (const { keys } of this.#changes) {
      const result = keys.get(key);
      if (result !== undefined) return result;
    }
    return this.#committed.keys.get(key);
  }
}

function keyBytesOf({ keys }: CacheChanges): number {
  let sizeBytes = 0;
  for (const [key, result] of keys) sizeBytes += sizeOfKey({ key, result });
  return sizeBytes;
}

/** Classifies a request by comparing it with the result cached under its sequence number or key. */
function compare(result: CachedResult | undefined, requestHash: number, isByKey: boolean): Lookup {
  if (result === undefined) return unknownCall;
  if (result.requestHash !== requestHash) {
    if (isByKey) return keyTaken(requestHash);
    return rejected(
      "QUORATE_KEY_REUSED",
      "this sequence number was already used for a different request in the same session",
    );
  }
  if (result.completion === undefined) return { type: "new", started: result };
  return { type: "duplicate", result, completion: result.completion, isByKey };
}

function compareByKey(
  keyed: CachedResult | undefined,
  request: CallRequest,
  requestHash: number,
): Lookup {
  const isRetryInOtherOrder =
    keyed !== undefined && keyed.requestHash !== requestHash && isReordered(keyed, request);
  return compare(keyed, isRetryInOtherOrder ? keyed.requestHash : requestHash, true);
}

/**
 * Only compares the hashes that both sides have, so a call can be retried with or without HTTP, and
 * a key that was stored without hashes is still replayed.
 */
function isOtherRequest(stored: CallOrigin | undefined, given: CallOrigin | undefined): boolean {
  if (stored === undefined || given === undefined) return false;
  return differ(stored.targetHash, given.targetHash) || differ(stored.bodyHash, given.bodyHash);
}

function differ(one: number | undefined, other: number | undefined): boolean {
  return one !== undefined && other !== undefined && one !== other;
}

function keyTaken(requestHash: number): Lookup {
  const message = "this idempotency key was already used for a different request";
  return { type: "keyTaken", completion: rejectedWith("QUORATE_KEY_REUSED", message), requestHash };
}

/** Compares in constant time to prevent timing attacks on the session secret. */
function isSameSecret(known: string, given: string): boolean {
  let difference = known.length ^ given.length;
  for (let at = 0; at < known.length; at += 1) {
    difference |= known.charCodeAt(at) ^ given.charCodeAt(at);
  }
  return difference === 0;
}

function rejected(
  code: string,
  message: string,
  details?: Record<string, number | string>,
): Lookup {
  return { type: "rejected", completion: rejectedWith(code, message, details) };
}

function sessionUnknown({ session }: SessionName): Completion {
  const message = `session ${session} was closed or expired due to inactivity`;
  return rejectedWith("QUORATE_SESSION_UNKNOWN", message, { session });
}

// The rules of a lock. leases/lease.ts is the caller's side.
//
// A lock is a queue of claims in the order of arrival, and the first claim holds the lock. A claim
// expires unless it is renewed. Its time is measured by `context.elapsedMs`, which never runs
// faster than real time. So neither a change of a wall clock nor an election passes a lock on
// early.

import { type Context, type ReadableTables, rejection, type WritableTables } from "@quorate/state";
import {
  claimTables,
  firstLiveClaim,
  nextKey,
  queueOf,
  remainingMs,
  type StoredClaim,
  storeRenewed,
  storeRevoked,
  storeWaiting,
} from "./claims.ts";
import type { ClaimInput, ClaimName } from "./inputs.ts";
import { beginRestoreWait, noteGrant, restoreWaitMs } from "./restore-wait.ts";
import { nextToken, skipLostTokens, tokenTables } from "./tokens.ts";

/** The result of `acquire`. It is empty if the claim neither holds the lock nor waits for it. */
export type Grant = {
  /** Present if the claim holds the lock. */
  readonly token?: number;
  /** Present if the claim waits: the time until the lock may be free. */
  readonly retryInMs?: number;
  /**
   * The key to watch with `hasClaim`. A holder watches its own key, and a waiter watches the key of
   * the claim ahead of it. A release or an expiry therefore wakes only one waiter.
   */
  readonly watchKey?: string;
};

/**
 * The input of `hasClaim`. A holder passes its token too, because a new claim can get the key of a
 * deleted claim.
 */
export type WatchedClaim = { readonly key: string; readonly token?: number | undefined };

export type AcquireInput = ClaimInput & { readonly waits: boolean };
export type HeldLock = { readonly name: string; readonly token: number };
export type RevokeInput = { readonly name: string; readonly immediately?: boolean };

export const queueTables = { ...claimTables, ...tokenTables };
type Readable = ReadableTables<typeof queueTables>;
type Writable = WritableTables<typeof queueTables>;

const MAX_CLAIMS = 256;

/**
 * Adds a claim to the queue of a lock, or renews the claim if it is there already. The first claim
 * of the queue gets a token. Any other claim is stored only if `waits` is set.
 */
export function acquire(tables: Writable, input: AcquireInput, context: Context): Grant {
  const first = firstLiveClaim(tables, input.name);
  if (first === undefined || (first.claim.id === input.id && !first.claim.isRevoked)) {
    const { key, claim } = first ?? newClaim(input, []);
    const retryInMs = restoreWaitMs(tables, claim.ttlMs);
    if (retryInMs > 0) {
      if (!input.waits) return {};
      storeWaiting(tables, { key, claim });
      return { retryInMs };
    }
    noteGrant(tables, claim.ttlMs);
    const token = claim.token ?? nextToken(tables, context);
    storeRenewed(tables, { key, claim: { ...claim, token } });
    return { token, watchKey: key };
  }
  if (!input.waits) return {};
  const queue = queueOf(tables, input.name);
  const waiter = queue.find(({ claim }) => claim.id === input.id) ?? newClaim(input, queue);
  if (!waiter.claim.isRevoked) {
    storeWaiting(tables, waiter);
  }
  const ahead = queue.findLast(({ key }) => key < waiter.key) ?? first;
  return { retryInMs: remainingMs(tables, first.key), watchKey: ahead.key };
}

/**
 * Gives the holder its full time to live again. Returns false if the caller no longer holds the
 * lock. Unlike `acquire`, this command never grants a lock anew.
 */
export function renew(tables: Writable, input: ClaimName & HeldLock): boolean {
  const holder = holderWith(tables, input);
  if (holder?.claim.id !== input.id) return false;
  storeRenewed(tables, holder);
  return true;
}

/** Throws the rejection `QUORATE_LOCK_LOST` unless the token holds the lock. */
export function check(tables: Writable, lock: HeldLock): void {
  if (holderWith(tables, lock) !== undefined) return;
  throw rejection("QUORATE_LOCK_LOST", { name: lock.name });
}

/** Removes a claim, whether it holds the lock or waits. */
export function release(tables: Writable, { name, id }: ClaimName): void {
  const stored = queueOf(tables, name).find(({ claim }) => claim.id === id);
  if (stored === undefined) return;
  tables.lockClaims.delete(stored.key);
}

/**
 * Makes all further renewals of the holder fail. The holder keeps its place until it releases the
 * lock or its claim expires, unless `immediately` is set. Returns false if the lock is free.
 */
export function revoke(tables: Writable, { name, immediately }: RevokeInput): boolean {
  const first = firstLiveClaim(tables, name);
  if (first === undefined) return false;
  if (immediately === true) {
    tables.lockClaims.delete(first.key);
  } else {
    storeRevoked(tables, first);
  }
  return true;
}

/**
 * Returns true if a claim exists. With a token, the claim must also hold its lock with that token.
 *
 * This query reads one key and does not read the time. A watch that scans a table or reads the time
 * is evaluated only at intervals, which would delay every handover.
 */
export function hasClaim({ lockClaims }: Readable, { key, token }: WatchedClaim): boolean {
  const claim = lockClaims.get(key);
  if (claim === undefined) return false;
  return token === undefined || (claim.token === token && !claim.isRevoked);
}

/**
 * Adapts the locks of a backup to a restored cluster.
 *
 * Every held lock is revoked, because the lost cluster may have passed it on after the backup.
 * Every claim gets its full time to live again, because its owner may have renewed it after the
 * backup.
 */
export function onRestore(tables: Writable, restoredAt: number, context: Context): void {
  skipLostTokens(tables, restoredAt, context);
  beginRestoreWait(tables);
  for (const [key, claim] of Array.from(tables.lockClaims.entries())) {
    const isRevoked = claim.isRevoked || claim.token !== undefined;
    storeRenewed(tables, { key, claim: { ...claim, isRevoked } });
  }
}

function holderWith(tables: Writable, { name, token }: HeldLock): StoredClaim | undefined {
  const first = firstLiveClaim(tables, name);
  if (first?.claim.token === undefined || first.claim.isRevoked) return undefined;
  return first.claim.token === token ? first : undefined;
}

function newClaim(input: ClaimInput, queue: readonly StoredClaim[]): StoredClaim {
  if (queue.length >= MAX_CLAIMS) throw rejection("QUORATE_BUSY", { maxClaims: MAX_CLAIMS });
  const { name, id, owner, ttlMs } = input;
  return { key: nextKey(name, queue), claim: { id, owner, ttlMs, isRevoked: false } };
}

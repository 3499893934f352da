// The cluster side of locks. See leases/lease.ts for the client side.
//
// A lock is a FIFO queue of claims, and the claim at the front holds the lock. Claims expire unless
// they're renewed. Expiry is measured with `context.elapsedMs`, which never runs faster than real
// time, so neither a wall clock change nor an election can cause a lock to be handed over early.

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

/**
 * The result of `acquire`. It's empty if the caller was neither granted the lock nor queued for it.
 */
export type Grant = {
  /** The fencing token, if the claim holds the lock. */
  readonly token?: number;
  /** If the claim is waiting, how long it will be until the lock might be free. */
  readonly retryInMs?: number;
  /**
   * The key to watch with `hasClaim`. A holder watches its own claim, and a waiter watches the
   * claim directly ahead of it, so that a release or expiry only wakes one waiter.
   */
  readonly watchKey?: string;
};

/**
 * The input to `hasClaim`. A holder also passes its token, because a deleted claim's key can be
 * reused by a new claim.
 */
export type WatchedClaim = { readonly key: string; readonly token?: number | undefined };

/** The details attached to the `QUORATE_BUSY` rejection for a queue that has no room. */
export type FullQueue = {
  readonly maxClaims: number;
  /**
   * The key of the claim in the middle of the queue, which the caller watches instead of polling.
   * By the time that claim has had its turn, there's room for many callers, and the claims behind
   * it keep the lock in use while they join.
   */
  readonly watchKey: string | undefined;
};

export type AcquireInput = ClaimInput & { readonly waits: boolean };
export type HeldLock = { readonly name: string; readonly token: number };
export type RevokeInput = { readonly name: string; readonly immediately?: boolean };

export const queueTables = { ...claimTables, ...tokenTables };
type Readable = ReadableTables<typeof queueTables>;
type Writable = WritableTables<typeof queueTables>;

const MAX_CLAIMS = 256;

/**
 * Adds a claim to a lock's queue, or renews it if it's already there. A claim at the front of the
 * queue is granted the lock and given a token. Other claims are only queued if `waits` is set.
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
  const queue = queueOf(tables, input.name, input.id);
  const waiter = queue.find(({ claim }) => claim.id === input.id) ?? newClaim(input, queue);
  if (!waiter.claim.isRevoked) {
    storeWaiting(tables, waiter);
  }
  const ahead = queue.findLast(({ key }) => key < waiter.key) ?? first;
  return { retryInMs: remainingMs(tables, first.key), watchKey: ahead.key };
}

/**
 * Resets the holder's expiry to its full TTL. Returns false if the caller no longer holds the lock.
 * Unlike `acquire`, this never grants the lock again once it has been lost.
 */
export function renew(tables: Writable, input: ClaimName & HeldLock): boolean {
  const holder = holderWith(tables, input);
  if (holder?.claim.id !== input.id) return false;
  storeRenewed(tables, holder);
  return true;
}

/**
 * Throws a `QUORATE_LOCK_LOST` rejection unless the lock is currently held with the given token.
 */
export function check(tables: Writable, lock: HeldLock): void {
  if (holderWith(tables, lock) !== undefined) return;
  throw rejection("QUORATE_LOCK_LOST", { name: lock.name });
}

/** Removes a claim, whether it holds the lock or is still waiting for it. */
export function release(tables: Writable, { name, id }: ClaimName): void {
  const stored = queueOf(tables, name, id).find(({ claim }) => claim.id === id);
  if (stored === undefined) return;
  tables.lockClaims.delete(stored.key);
}

/**
 * Revokes a lock so that the holder's future renewals fail. Unless `immediately` is set, the holder
 * stays at the front of the queue until it releases the lock or its claim expires. Returns false if
 * the lock is free.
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
 * Returns true if a claim exists. If a token is given, the claim must also hold the lock with that
 * token.
 *
 * This query deliberately reads only a single key. Watches that scan a table or read the time are
 * throttled, which would delay every lock handover.
 */
export function hasClaim({ lockClaims }: Readable, { key, token }: WatchedClaim): boolean {
  const claim = lockClaims.get(key);
  if (claim === undefined) return false;
  return token === undefined || (claim.token === token && !claim.isRevoked);
}

/**
 * Adjusts the lock state after a cluster is restored from a backup.
 *
 * Every held lock is revoked, because the old cluster may have handed it to someone else after the
 * backup was taken. Every claim's expiry is also reset to its full TTL, because its owner may have
 * renewed it since the backup.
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
  if (queue.length >= MAX_CLAIMS) {
    const details: FullQueue = { maxClaims: MAX_CLAIMS, watchKey: queue[MAX_CLAIMS / 2]?.key };
    throw rejection("QUORATE_BUSY", details);
  }
  const { name, id, owner, ttlMs } = input;
  return { key: nextKey(name, queue), claim: { id, owner, ttlMs, isRevoked: false } };
}

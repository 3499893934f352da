// Storage for lock claims. The locking logic that uses them is in queue.ts.
//
// Each claim is a separate record with a TTL, so a renewal only has to write one small record, and
// the leader automatically deletes claims that aren't renewed. Keys consist of the lock name
// followed by a queue position, which sorts each lock's claims in arrival order.

import type { ReadableTables, WritableTables } from "@quorate/state";
import { privateTable } from "@quorate/state/internal";
import type { ListOptions } from "./inputs.ts";

/** A caller's place in the queue for a lock. */
export type Claim = {
  readonly id: string;
  readonly owner: string;
  readonly ttlMs: number;
  /** The fencing token, which is set once the claim has been granted the lock. */
  readonly token?: number;
  /**
   * Stored even when false, so that revoking a claim doesn't grow its record. Revocation has to
   * succeed even if the state has reached its size limit.
   */
  readonly isRevoked: boolean;
};

export type StoredClaim = { readonly key: string; readonly claim: Claim };

/**
 * The table is private because anyone with write access who learns a claim's ID could release
 * another owner's lock.
 */
export const claimTables = { lockClaims: privateTable<Claim>("locks.claims") };
type Readable = ReadableTables<typeof claimTables>;
type Writable = WritableTables<typeof claimTables>;

const POSITION_DIGITS = 16;
const FIRST_PAGE_CLAIMS = 4;
const PAGE_CLAIMS = 32;
const MAX_WAITING_TTL_MS = 10_000;
/**
 * Added to every TTL. `elapsedMs` is rounded down, so a claim could otherwise expire up to 1 ms
 * early.
 */
const ROUNDING_MS = 1;

/**
 * Returns the claim that holds the lock or is next in line for it.
 *
 * An expired claim is still returned until the leader deletes it. On followers, `elapsedMs` is an
 * estimate that keeps advancing during an election, so comparing it with deadlines could make a
 * query report a held lock as free.
 */
export function firstClaim({ lockClaims }: Readable, name: string): StoredClaim | undefined {
  const [entry] = lockClaims.page({ prefix: prefixOf(name), limit: 1 }).entries;
  if (entry === undefined) return undefined;
  const [key, claim] = entry;
  return { key, claim };
}

/**
 * Returns a lock's claims in arrival order, including expired ones that the leader hasn't deleted
 * yet. If one of them has the ID `lastId`, the claims behind it are left out.
 */
export function queueOf({ lockClaims }: Readable, name: string, lastId?: string): StoredClaim[] {
  const prefix = prefixOf(name);
  const queue: StoredClaim[] = [];
  let after: string | undefined;
  do {
    // Start with a small page, because most searches are for the holder.
    const limit = after === undefined ? FIRST_PAGE_CLAIMS : PAGE_CLAIMS;
    const page = lockClaims.page({ prefix, after, limit });
    for (const [key, claim] of page.entries) {
      queue.push({ key, claim });
      if (claim.id === lastId) return queue;
    }
    after = page.next;
  } while (after !== undefined);
  return queue;
}

/**
 * Returns the next lock name after `after` that starts with `prefix` and has at least one claim.
 */
export function nextLockName(
  { lockClaims }: Readable,
  { prefix = "", after }: ListOptions,
): string | undefined {
  // Keys start with the quoted lock name. Drop the closing quote so that the prefix also matches
  // longer names.
  const keyPrefix = JSON.stringify(prefix).slice(0, -1);
  const lastKey = after === undefined ? undefined : prefixOf(after) + "9".repeat(POSITION_DIGITS);
  const [entry] = lockClaims.page({ prefix: keyPrefix, after: lastKey, limit: 1 }).entries;
  if (entry === undefined) return undefined;
  const [key] = entry;
  const quotedName = key.slice(0, -POSITION_DIGITS - ":".length);
  return String(JSON.parse(quotedName));
}

/**
 * Deletes expired claims from the front of a lock's queue and returns the first remaining claim.
 *
 * The leader deletes expired records anyway, but only a limited number at a time. If we relied on
 * that, a lock could stay blocked while the leader worked through a backlog from other tables.
 */
export function firstLiveClaim(tables: Writable, name: string): StoredClaim | undefined {
  for (;;) {
    const first = firstClaim(tables, name);
    if (first === undefined || remainingMs(tables, first.key) > 0) return first;
    tables.lockClaims.delete(first.key);
  }
}

/** Returns the number of milliseconds until a claim expires. */
export function remainingMs({ lockClaims }: Readable, key: string): number {
  return lockClaims.remainingMs(key) ?? 0;
}

/** Returns the key for a new claim at the back of the queue. */
export function nextKey(name: string, queue: readonly StoredClaim[]): string {
  const lastPosition = Number(queue.at(-1)?.key.slice(-POSITION_DIGITS) ?? 0);
  return prefixOf(name) + String(lastPosition + 1).padStart(POSITION_DIGITS, "0");
}

/**
 * Returns the TTL for a claim that is still waiting for its lock. It's capped because a dead waiter
 * blocks everyone behind it until its claim expires, and unlike a holder, it has no work in
 * progress to protect.
 */
export function waitingTtlMs(ttlMs: number): number {
  return Math.min(ttlMs, MAX_WAITING_TTL_MS);
}

/** Stores a claim and resets its expiry to the full TTL. */
export function storeRenewed({ lockClaims }: Writable, { key, claim }: StoredClaim): void {
  lockClaims.set(key, claim, { ttlMs: claim.ttlMs + ROUNDING_MS });
}

/** Stores a claim that is still waiting for its lock, using the capped TTL. */
export function storeWaiting({ lockClaims }: Writable, { key, claim }: StoredClaim): void {
  lockClaims.set(key, claim, { ttlMs: waitingTtlMs(claim.ttlMs) + ROUNDING_MS });
}

/**
 * Marks a claim as revoked. Its expiry is left unchanged, because the holder may still be working.
 */
export function storeRevoked(tables: Writable, { key, claim }: StoredClaim): void {
  tables.lockClaims.set(key, { ...claim, isRevoked: true }, { ttlMs: remainingMs(tables, key) });
}

/**
 * Returns the key prefix shared by all of a lock's claims. The name is quoted so that the prefix
 * for lock "a" doesn't match keys that belong to lock "a:b".
 */
function prefixOf(name: string): string {
  return `${JSON.stringify(name)}:`;
}

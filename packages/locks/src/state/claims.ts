// How the claims on locks are stored. queue.ts contains the rules that use them.
//
// Each claim is one record with a time to live. A renewal therefore writes one small record, and
// the leader deletes a claim that is not renewed. A key consists of the name of the lock and a
// position, so the keys of a lock are sorted in the order of arrival.

import type { ReadableTables, WritableTables } from "@quorate/state";
import { privateTable } from "@quorate/state/internal";
import type { ListOptions } from "./inputs.ts";

/** The place of one caller in the queue of a lock. */
export type Claim = {
  readonly id: string;
  readonly owner: string;
  readonly ttlMs: number;
  /** Present once the claim holds the lock. */
  readonly token?: number;
  /**
   * Always present, so that a revocation does not enlarge the record. It must succeed even if the
   * state is full.
   */
  readonly isRevoked: boolean;
};

export type StoredClaim = { readonly key: string; readonly claim: Claim };

/** Private, because a writer who knows the id of a claim can release the lock of its owner. */
export const claimTables = { lockClaims: privateTable<Claim>("locks.claims") };
type Readable = ReadableTables<typeof claimTables>;
type Writable = WritableTables<typeof claimTables>;

const POSITION_DIGITS = 16;
const MAX_WAITING_TTL_MS = 10_000;
/**
 * Added to each time to live. `elapsedMs` is rounded down, so without this addition a claim could
 * expire almost 1 ms too early.
 */
const ROUNDING_MS = 1;

/**
 * Returns the claim that holds a lock or gets it next.
 *
 * An expired claim counts until the leader has deleted it. On a follower, `elapsedMs` is an
 * estimate that keeps running during an election. A query that compared it with deadlines could
 * show a held lock as free.
 */
export function firstClaim({ lockClaims }: Readable, name: string): StoredClaim | undefined {
  const [entry] = lockClaims.page({ prefix: prefixOf(name), limit: 1 }).entries;
  if (entry === undefined) return undefined;
  const [key, claim] = entry;
  return { key, claim };
}

/**
 * Returns the claims on a lock in the order of arrival, including expired claims that the leader
 * has not deleted yet.
 */
export function queueOf({ lockClaims }: Readable, name: string): StoredClaim[] {
  const queue: StoredClaim[] = [];
  let after: string | undefined;
  do {
    const page = lockClaims.page({ prefix: prefixOf(name), after });
    queue.push(...page.entries.map(([key, claim]) => ({ key, claim })));
    after = page.next;
  } while (after !== undefined);
  return queue;
}

/** Returns the first name after `after` that has a claim and begins with `prefix`. */
export function nextLockName(
  { lockClaims }: Readable,
  { prefix = "", after }: ListOptions,
): string | undefined {
  // A key begins with the quoted name. Without its closing quote, a prefix matches longer names.
  const keyPrefix = JSON.stringify(prefix).slice(0, -1);
  const lastKey = after === undefined ? undefined : prefixOf(after) + "9".repeat(POSITION_DIGITS);
  const [entry] = lockClaims.page({ prefix: keyPrefix, after: lastKey, limit: 1 }).entries;
  if (entry === undefined) return undefined;
  const [key] = entry;
  const quotedName = key.slice(0, -POSITION_DIGITS - ":".length);
  return String(JSON.parse(quotedName));
}

/**
 * Deletes expired claims from the front of a queue, and returns the first claim that remains.
 *
 * The leader also deletes expired records, but only a limited number at a time. Without this
 * function, a lock could stay blocked while the leader works through the expired records of other
 * tables.
 */
export function firstLiveClaim(tables: Writable, name: string): StoredClaim | undefined {
  for (;;) {
    const first = firstClaim(tables, name);
    if (first === undefined || remainingMs(tables, first.key) > 0) return first;
    tables.lockClaims.delete(first.key);
  }
}

/** Returns the time until a claim expires. */
export function remainingMs({ lockClaims }: Readable, key: string): number {
  return lockClaims.remainingMs(key) ?? 0;
}

/** Returns the key of a new claim at the end of a queue. */
export function nextKey(name: string, queue: readonly StoredClaim[]): string {
  const lastPosition = Number(queue.at(-1)?.key.slice(-POSITION_DIGITS) ?? 0);
  return prefixOf(name) + String(lastPosition + 1).padStart(POSITION_DIGITS, "0");
}

/**
 * Returns the time to live of a claim that has no token yet. A dead waiter keeps a free lock from
 * the waiters behind it for this long. It protects no work, so it does not need a long time.
 */
export function waitingTtlMs(ttlMs: number): number {
  return Math.min(ttlMs, MAX_WAITING_TTL_MS);
}

/** Stores a claim with its full time to live. */
export function storeRenewed({ lockClaims }: Writable, { key, claim }: StoredClaim): void {
  lockClaims.set(key, claim, { ttlMs: claim.ttlMs + ROUNDING_MS });
}

/** Stores a claim that waits for its lock. */
export function storeWaiting({ lockClaims }: Writable, { key, claim }: StoredClaim): void {
  lockClaims.set(key, claim, { ttlMs: waitingTtlMs(claim.ttlMs) + ROUNDING_MS });
}

/** Marks a claim as revoked. It keeps its remaining time, because its holder may still work. */
export function storeRevoked(tables: Writable, { key, claim }: StoredClaim): void {
  tables.lockClaims.set(key, { ...claim, isRevoked: true }, { ttlMs: remainingMs(tables, key) });
}

/**
 * Returns the start of all keys of a lock. The name is quoted, so that the prefix of the lock "a"
 * does not match the keys of the lock "a:b".
 */
function prefixOf(name: string): string {
  return `${JSON.stringify(name)}:`;
}

// How claims are stored. Each claim is a record with a time to live, so a renewal writes one small
// record, and the leader deletes a claim that is not renewed. The key consists of the name of the
// lock and a position, so the order of the keys is the order of arrival.

import { type ReadableTables, table, type WritableTables } from "@quorate/state";
import type { ListOptions } from "./inputs.ts";

/** The place of one caller in the queue of a lock. */
export type Claim = {
  readonly id: string;
  readonly owner: string;
  readonly ttlMs: number;
  /** Present once the claim holds the lock. */
  readonly token?: number;
  /** Always present, so that a revocation needs no space in a full state. */
  readonly isRevoked: boolean;
};

export type StoredClaim = { readonly key: string; readonly claim: Claim };

export const claimTables = { lockClaims: table<Claim>("locks.claims") };
type Readable = ReadableTables<typeof claimTables>;
type Writable = WritableTables<typeof claimTables>;

const POSITION_DIGITS = 16;
/** `elapsedMs` is rounded down, so a renewal can be almost 1 ms younger than it appears. */
const ROUNDING_MS = 1;

/**
 * Returns the claim that holds a lock or gets it next.
 *
 * A claim counts until it is deleted. On a follower, `elapsedMs` is an estimate that runs on during
 * an election, so a query that compared deadlines would show a held lock as free.
 */
export function firstClaim({ lockClaims }: Readable, name: string): StoredClaim | undefined {
  const [entry] = lockClaims.page({ prefix: prefixOf(name), limit: 1 }).entries;
  return entry && { key: entry[0], claim: entry[1] };
}

/** Returns the claims on a lock in the order of their arrival, until they are deleted. */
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
  const [entry] = lockClaims.page({
    prefix: JSON.stringify(prefix).slice(0, -1),
    after: after === undefined ? undefined : prefixOf(after) + "9".repeat(POSITION_DIGITS),
    limit: 1,
  }).entries;
  return entry && String(JSON.parse(entry[0].slice(0, -POSITION_DIGITS - 1)));
}

/**
 * Deletes expired claims from the front of a queue, and returns the first claim that remains.
 *
 * The leader deletes expired records in slices. A lock must not wait for those of other tables.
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

/** Stores a claim with its full time to live. */
export function storeRenewed({ lockClaims }: Writable, { key, claim }: StoredClaim): void {
  lockClaims.set(key, claim, { ttlMs: claim.ttlMs + ROUNDING_MS });
}

/** Marks a claim as revoked. It keeps its remaining time, because its holder may still work. */
export function storeRevoked(tables: Writable, { key, claim }: StoredClaim): void {
  tables.lockClaims.set(key, { ...claim, isRevoked: true }, { ttlMs: remainingMs(tables, key) });
}

/** The closing quote ensures that the prefix of one name never matches the keys of another name. */
function prefixOf(name: string): string {
  return `${JSON.stringify(name)}:`;
}

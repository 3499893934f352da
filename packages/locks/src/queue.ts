// The rules of a lock. A lock is a queue of claims in the order of their arrival, and the first claim holds it. A claim expires
// unless it is renewed. Expiry needs no timer: the next command on the lock removes expired claims.

import {
  type Context,
  type ReadableTables,
  refusal,
  table,
  TIME_STEP_MS,
  type WritableTables,
} from "@quorate/state";
import type { ClaimInput, ClaimName } from "./inputs.ts";

/** The place of one caller in the queue of a lock. */
export type Claim = Omit<ClaimInput, "name"> & {
  /** The time of the last renewal, by the clock of that term's leader. */
  readonly term: number;
  readonly termMs: number;
  /** Present once the claim holds the lock. */
  readonly token?: number;
  readonly isRevoked?: true;
};

/** The token; or the time until the first claim expires, for a claim that waits; or neither. */
export type Grant = { readonly token?: number; readonly retryInMs?: number };

export const queueTables = {
  lockQueues: table<readonly Claim[]>("locks.queues"),
  lockCounters: table<number>("locks.counters"),
};
type Readable = ReadableTables<typeof queueTables>;
type Writable = WritableTables<typeof queueTables>;

const MAX_CLAIMS = 256;
/** Leaves 10^15 safe integers, even after a clock was set to an absurd year. */
export const MAX_TOKEN_FLOOR = 8e15;
/** No cluster grants a million locks a second. */
const TOKENS_PER_MS = 1000;
const RESTORE_MARGIN_MS = 366 * 24 * 60 * 60 * 1000;
/** Each restore adds this for every ms since 1970. A larger value would exhaust the safe integers after fewer than 100 restores. */
const RESTORED_TOKENS_PER_MS = 10;

/** The clocks of two leaders cannot be compared, so a new leader grants each claim its full time again. */
export function remainingMs(claim: Claim, { term, termMs }: Context): number {
  const renewedMs = claim.term === term ? claim.termMs : 0;
  // The time in the log may be one step behind the leader's clock, so a renewal may be younger than it appears.
  return renewedMs + TIME_STEP_MS + claim.ttlMs - termMs;
}

/** Returns the claims on a lock that have not expired. */
export function queueOf(
  { lockQueues }: Readable,
  name: string,
  context: Context,
): readonly Claim[] {
  return (lockQueues.get(name) ?? []).filter((claim) => remainingMs(claim, context) > 0);
}

/** Adds a claim or renews it, and gives it a token if it is the first. */
export function acquire(
  tables: Writable,
  input: ClaimInput & { readonly waits: boolean },
  context: Context,
): Grant {
  const { name, id, owner, ttlMs, waits } = input;
  sweep(tables, context);
  const queue = queueOf(tables, name, context);
  const known = queue.find((claim) => claim.id === id);
  const claim = { id, owner, ttlMs, ...known, term: context.term, termMs: context.termMs };
  const [first = claim, ...others] = queue;
  if (first.id === id && !first.isRevoked) {
    const token = claim.token ?? nextToken(tables, context);
    store(tables, name, [{ ...claim, token }, ...others]);
    return { token };
  }
  if (!waits) return {};
  if (known === undefined) store(tables, name, [...queue, claim]);
  else if (!known.isRevoked) store(tables, name, queue.with(queue.indexOf(known), claim));
  return { retryInMs: remainingMs(first, context) };
}

/** Gives the holder its full time again. Unlike `acquire`, it never grants a lock that was lost. */
export function renew(
  tables: Writable,
  { name, id, token }: ClaimName & { readonly token: number },
  context: Context,
) {
  const [first, ...others] = queueOf(tables, name, context);
  if (first?.id !== id || first.token !== token || first.isRevoked) return false;
  store(tables, name, [{ ...first, term: context.term, termMs: context.termMs }, ...others]);
  return true;
}

/** Removes a claim, whether it holds the lock or waits. */
export function release(tables: Writable, { name, id }: ClaimName, context: Context): void {
  const others = queueOf(tables, name, context).filter((claim) => claim.id !== id);
  store(tables, name, others);
}

export type RevokeInput = { readonly name: string; readonly immediately?: boolean };

/** Rejects further renewals of the holder. It keeps its place until it has stopped or expired, unless `immediately` is set. */
export function revoke(
  tables: Writable,
  { name, immediately }: RevokeInput,
  context: Context,
): boolean {
  const [first, ...others] = queueOf(tables, name, context);
  if (first === undefined) return false;
  store(tables, name, immediately === true ? others : [{ ...first, isRevoked: true }, ...others]);
  return true;
}

/** Makes all later tokens larger than a number. Returns the counter. */
export function raiseTokens(
  { lockCounters }: Writable,
  { above }: { readonly above: number },
): number {
  const counter = Math.max(lockCounters.get("token") ?? 0, above);
  lockCounters.set("token", counter);
  return counter;
}

/**
 * Raises the counter above the tokens that the lost cluster issued after the backup. Revokes the locks in the backup, because the lost
 * cluster may have passed them on.
 */
export function onRestore(tables: Writable, restoredAt: number, { now }: Context): void {
  const latest = Math.max(
    tables.lockCounters.get("token") ?? 0,
    Math.max(now, restoredAt) * TOKENS_PER_MS,
  );
  // The last term separates two restores of one backup, also if their clocks are behind it.
  const raised = latest + RESTORE_MARGIN_MS * TOKENS_PER_MS + restoredAt * RESTORED_TOKENS_PER_MS;
  raiseTokens(tables, { above: Math.min(raised, MAX_TOKEN_FLOOR) });
  for (const [name, [first, ...others]] of Array.from(tables.lockQueues.entries())) {
    if (first?.token !== undefined) store(tables, name, [{ ...first, isRevoked: true }, ...others]);
  }
}

/** A token is at least the time of the log, so the time bounds the tokens that a lost cluster has issued. */
function nextToken(tables: Writable, { now }: Context): number {
  const next = (tables.lockCounters.get("token") ?? 0) + 1;
  return raiseTokens(tables, {
    above: Math.max(next, Math.min(now * TOKENS_PER_MS, MAX_TOKEN_FLOOR)),
  });
}

function store({ lockQueues }: Writable, name: string, queue: readonly Claim[]): void {
  if (queue.length > MAX_CLAIMS) throw refusal("QUORATE_BUSY", { maxClaims: MAX_CLAIMS });
  if (queue.length === 0) lockQueues.delete(name);
  else lockQueues.set(name, queue);
}

/** Removes expired locks whose names are not used again, whenever the table has doubled. */
function sweep(tables: Writable, context: Context): void {
  const { lockQueues, lockCounters } = tables;
  if (lockQueues.size < 64 + 2 * (lockCounters.get("sizeAfterSweep") ?? 0)) return;
  const expired = [...lockQueues.entries()].filter(
    ([name]) => queueOf(tables, name, context).length === 0,
  );
  for (const [name] of expired) lockQueues.delete(name);
  lockCounters.set("sizeAfterSweep", lockQueues.size);
}

// Fencing tokens. One counter serves all locks.
//
// The counter never falls behind the wall clock in microseconds. So if a cluster loses its data and
// bootstraps again, its tokens continue above the tokens of the lost cluster.

import type { Context, WritableTables } from "@quorate/state";
import { privateTable } from "@quorate/state/internal";

export const tokenTables = { lockCounters: privateTable<number>("locks.counters") };
type Writable = WritableTables<typeof tokenTables>;

/**
 * The highest value to which a clock or the command `raiseTokens` can raise the counter. It leaves
 * 10^15 safe integers, even after a clock was set to an absurd year.
 */
export const MAX_TOKEN_FLOOR = 8e15;
/** The highest value to which restores can raise the counter. It leaves 7 × 10^12 safe integers. */
const MAX_RESTORED_TOKEN = 9e15;
/** No cluster grants a million locks a second, so the counter does not outrun the clock. */
const TOKENS_PER_MS = 1000;
/** A restore tolerates a lost cluster whose clock was this far ahead of its own clock. */
const RESTORE_MARGIN_MS = 366 * 24 * 60 * 60 * 1000;
/**
 * Each restore adds this number of tokens for every ms since 1970. A larger value would exhaust the
 * safe integers in fewer than 100 restores.
 */
const RESTORED_TOKENS_PER_MS = 10;
/**
 * The bounds of the step by which a restore raises a counter that has reached `MAX_TOKEN_FLOOR`. At
 * least 100 such steps fit below `MAX_RESTORED_TOKEN`.
 */
const MIN_RESTORE_STEP = 2 ** 40;
const MAX_RESTORE_STEP = 2 ** 43;

/** Returns a token above all earlier tokens. It is at least the revision and the time in µs. */
export function nextToken(tables: Writable, { now, revision }: Context): number {
  const byClock = Math.min(Math.floor(now * TOKENS_PER_MS), MAX_TOKEN_FLOOR);
  return raiseTokens(tables, { above: Math.max(latestToken(tables) + 1, revision, byClock) });
}

/** Makes all later tokens larger than `above`. Returns the new value of the counter. */
export function raiseTokens(tables: Writable, { above }: { readonly above: number }): number {
  const counter = Math.max(latestToken(tables), above);
  tables.lockCounters.set("token", counter);
  return counter;
}

/** Raises the counter above the tokens that the lost cluster has issued after the backup. */
export function skipLostTokens(tables: Writable, restoredAt: number, { now }: Context): void {
  const counter = latestToken(tables);
  const latest = Math.max(counter, Math.max(now, restoredAt) * TOKENS_PER_MS);
  const margin = RESTORE_MARGIN_MS * TOKENS_PER_MS;
  // The last term grows with the time of the restore. It separates two restores of the same backup,
  // even if both clocks are behind the tokens in the backup.
  const byClock = latest + margin + restoredAt * RESTORED_TOKENS_PER_MS;
  raiseTokens(tables, { above: Math.min(byClock, MAX_TOKEN_FLOOR) });
  // An absurd clock may have raised the counter to `MAX_TOKEN_FLOOR`, and the step above then has
  // no effect. Take a smaller step beyond that limit, so that tokens still do not repeat.
  const step = Math.min(MIN_RESTORE_STEP + restoredAt, MAX_RESTORE_STEP);
  raiseTokens(tables, { above: Math.min(counter + step, MAX_RESTORED_TOKEN) });
}

function latestToken({ lockCounters }: Writable): number {
  return lockCounters.get("token") ?? 0;
}

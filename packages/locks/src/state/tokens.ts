// Fencing tokens. One counter serves all locks. The wall clock is the floor of the counter: a
// cluster that forms again without its data then continues above the tokens of the lost cluster.

import { type Context, table, type WritableTables } from "@quorate/state";

export const tokenTables = { lockCounters: table<number>("locks.counters") };
type Writable = WritableTables<typeof tokenTables>;

/** Leaves 10^15 safe integers, even after a clock was set to an absurd year. */
export const MAX_TOKEN_FLOOR = 8e15;
/** No number of restores takes the last 7 × 10^12 safe integers. */
const MAX_RESTORED_TOKEN = 9e15;
/** No cluster grants a million locks a second. */
const TOKENS_PER_MS = 1000;
const RESTORE_MARGIN_MS = 366 * 24 * 60 * 60 * 1000;
/**
 * Each restore adds this for every ms since 1970. A larger value would exhaust the safe integers
 * after fewer than 100 restores.
 */
const RESTORED_TOKENS_PER_MS = 10;
/** Bounds the step of a restore above `MAX_TOKEN_FLOOR`, so that 100 further restores fit. */
const MIN_RESTORE_STEP = 2 ** 40;
const MAX_RESTORE_STEP = 2 ** 43;

/** Returns a token above all earlier tokens. It is at least the revision and the time in µs. */
export function nextToken(tables: Writable, { now, revision }: Context): number {
  const byClock = Math.min(Math.floor(now * TOKENS_PER_MS), MAX_TOKEN_FLOOR);
  return raiseTokens(tables, { above: Math.max(latestToken(tables) + 1, revision, byClock) });
}

/** Makes all later tokens larger than a number. Returns the counter. */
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
  // The last term separates two restores of one backup, even if their clocks are behind the backup.
  const byClock = latest + margin + restoredAt * RESTORED_TOKENS_PER_MS;
  raiseTokens(tables, { above: Math.min(byClock, MAX_TOKEN_FLOOR) });
  // An absurd clock may have raised the counter to the highest floor. Tokens must still not repeat.
  const step = Math.min(MIN_RESTORE_STEP + restoredAt, MAX_RESTORE_STEP);
  raiseTokens(tables, { above: Math.min(counter + step, MAX_RESTORED_TOKEN) });
}

function latestToken({ lockCounters }: Writable): number {
  return lockCounters.get("token") ?? 0;
}

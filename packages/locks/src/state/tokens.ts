// Generates fencing tokens from a single counter that is shared by all locks.
//
// The counter never falls behind the wall clock in microseconds. This means that even if a cluster
// loses its data and is bootstrapped again, new tokens will be higher than those issued by the old
// cluster.

import type { Context, WritableTables } from "@quorate/state";
import { privateTable } from "@quorate/state/internal";

export const tokenTables = { lockCounters: privateTable<number>("locks.counters") };
type Writable = WritableTables<typeof tokenTables>;

/**
 * The highest value that the clock or the `raiseTokens` command can push the counter to. This
 * leaves 10^15 safe integers available even if the clock is set absurdly far into the future.
 */
export const MAX_TOKEN_FLOOR = 8e15;
/**
 * The highest value that a restore can push the counter to. This leaves 7 × 10^12 safe integers
 * available.
 */
const MAX_RESTORED_TOKEN = 9e15;
/**
 * No cluster grants a million locks per second, so the counter can't outrun the clock at this rate.
 */
const TOKENS_PER_MS = 1000;
/**
 * How far ahead of the restored cluster's clock the old cluster's clock can have been without
 * tokens being reused.
 */
const RESTORE_MARGIN_MS = 366 * 24 * 60 * 60 * 1000;
/**
 * Each restore advances the counter by this much for every millisecond since the Unix epoch. A
 * larger value would exhaust the safe integers in fewer than 100 restores.
 */
const RESTORED_TOKENS_PER_MS = 10;
/**
 * Bounds on how much a restore advances a counter that has already reached `MAX_TOKEN_FLOOR`.
 * There's room for at least 100 of these steps below `MAX_RESTORED_TOKEN`.
 */
const MIN_RESTORE_STEP = 2 ** 40;
const MAX_RESTORE_STEP = 2 ** 43;

/**
 * Returns a token that is greater than all previous tokens, and no lower than the current revision
 * or the current time in microseconds.
 */
export function nextToken(tables: Writable, { now, revision }: Context): number {
  const byClock = Math.min(Math.floor(now * TOKENS_PER_MS), MAX_TOKEN_FLOOR);
  return raiseTokens(tables, { above: Math.max(latestToken(tables) + 1, revision, byClock) });
}

/** Ensures that all future tokens are greater than `above`. Returns the counter's new value. */
export function raiseTokens(tables: Writable, { above }: { readonly above: number }): number {
  const counter = Math.max(latestToken(tables), above);
  tables.lockCounters.set("token", counter);
  return counter;
}

/** Advances the counter past any tokens that the old cluster issued after the backup was taken. */
export function skipLostTokens(tables: Writable, restoredAt: number, { now }: Context): void {
  const counter = latestToken(tables);
  const latest = Math.max(counter, Math.max(now, restoredAt) * TOKENS_PER_MS);
  const margin = RESTORE_MARGIN_MS * TOKENS_PER_MS;
  // The last term depends on when the restore happened. It keeps two restores of the same backup
  // from issuing the same tokens, even if both clocks are behind the tokens in the backup.
  const byClock = latest + margin + restoredAt * RESTORED_TOKENS_PER_MS;
  raiseTokens(tables, { above: Math.min(byClock, MAX_TOKEN_FLOOR) });
  // If a wildly wrong clock has already pushed the counter to `MAX_TOKEN_FLOOR`, the previous step
  // has no effect. Take a smaller step past that limit so that tokens still aren't reused.
  const step = Math.min(MIN_RESTORE_STEP + restoredAt, MAX_RESTORE_STEP);
  raiseTokens(tables, { above: Math.min(counter + step, MAX_RESTORED_TOKEN) });
}

function latestToken({ lockCounters }: Writable): number {
  return lockCounters.get("token") ?? 0;
}

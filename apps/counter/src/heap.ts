// Adjusts V8's heap to the work of a node. Under load V8 grows the young generation to 128 MiB, which doubles the memory of a node.
// The option for its size works only on the command line of Node, so this file stops its growth instead.

import { PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from "node:v8";

/** Both halves together. Enough for hundreds of pending calls of binary clients. */
const USUAL_BYTES = 16 * 1024 * 1024;
/** The generation grows further if a quarter of a half is in use after this many collections in a row, as with many HTTP requests. */
const CROWDED_COLLECTIONS = 8;

/** The rest of the memory is for requests, entries that are not committed yet, and snapshots. */
const STATE_SHARE = 0.2;
const MAX_STATE_BYTES = 2 ** 30;

/** Returns how large the state may grow by default in this process. */
export function defaultMaxStateBytes(): number {
  return Math.min(MAX_STATE_BYTES, Math.floor(STATE_SHARE * usableHeapBytes()));
}

/**
 * `--max-old-space-size` leaves the young generation as large as it was. V8 collects garbage without pause when the old generation
 * has less room than two thirds of that, so this room is not usable.
 */
function usableHeapBytes(): number {
  const limitBytes = getHeapStatistics().heap_size_limit;
  const oldMiB =
    [...nodeOptions().matchAll(/--max.old.space.size=([1-9]\d*)/g)].at(-1)?.[1] ?? Infinity;
  const oldBytes = Math.min(limitBytes, Number(oldMiB) * 2 ** 20);
  return Math.max(oldBytes / 4, oldBytes - (2 / 3) * (limitBytes - oldBytes));
}

/** Applies to the whole process. Does nothing in other runtimes, or if Node was started with `--max-semi-space-size`. */
export function tuneHeap(): void {
  if ("bun" in process.versions || "deno" in process.versions || /semi.space/.test(nodeOptions()))
    return;
  // After one slow commit, V8 would allocate all later calls in the old generation, where they stay long after their end.
  setFlagsFromString("--no-allocation-site-pretenuring");
  let factor = 2;
  let crowded = 0;
  new PerformanceObserver(() => {
    const spaces = getHeapSpaceStatistics();
    const [young, old] = ["new_space", "old_space"].map((name) =>
      spaces.find((space) => space.space_name === name),
    );
    if (young === undefined || old === undefined) return;
    // With a large state, each collection visits many old pages, and the memory that a small generation saves matters less.
    const maxBytes = Math.max(USUAL_BYTES, old.space_size / 3);
    crowded = 8 * young.space_used_size > young.space_size ? crowded + 1 : 0;
    // V8 shrinks the generation of an idle process. It may then grow again.
    const wanted = 2 * young.space_size <= maxBytes || crowded >= CROWDED_COLLECTIONS ? 2 : 1;
    if (wanted !== factor) setFlagsFromString(`--semi-space-growth-factor=${wanted}`);
    factor = wanted;
  }).observe({ entryTypes: ["gc"] });
}

/** Returns the options of Node itself. Later ones override earlier ones. */
function nodeOptions(): string {
  return [process.env["NODE_OPTIONS"], ...process.execArgv].join(" ");
}

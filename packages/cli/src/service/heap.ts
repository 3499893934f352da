// Limits the young generation of V8's heap. Under load V8 grows it to 128 MiB, which doubles the
// memory of a node. The option for its size works only on the command line of Node, so this file
// stops its growth instead.

import { PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, setFlagsFromString } from "node:v8";

/** Both halves together. Enough for hundreds of pending calls of binary clients. */
const USUAL_BYTES = 16 * 1024 * 1024;
/** The generation grows further if a quarter of a half is in use after this many collections in a row, as with many HTTP requests. */
const CROWDED_COLLECTIONS = 8;

/** Applies to the whole process. Does nothing in other runtimes, or if Node was started with `--max-semi-space-size`. */
export function tuneHeap(): void {
  if ("bun" in process.versions || "deno" in process.versions || /semi.space/.test(nodeOptions()))
    return;
  // After one slow commit, V8 would allocate all later calls in the old generation, where they stay long after their end.
  setFlagsFromString("--no-allocation-site-pretenuring");
  let factor = 2;
  let crowded = 0;
  new PerformanceObserver(() => {
    const young = getHeapSpaceStatistics().find((space) => space.space_name === "new_space");
    if (young === undefined) return;
    crowded = 8 * young.space_used_size > young.space_size ? crowded + 1 : 0;
    // V8 shrinks the generation of an idle process. It may then grow again.
    const wanted = 2 * young.space_size <= USUAL_BYTES || crowded >= CROWDED_COLLECTIONS ? 2 : 1;
    if (wanted !== factor) setFlagsFromString(`--semi-space-growth-factor=${wanted}`);
    factor = wanted;
  }).observe({ entryTypes: ["gc"] });
}

/** Returns the options of Node itself. Later ones override earlier ones. */
function nodeOptions(): string {
  return [process.env["NODE_OPTIONS"], ...process.execArgv].join(" ");
}

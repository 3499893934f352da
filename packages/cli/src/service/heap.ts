// Limits the young generation of V8's heap. Under load V8 grows it to 128 MiB, which doubles the
// memory of a node. The option for its size works only on the command line of Node, so this file
// stops its growth instead.

import { PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, setFlagsFromString } from "node:v8";

/** The usual size of both semi-spaces together. It holds hundreds of pending calls of clients. */
const USUAL_BYTES = 16 * 1024 * 1024;
/**
 * The generation grows beyond its usual size if a quarter of a semi-space is still in use after
 * this many collections in a row. That happens with many concurrent HTTP requests.
 */
const CROWDED_COLLECTIONS = 8;

/**
 * Changes flags of V8 for the whole process. Does nothing in Bun and Deno, or if Node was started
 * with `--max-semi-space-size`.
 */
export function tuneHeap(): void {
  if ("bun" in process.versions || "deno" in process.versions) return;
  if (/semi.space/.test(nodeOptions())) return;
  // With pretenuring, one slow commit would make V8 allocate all later calls in the old generation.
  // There they would stay long after they have ended.
  setFlagsFromString("--no-allocation-site-pretenuring");
  let factor = 2;
  let crowded = 0;
  new PerformanceObserver(() => {
    const young = getHeapSpaceStatistics().find((space) => space.space_name === "new_space");
    if (young === undefined) return;
    const isCrowded = 8 * young.space_used_size > young.space_size;
    crowded = isCrowded ? crowded + 1 : 0;
    // V8 shrinks the generation of an idle process. It may then grow again.
    const mayGrow = 2 * young.space_size <= USUAL_BYTES || crowded >= CROWDED_COLLECTIONS;
    const wanted = mayGrow ? 2 : 1;
    if (wanted !== factor) setFlagsFromString(`--semi-space-growth-factor=${wanted}`);
    factor = wanted;
  }).observe({ entryTypes: ["gc"] });
}

/** Returns the options with which Node was started. */
function nodeOptions(): string {
  return [process.env["NODE_OPTIONS"], ...process.execArgv].join(" ");
}

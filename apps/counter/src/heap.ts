// Adjusts V8's heap to the work of a node. Under load V8 grows the young generation to 128 MiB, which doubles the memory of a node.
// The option for its size works only on the command line of Node, so this file stops its growth instead.

import { PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, setFlagsFromString } from "node:v8";

/** Both halves together. With less, so many pending calls survive a collection that throughput drops. */
const MAX_BYTES = 16 * 1024 * 1024;

/** Applies to the whole process. Does nothing in other runtimes, or if Node was started with `--max-semi-space-size`. */
export function tuneHeap(): void {
  const { execArgv, env, versions } = process;
  if ("bun" in versions || "deno" in versions || /semi.space/.test([...execArgv, env["NODE_OPTIONS"]].join(" ")))
    return;
  // After one slow commit, V8 would allocate all later calls in the old generation, where they stay long after their end.
  setFlagsFromString("--no-allocation-site-pretenuring");
  let factor = 2;
  new PerformanceObserver(() => {
    const sizeBytes = getHeapSpaceStatistics().find((space) => space.space_name === "new_space")?.space_size ?? 0;
    // V8 shrinks the generation of an idle process. It may then grow again.
    const wanted = 2 * sizeBytes > MAX_BYTES ? 1 : 2;
    if (wanted !== factor) setFlagsFromString(`--semi-space-growth-factor=${wanted}`);
    factor = wanted;
  }).observe({ entryTypes: ["gc"] });
}

// The memory that this process may use, from which the default limits of a state follow.

import type { Memory } from "@quorate/state/internal";

type NodeProcess = {
  constrainedMemory?(): number | undefined;
  getBuiltinModule?(name: "node:os"): { totalmem(): number } | undefined;
  getBuiltinModule?(
    name: "node:v8",
  ): { getHeapStatistics(): { heap_size_limit: number } } | undefined;
};

/** Returns Infinity for a limit that the runtime does not report, as in browsers. */
export function memoryOfProcess(): Memory {
  // An import would break the bundles for browsers.
  const { process } = globalThis as { readonly process?: NodeProcess };
  const machineBytes = process?.getBuiltinModule?.("node:os")?.totalmem();
  const heapBytes = process?.getBuiltinModule?.("node:v8")?.getHeapStatistics().heap_size_limit;
  return {
    processBytes: Math.min(orUnlimited(machineBytes), orUnlimited(process?.constrainedMemory?.())),
    heapBytes: orUnlimited(heapBytes),
  };
}

function orUnlimited(bytes: number | undefined): number {
  return bytes !== undefined && bytes > 0 ? bytes : Infinity;
}

// Finds out how much memory this process may use. The default limits of a node depend on it.

import { defaultLimits } from "@quorate/core/internal";
import type { NodeLimits } from "@quorate/raft";

/** The memory that a process may use, in bytes. */
export type Memory = { readonly processBytes: number; readonly heapBytes: number };

type NodeProcess = {
  constrainedMemory?(): number | undefined;
  getBuiltinModule?(name: "node:os"): { totalmem(): number } | undefined;
  getBuiltinModule?(
    name: "node:v8",
  ): { getHeapStatistics(): { heap_size_limit: number } } | undefined;
};

/** The largest size that V8 gives to the young generation by default. */
const MAX_YOUNG_BYTES = 192 * 1024 * 1024;

/** Returns Infinity for a limit that the runtime does not report, as in browsers. */
export function memoryOfProcess(): Memory {
  // An import would break the bundles for browsers.
  const { process } = globalThis as { readonly process?: NodeProcess };
  const machineBytes = process?.getBuiltinModule?.("node:os")?.totalmem();
  const heapBytes = process?.getBuiltinModule?.("node:v8")?.getHeapStatistics().heap_size_limit;
  return {
    processBytes: Math.min(orUnlimited(machineBytes), orUnlimited(process?.constrainedMemory?.())),
    heapBytes: oldGenerationOf(orUnlimited(heapBytes)),
  };
}

/**
 * Returns the limits with a default for `maxUncommittedBytes` that fits the memory.
 *
 * The default is a small share of the memory. A leader holds the waiting calls, their effects and
 * the entries at the same time, and all copies stay until the garbage collector runs.
 */
export function logLimitsWithin({ processBytes }: Memory, given: NodeLimits = {}): NodeLimits {
  const { maxCommandBytes = defaultLimits.maxCommandBytes } = given;
  const shareBytes = Math.max(Math.floor(processBytes / 64), 2 * maxCommandBytes);
  const { maxUncommittedBytes = Math.min(defaultLimits.maxUncommittedBytes, shareBytes) } = given;
  return { ...given, maxUncommittedBytes };
}

/**
 * Estimates the room for long-lived objects. The limit that V8 reports includes the young
 * generation, which can be three times as large as a small old generation.
 */
function oldGenerationOf(heapBytes: number): number {
  return Math.max(heapBytes - MAX_YOUNG_BYTES, heapBytes / 4);
}

function orUnlimited(bytes: number | undefined): number {
  return bytes !== undefined && bytes > 0 ? bytes : Infinity;
}

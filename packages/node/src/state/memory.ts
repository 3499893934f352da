// Determines how much memory this process can use, so that a node's default limits can be scaled to
// fit.

import { defaultLimits } from "@quorate/core/internal";
import type { NodeLimits } from "@quorate/raft";

/** The memory available to a process, in bytes. */
export type Memory = { readonly processBytes: number; readonly heapBytes: number };

type NodeProcess = {
  constrainedMemory?(): number | undefined;
  getBuiltinModule?(name: "node:os"): { totalmem(): number } | undefined;
  getBuiltinModule?(
    name: "node:v8",
  ): { getHeapStatistics(): { heap_size_limit: number } } | undefined;
};

/** The default maximum size of V8's young generation. */
const MAX_YOUNG_BYTES = 192 * 1024 * 1024;

/**
 * Returns this process's memory limits. A limit is Infinity if the runtime doesn't report it, for
 * example in a browser.
 */
export function memoryOfProcess(): Memory {
  // Access these modules through the global, because importing them would break browser bundles.
  const { process } = globalThis as { readonly process?: NodeProcess };
  const machineBytes = process?.getBuiltinModule?.("node:os")?.totalmem();
  const heapBytes = process?.getBuiltinModule?.("node:v8")?.getHeapStatistics().heap_size_limit;
  return {
    processBytes: Math.min(orUnlimited(machineBytes), orUnlimited(process?.constrainedMemory?.())),
    heapBytes: oldGenerationOf(orUnlimited(heapBytes)),
  };
}

/**
 * Fills in a default for `maxUncommittedBytes` based on the available memory.
 *
 * The default is only a small fraction of memory because the leader holds pending calls, their
 * effects and their log entries at the same time, and none of those copies is freed until the
 * garbage collector runs.
 */
export function logLimitsWithin({ processBytes }: Memory, given: NodeLimits = {}): NodeLimits {
  const { maxCommandBytes = defaultLimits.maxCommandBytes } = given;
  const shareBytes = Math.max(Math.floor(processBytes / 64), 2 * maxCommandBytes);
  const { maxUncommittedBytes = Math.min(defaultLimits.maxUncommittedBytes, shareBytes) } = given;
  return { ...given, maxUncommittedBytes };
}

/**
 * Estimates the heap space available for long-lived objects. The limit that V8 reports includes the
 * young generation, which on a small heap can be three times the size of the old generation.
 */
function oldGenerationOf(heapBytes: number): number {
  return Math.max(heapBytes - MAX_YOUNG_BYTES, heapBytes / 4);
}

function orUnlimited(bytes: number | undefined): number {
  return bytes !== undefined && bytes > 0 ? bytes : Infinity;
}

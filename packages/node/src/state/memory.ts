// The memory that this process may use, from which the default limits of a member follow.

import { defaultLimits } from "@quorate/core";
import type { Memory } from "@quorate/state/internal";
import type { RaftNodeOptions } from "../raft/options.ts";

type LogLimits = NonNullable<RaftNodeOptions<never, unknown, unknown>["limits"]>;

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
 * Adds a default that fits the memory. A leader holds waiting calls, their effects and the entries
 * at once, and the copies stay until the garbage collector runs. So the limit gets a small share.
 */
export function logLimitsWithin({ processBytes }: Memory, given: LogLimits = {}): LogLimits {
  const { maxCommandBytes = defaultLimits.maxCommandBytes } = given;
  const shareBytes = Math.max(Math.floor(processBytes / 64), 2 * maxCommandBytes);
  const { maxUncommittedBytes = Math.min(defaultLimits.maxUncommittedBytes, shareBytes) } = given;
  return { ...given, maxUncommittedBytes };
}

/**
 * Estimates the room for objects that stay. The limit that V8 reports includes the young
 * generation, which can be three times as large as a small old one.
 */
function oldGenerationOf(heapBytes: number): number {
  return Math.max(heapBytes - MAX_YOUNG_BYTES, heapBytes / 4);
}

function orUnlimited(bytes: number | undefined): number {
  return bytes !== undefined && bytes > 0 ? bytes : Infinity;
}

// Generates load in this process. `native-load.ts` has the generators that are written in C.
import { setTimeout as delay } from "node:timers/promises";
import type { Sample } from "./measure.ts";

/** Performs one operation. The callers of a load are numbered from 0. */
export type Operation = (caller: number) => Promise<unknown>;

export interface Load {
  /** Operations that have ended, including the failed ones. */
  readonly completed: number;
  /** Absent if the generator rejects at the first failure. */
  readonly failed?: number;
  readonly perSecond: number;
  readonly latenciesMs: { readonly p50: number; readonly p99: number };
  /** The percentiles of several loads cannot be merged without it. Empty for redis-benchmark. */
  readonly allLatenciesMs: readonly number[];
}

export interface ClosedLoad extends Load {
  /** The longest time in which no operation ended. */
  readonly longestPauseMs: number;
}

/** A fixed number of operations, of which one is in flight at a time. */
export interface Sequence {
  readonly count: number;
  /** The time between the beginnings of two operations. By default, there is no pause. */
  readonly everyMs?: number;
}

/** Returns a sampler that repeats synchronous work, and counts units per second. */
export function repeating(unitsPerCall: number, work: () => unknown): (sampleMs: number) => number {
  return (sampleMs) => {
    const start = performance.now();
    let calls = 0;
    // Reads the clock only once in ten calls, so that the cost of the clock does not distort the
    // result.
    for (; performance.now() - start < sampleMs; calls += 10) {
      for (let call = 0; call < 10; call += 1) work();
    }
    return (calls * unitsPerCall * 1000) / (performance.now() - start);
  };
}

/**
 * Runs `inFlight` callers for `forMs`, or until `signal` aborts. Each caller begins its next
 * operation when its previous operation has ended. Rejects with the first failure.
 */
export async function closedLoop(
  operation: Operation,
  inFlight: number,
  forMs: number,
  signal?: AbortSignal,
): Promise<ClosedLoad> {
  const start = performance.now();
  let lastEndMs = start;
  let longestPauseMs = 0;
  const latencies: number[] = [];
  const callers = Array.from({ length: inFlight }, async (_, caller) => {
    let previousMs = performance.now();
    do {
      await operation(caller);
      const nowMs = performance.now();
      latencies.push(nowMs - previousMs);
      longestPauseMs = Math.max(longestPauseMs, nowMs - lastEndMs);
      previousMs = nowMs;
      lastEndMs = nowMs;
      if (signal?.aborted === true) return;
    } while (previousMs < start + forMs);
  });
  await Promise.all(callers);
  return { ...loadOf(latencies, performance.now() - start), longestPauseMs };
}

/**
 * Begins operations at a fixed rate, even while earlier operations are in flight.
 *
 * Each latency counts from the planned beginning. A pause of the system or of this loop therefore
 * shows in every operation that it delays. This avoids coordinated omission.
 */
export async function openLoop(
  operation: Operation,
  { perSecond, forMs }: { readonly perSecond: number; readonly forMs: number },
  { now, wait } = { now: () => performance.now(), wait: (): Promise<void> => delay(1) },
): Promise<Load> {
  const start = now();
  const latencies: Promise<number>[] = [];
  for (let number = 0; number < (perSecond * forMs) / 1000; number += 1) {
    const plannedAt = start + (number * 1000) / perSecond;
    while (now() < plannedAt) await wait();
    const latency = operation(number).then(() => now() - plannedAt);
    // Prevents an unhandled rejection. `Promise.all` below reports the failure.
    latency.catch(() => {});
    latencies.push(latency);
  }
  return loadOf(await Promise.all(latencies), now() - start);
}

/** Runs a sequence. Its pauses are not a part of the latencies. Rejects with the first failure. */
export async function oneByOne(
  operation: Operation,
  { count, everyMs = 0 }: Sequence,
  { now, wait } = { now: () => performance.now(), wait: (ms: number): Promise<void> => delay(ms) },
): Promise<Load> {
  const start = now();
  const latencies: number[] = [];
  while (latencies.length < count) {
    const begunAtMs = now();
    await operation(0);
    const latencyMs = now() - begunAtMs;
    latencies.push(latencyMs);
    if (latencyMs < everyMs) await wait(everyMs - latencyMs);
  }
  return loadOf(latencies, now() - start);
}

/** Returns the median latency of a load in ms, with its p99 as a detail. */
export function latencyOf({ latenciesMs: { p50, p99 } }: Load): Sample {
  return { value: p50, details: { p99: [p99, "ms"] } };
}

/** Returns the rate and the latencies of a load as lines of the report. */
export function sampleOf({ perSecond, latenciesMs: { p50, p99 } }: Load): Sample {
  return { value: perSecond, details: { p50: [p50, "ms"], p99: [p99, "ms"] } };
}

export function loadOf(latencies: readonly number[], elapsedMs: number): Load {
  const sorted = Float64Array.from(latencies).toSorted();
  const at = (share: number): number => sorted[Math.floor(sorted.length * share)] ?? 0;
  const completed = sorted.length;
  return {
    completed,
    perSecond: (completed * 1000) / elapsedMs,
    latenciesMs: { p50: at(0.5), p99: at(0.99) },
    allLatenciesMs: latencies,
  };
}

/** Returns loads that ran one after the other as one load. */
export function joinLoads(loads: readonly Load[]): Load {
  const latenciesMs = loads.flatMap((load) => load.allLatenciesMs);
  const failed = loads.reduce((sum, load) => sum + (load.failed ?? 0), 0);
  return { ...loadOf(latenciesMs, elapsedMsOf(loads)), failed };
}

export function elapsedMsOf(loads: readonly Load[]): number {
  return loads.reduce((sum, { completed, perSecond }) => sum + (1000 * completed) / perSecond, 0);
}

export function longestMsOf({ allLatenciesMs }: Load): number {
  return allLatenciesMs.reduce((longest, each) => Math.max(longest, each));
}

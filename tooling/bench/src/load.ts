// In-process load generators. See `native-load.ts` for the ones written in C.
import { setTimeout as delay } from "node:timers/promises";
import type { Sample } from "./measure.ts";

/** Performs a single operation on behalf of `caller`. Callers are numbered from 0. */
export type Operation = (caller: number) => Promise<unknown>;

export interface Load {
  /** The number of operations that finished, including those that failed. */
  readonly completed: number;
  /** The number of failed operations. Omitted by generators that reject on the first failure. */
  readonly failed?: number;
  readonly perSecond: number;
  readonly latenciesMs: { readonly p50: number; readonly p99: number };
  /**
   * The raw latencies, which are needed to calculate percentiles across several runs. This is empty
   * for redis-benchmark.
   */
  readonly allLatenciesMs: readonly number[];
  /** The CPU time used by a generator process that's still running, which `ownCpuMs` can't see. */
  readonly generatorCpuMs?: number;
}

export interface ClosedLoad extends Load {
  /** The longest period during which no operation completed. */
  readonly longestPauseMs: number;
}

/** A fixed number of operations to run one at a time. */
export interface Sequence {
  readonly count: number;
  /**
   * The interval from the start of one operation to the start of the next. By default, operations
   * run back to back.
   */
  readonly everyMs?: number;
}

/**
 * Returns a sampler that calls the synchronous `work` function in a loop and reports units per
 * second.
 */
export function repeating(unitsPerCall: number, work: () => unknown): (sampleMs: number) => number {
  return (sampleMs) => {
    const start = performance.now();
    let calls = 0;
    // Only check the clock every ten calls, so that its overhead doesn't skew the result.
    for (; performance.now() - start < sampleMs; calls += 10) {
      for (let call = 0; call < 10; call += 1) work();
    }
    return (calls * unitsPerCall * 1000) / (performance.now() - start);
  };
}

/**
 * Runs `inFlight` concurrent callers for `forMs`, or until `signal` is aborted. Each caller starts
 * its next operation as soon as the previous one finishes. Rejects on the first failure.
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
 * Starts operations at a fixed rate, regardless of whether earlier operations have finished.
 *
 * To avoid coordinated omission, latency is measured from each operation's scheduled start time.
 * That way, a stall in either the system or this loop shows up in every operation it delays.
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
    // Avoid an unhandled rejection. The failure is still reported by `Promise.all` below.
    latency.catch(() => {});
    latencies.push(latency);
  }
  return loadOf(await Promise.all(latencies), now() - start);
}

/**
 * Runs operations one at a time. Pauses between operations don't count towards their latency.
 * Rejects on the first failure.
 */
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

/** Returns a sample whose value is the median latency in ms, with the p99 latency as a detail. */
export function latencyOf({ latenciesMs: { p50, p99 } }: Load): Sample {
  return { value: p50, details: { p99: [p99, "ms"] } };
}

/** Returns a sample whose value is the throughput, with the p50 and p99 latencies as details. */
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

/** Merges the results of consecutive runs as though they had been a single run. */
export function joinLoads(loads: readonly Load[]): Load {
  const latenciesMs = loads.flatMap((load) => load.allLatenciesMs);
  const failed = loads.reduce((sum, load) => sum + (load.failed ?? 0), 0);
  const generatorCpuMs = loads.reduce((sum, load) => sum + (load.generatorCpuMs ?? 0), 0);
  return { ...loadOf(latenciesMs, elapsedMsOf(loads)), failed, generatorCpuMs };
}

export function elapsedMsOf(loads: readonly Load[]): number {
  return loads.reduce((sum, { completed, perSecond }) => sum + (1000 * completed) / perSecond, 0);
}

export function longestMsOf({ allLatenciesMs }: Load): number {
  return allLatenciesMs.reduce((longest, each) => Math.max(longest, each));
}

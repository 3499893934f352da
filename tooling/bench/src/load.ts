// Generates load in this process. `native-load.ts` has the generators that are written in C.
import { setTimeout as delay } from "node:timers/promises";
import type { Sample } from "./measure.ts";

/** One operation of the caller with this number. */
export type Operation = (caller: number) => Promise<unknown>;

export interface Load {
  /** Operations that have ended, including the failed ones. */
  readonly completed: number;
  /** Absent if the generator rejects at the first failure. */
  readonly failed?: number;
  readonly perSecond: number;
  readonly latenciesMs: { readonly p50: number; readonly p99: number };
}

/** Returns a sampler that repeats synchronous work, and counts units per second. */
export function repeating(unitsPerCall: number, work: () => unknown): (sampleMs: number) => number {
  return (sampleMs) => {
    const start = performance.now();
    let calls = 0;
    // Reads the clock once per ten calls, so that reading it is not what is measured.
    for (; performance.now() - start < sampleMs; calls += 10) {
      for (let call = 0; call < 10; call += 1) work();
    }
    return (calls * unitsPerCall * 1000) / (performance.now() - start);
  };
}

/** Each of `inFlight` callers begins its next operation when the previous one has ended. Rejects with the first failure. */
export async function closedLoop(
  operation: Operation,
  inFlight: number,
  forMs: number,
): Promise<Load> {
  const start = performance.now();
  const latencies: number[] = [];
  const callers = Array.from({ length: inFlight }, async (_, caller) => {
    let now = performance.now();
    do {
      await operation(caller);
      const then = performance.now();
      latencies.push(then - now);
      now = then;
    } while (now < start + forMs);
  });
  await Promise.all(callers);
  return loadOf(latencies, performance.now() - start);
}

/**
 * Begins operations at a fixed rate, also while earlier ones wait. Each latency counts from the planned beginning, so a pause of the
 * system or of this loop shows in every operation that it delays: there is no coordinated omission.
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
    latency.catch(() => {}); // reported below
    latencies.push(latency);
  }
  return loadOf(await Promise.all(latencies), now() - start);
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
  };
}

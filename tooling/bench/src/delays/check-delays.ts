// Checks that no system escapes the delays, which would make a comparison with it meaningless.
import { type Benchmark, CannotMeasure } from "../measure.ts";
import { type Delays, deployedDelays, describeDelays } from "./delays.ts";
import type { Probe } from "./probes.ts";

/**
 * With the real delays, a write's CPU time could make up for a step that wasn't delayed. These are
 * long enough that it can't.
 */
const magnifiedDelays: Delays = { syncMs: 20, roundTripMs: 10 };

export interface Check {
  readonly probes: readonly Probe[];
  /** The benchmarks that are about to run. Third-party systems they don't use aren't checked. */
  readonly benchmarks: readonly Benchmark[];
  /** Returns the latency of a single write, in ms. */
  readonly measureMs: (probe: Probe, delays: Delays) => Promise<number>;
  readonly onProgress: (text: string) => void;
}

/** Rejects if a write to any system is faster than its fsyncs and round trips allow. */
export async function checkDelays(check: Check): Promise<void> {
  const { probes, benchmarks, measureMs, onProgress } = check;
  const programs = new Set(benchmarks.flatMap(({ needs = [] }) => needs));
  const inUse = probes.filter(({ needs = [] }) => needs.every((name) => programs.has(name)));

  for (const delays of [magnifiedDelays, deployedDelays]) {
    onProgress(`checking single writes with ${describeDelays(delays)}`);
    for (const probe of inUse) {
      const { name, syncs, roundTrips } = probe;
      const minimumMs = syncs * delays.syncMs + roundTrips * delays.roundTripMs;
      const measuredMs = await measureMs(probe, delays);
      const result =
        `took ${measuredMs.toFixed(1)} ms and should take at least ${minimumMs} ms ` +
        `(fsyncs: ${syncs}, round trips: ${roundTrips})`;
      const isDelayed = measuredMs >= minimumMs;
      if (!isDelayed) {
        throw new CannotMeasure(
          `${name} escaped the delays: a write ${result}. Check that it's configured for ` +
            "durability, and that it syncs in a way that tooling/bench/src/delays intercepts.",
        );
      }
      onProgress(`  ${name} ${result}`);
    }
  }
}

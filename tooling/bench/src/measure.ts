// Runs benchmarks in turns: one sample of each per round. On a machine that others use too, a slow moment then hits all
// of them, and the ratios keep their meaning when the absolute numbers do not.
import type { Benchmark, Result, Sample, Sampler } from "./benchmark.ts";

export interface Effort {
  /** Samples of each benchmark that count; one more before them warms up. */
  readonly runs: number;
  readonly sampleMs: number;
}

/** The samples of one line of the report. */
export interface Series {
  readonly name: string;
  readonly unit: string;
  readonly comparedTo: string | undefined;
  readonly samples: number[];
}

export async function measure(
  benchmarks: readonly Benchmark[],
  { runs, sampleMs }: Effort,
): Promise<readonly Series[]> {
  const opened: { readonly benchmark: Benchmark; readonly sampler: Sampler }[] = [];
  const all = new Map<string, Series>();
  const record = (benchmark: Benchmark, suffix: string, [value, unit]: readonly [number, string]): void => {
    if (Number.isNaN(value)) return;
    const name = benchmark.name + suffix;
    const comparedTo = benchmark.comparedTo === undefined ? undefined : benchmark.comparedTo + suffix;
    all.set(name, { name, unit, comparedTo, samples: [...(all.get(name)?.samples ?? []), value] });
  };
  try {
    for (const benchmark of benchmarks) opened.push({ benchmark, sampler: await benchmark.open() });
    for (let round = 0; round <= runs; round += 1) {
      for (const { benchmark, sampler } of opened) {
        const sample = await sampler.sample(sampleMs, round === 0);
        if (round === 0) continue;
        const { value, details }: Sample = typeof sample === "number" ? { value: sample, details: {} } : sample;
        record(benchmark, "", [value, benchmark.unit]);
        for (const [name, detail] of Object.entries(details)) record(benchmark, `-${name}`, detail);
      }
    }
  } finally {
    for (const { sampler } of opened) await sampler.close?.();
  }
  return [...all.values()];
}

export function summarise(all: readonly Series[]): readonly Result[] {
  return all.map(({ name, unit, comparedTo, samples }) => {
    const other = all.find((series) => series.name === comparedTo && median(series.samples) !== 0);
    return {
      name,
      unit,
      median: rounded(median(samples)),
      min: rounded(Math.min(...samples)),
      max: rounded(Math.max(...samples)),
      runs: samples.length,
      ...(other && { ratio_to: other.name, ratio: rounded(median(samples) / median(other.samples)) }),
    };
  });
}

export function median(samples: readonly number[]): number {
  const sorted = samples.toSorted((a, b) => a - b);
  const middle = sorted.slice(Math.ceil(sorted.length / 2) - 1, Math.floor(sorted.length / 2) + 1);
  return middle.reduce((sum, each) => sum + each, 0) / middle.length;
}

/** Four significant digits: more would claim a precision that no shared machine has. */
export function rounded(value: number): number {
  return Number(value.toPrecision(4));
}

// The types of a benchmark and its result.

export interface Sample {
  /** In the unit of the benchmark. */
  readonly value: number;
  /** By name, such as `p99`, which is reported as `<benchmark>-p99`. NaN: this machine does not provide the value. */
  readonly details: Readonly<Record<string, readonly [value: number, unit: string]>>;
}

export interface Sampler {
  /** Works for about `sampleMs`, or a fixed multiple of it. The first sample warms up and does not count. */
  readonly sample: (sampleMs: number, isWarmUp: boolean) => number | Sample | Promise<number | Sample>;
  readonly close?: () => void | Promise<void>;
}

export interface Benchmark {
  readonly name: string;
  readonly unit: string;
  /** Name of the benchmark that this one is measured against; the two take turns, so that both see the same machine. */
  readonly comparedTo?: string;
  /** The benchmarks of a group take turns. Groups run one after the other, so that their servers do not compete. */
  readonly group?: string;
  /** Prepares what the samples share. */
  readonly open: () => Sampler | Promise<Sampler>;
}

/** One line of the report; the names are part of the command's interface. */
export interface Result {
  readonly name: string;
  readonly unit: string;
  readonly median: number;
  readonly min: number;
  readonly max: number;
  readonly runs: number;
  readonly ratio_to?: string;
  /** This benchmark's median divided by that of `ratio_to`. */
  readonly ratio?: number;
}

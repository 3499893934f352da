// Runs benchmarks in turns, with one sample of each benchmark in a round. On a shared machine, a
// slow moment then affects all of them. The ratios stay meaningful even if the absolute numbers do
// not.
import type { ProgramName } from "@quorate/testkit/programs";

/** A program of another project, or the program that is compiled against hashicorp/raft. */
export type ForeignName = ProgramName | "hashicorp/raft";

/** The least length of the sample of a load, as a multiple of `--sample-ms`. */
export const SAMPLE_LENGTH = 5;
/** Below this `--sample-ms`, a run is a trial: a load lasts under a second, and counts are cut. */
export const MIN_PUBLISHED_MS: number = 1000 / SAMPLE_LENGTH;

export interface Benchmark {
  readonly name: string;
  readonly unit: string;
  /**
   * The name of the benchmark that this one is compared with. Both belong to the same group, so
   * that they take turns.
   */
  readonly comparedTo?: string | undefined;
  /**
   * The benchmarks of a group take turns. Groups run one after the other, so that their servers do
   * not compete.
   */
  readonly group?: string;
  /**
   * The programs of other projects that the benchmark starts. It is left out if a program is
   * missing.
   */
  readonly needs?: readonly ForeignName[] | undefined;
  /** If true, the benchmark takes minutes. It runs only if it is named in full, and only once. */
  readonly isLong?: boolean;
  /**
   * Prepares what the samples share. `resources` is disposed after the last sample of the group.
   */
  readonly open: (resources: AsyncDisposableStack) => Sampler | Promise<Sampler>;
}

/**
 * Takes one sample, which lasts about `sampleMs` or a multiple of it. The first sample warms up and
 * does not count.
 */
export type Sampler = (
  sampleMs: number,
  isWarmUp: boolean,
) => number | Sample | Promise<number | Sample>;

export interface Sample {
  /** In the unit of the benchmark. */
  readonly value: number;
  /**
   * Further values by name. The detail `p99` is reported as `<benchmark>-p99`. NaN means that this
   * machine does not provide the value.
   */
  readonly details: Readonly<Record<string, readonly [value: number, unit: string]>>;
}

/** The samples of one line of the report. */
export type Series = Pick<Benchmark, "name" | "unit" | "comparedTo"> & {
  readonly samples: readonly number[];
};

/** One line of the report. `--json` writes these fields, so their names must not change. */
export interface Result {
  readonly name: string;
  readonly unit: string;
  readonly median: number;
  readonly min: number;
  readonly max: number;
  readonly runs: number;
  readonly ratio_to?: string;
  /** The median of the rounds' ratios: this benchmark's sample divided by that of `ratio_to`. */
  readonly ratio?: number;
}

/**
 * Returns the named benchmarks, and the benchmarks that they are compared with.
 *
 * The name `port` also selects `port-put`. An empty list selects everything except the long
 * benchmarks. Throws if a name selects nothing.
 */
export function select(all: readonly Benchmark[], names: readonly string[]): readonly Benchmark[] {
  const named = (wanted: string) =>
    all.filter(({ name, isLong }) => name === wanted || (!isLong && name.startsWith(`${wanted}-`)));
  const unknown = names.filter((wanted) => named(wanted).length === 0);
  if (unknown.length > 0) throw new Error(`unknown benchmark: ${unknown.join(", ")}`);
  const needed = names.flatMap(named).flatMap(({ name, comparedTo }) => [name, comparedTo]);
  return all.filter(({ name, isLong }) => (names.length === 0 ? !isLong : needed.includes(name)));
}

/** Takes `runs` samples of each benchmark, after one more that warms up. */
export async function measure(
  benchmarks: readonly Benchmark[],
  { runs, sampleMs }: { readonly runs: number; readonly sampleMs: number },
): Promise<readonly Series[]> {
  const all = new Map<string, Series>();
  const record = (
    { name: own, comparedTo }: Benchmark,
    suffix: string,
    [value, unit]: readonly [number, string],
  ) => {
    if (Number.isNaN(value)) return;
    const name = own + suffix;
    const samples = [...(all.get(name)?.samples ?? []), value];
    all.set(name, { name, unit, comparedTo: comparedTo && comparedTo + suffix, samples });
  };
  await using resources = new AsyncDisposableStack();
  const samplers = new Map<Benchmark, Sampler>();
  for (const benchmark of benchmarks) samplers.set(benchmark, await benchmark.open(resources));
  for (const sampler of samplers.values()) await sampler(sampleMs, true);
  for (let run = 1; run <= runs; run += 1) {
    // A sample may leave work behind that slows the next sample, so the order alternates.
    const turns = run % 2 === 1 ? [...samplers] : [...samplers].toReversed();
    for (const [benchmark, sampler] of turns) {
      if (benchmark.isLong && run > 1) continue;
      const sample = await sampler(sampleMs, false);
      const { value, details }: Sample =
        typeof sample === "number" ? { value: sample, details: {} } : sample;
      record(benchmark, "", [value, benchmark.unit]);
      for (const [name, detail] of Object.entries(details)) record(benchmark, `-${name}`, detail);
    }
  }
  return [...all.values()];
}

export function summarise(all: readonly Series[]): readonly Result[] {
  return all.map(({ name, unit, comparedTo, samples }) => {
    const other = all.find((series) => series.name === comparedTo && median(series.samples) !== 0);
    const ratio = other && {
      ratio_to: other.name,
      ratio: rounded(medianRatio({ ours: samples, theirs: other.samples })),
    };
    return { name, unit, ...spreadOf(samples), runs: samples.length, ...ratio };
  });
}

/**
 * Returns the median of the rounds' ratios, in which a drift of the machine's speed cancels out.
 * If a round has no ratio, because a sample is missing or 0, returns the ratio of the medians.
 */
export function medianRatio({
  ours,
  theirs,
}: Record<"ours" | "theirs", readonly number[]>): number {
  const ratios = ours.map((sample, round) => sample / (theirs[round] ?? Number.NaN));
  const arePaired = ours.length === theirs.length && ratios.every(Number.isFinite);
  return arePaired ? median(ratios) : median(ours) / median(theirs);
}

export function spreadOf(samples: readonly number[]): Pick<Result, "median" | "min" | "max"> {
  return {
    median: rounded(median(samples)),
    min: rounded(Math.min(...samples)),
    max: rounded(Math.max(...samples)),
  };
}

export function median(samples: readonly number[]): number {
  const sorted = samples.toSorted((a, b) => a - b);
  const middle = sorted.slice(Math.ceil(sorted.length / 2) - 1, Math.floor(sorted.length / 2) + 1);
  return middle.reduce((sum, each) => sum + each, 0) / middle.length;
}

/** Rounds to four significant digits. No shared machine measures more precisely. */
export function rounded(value: number): number {
  return Number(value.toPrecision(4));
}

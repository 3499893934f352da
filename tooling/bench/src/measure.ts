// Runs benchmarks round-robin, taking one sample of each per round. That way, a temporary slowdown
// on a shared host affects all of them, and the ratios stay meaningful even when the absolute
// numbers aren't.
import type { ProgramName } from "@quorate/testkit/programs";

/** The name of a third-party program, or of our own program that's built against hashicorp/raft. */
export type ForeignName = ProgramName | "hashicorp/raft";

/** Thrown when a measurement is impossible or would be misleading. The message explains why. */
export class CannotMeasure extends Error {}

/** The minimum time that a workload runs for in each sample, as a multiple of `--sample-ms`. */
export const SAMPLE_LENGTH = 5;
/**
 * The smallest `--sample-ms` whose results can be published. Anything lower is a trial run, in
 * which workloads last less than a second and operation counts are reduced.
 */
export const MIN_PUBLISHED_MS: number = 1000 / SAMPLE_LENGTH;

export interface Benchmark {
  readonly name: string;
  readonly unit: string;
  /**
   * The name of the baseline benchmark to compare against. The baseline must be in the same group,
   * so that the two benchmarks' samples are interleaved.
   */
  readonly comparedTo?: string | undefined;
  /**
   * Benchmarks in the same group have their samples interleaved. Different groups run one after
   * another, so that their servers don't compete for resources.
   */
  readonly group?: string;
  /**
   * The third-party programs that this benchmark runs. The benchmark is skipped if any of them is
   * missing.
   */
  readonly needs?: readonly ForeignName[] | undefined;
  /**
   * Marks a benchmark that takes minutes. It only runs when selected by its full name, and only
   * takes one sample.
   */
  readonly isLong?: boolean;
  /**
   * Sets up the state that all samples share. `resources` is disposed after the group's last
   * sample.
   */
  readonly open: (resources: AsyncDisposableStack) => Sampler | Promise<Sampler>;
}

/**
 * Takes one sample, lasting roughly `sampleMs` or a multiple of it. The first sample is a warm-up,
 * and its result is discarded.
 */
export type Sampler = (
  sampleMs: number,
  isWarmUp: boolean,
) => number | Sample | Promise<number | Sample>;

export interface Sample {
  /** The main result, in the benchmark's `unit`. */
  readonly value: number;
  /**
   * Additional results, keyed by name. For example, the `p99` detail is reported as
   * `<benchmark>-p99`. NaN means that the value isn't available on this host.
   */
  readonly details: Readonly<Record<string, readonly [value: number, unit: string]>>;
}

/** All the samples for one row of the report. */
export type Series = Pick<Benchmark, "name" | "unit" | "comparedTo"> & {
  readonly samples: readonly number[];
};

/**
 * One row of the report. Don't rename these fields, because they're part of the `--json` output.
 */
export interface Result {
  readonly name: string;
  readonly unit: string;
  readonly median: number;
  readonly min: number;
  readonly max: number;
  readonly runs: number;
  readonly ratio_to?: string;
  /**
   * The median of the per-round ratios, each of which is this benchmark's sample divided by the
   * `ratio_to` benchmark's sample.
   */
  readonly ratio?: number;
}

/**
 * Returns the named benchmarks along with their baselines.
 *
 * Names also match as prefixes, so `port` selects `port-put`. An empty list selects everything
 * except the long benchmarks. Throws if a name doesn't match any benchmark.
 */
export function select(all: readonly Benchmark[], names: readonly string[]): readonly Benchmark[] {
  const named = (wanted: string) =>
    all.filter(({ name, isLong }) => name === wanted || (!isLong && name.startsWith(`${wanted}-`)));
  const unknown = names.filter((wanted) => named(wanted).length === 0);
  if (unknown.length > 0) throw new Error(`unknown benchmark: ${unknown.join(", ")}`);
  const needed = names.flatMap(named).flatMap(({ name, comparedTo }) => [name, comparedTo]);
  return all.filter(({ name, isLong }) => (names.length === 0 ? !isLong : needed.includes(name)));
}

/** Returns the benchmarks that produce the named series, either as their result or as a detail. */
export function producersOf(
  all: readonly Benchmark[],
  series: readonly string[],
): readonly Benchmark[] {
  const longestFirst = all.toSorted((a, b) => b.name.length - a.name.length);
  const producers = series.map((wanted) =>
    longestFirst.find(({ name }) => `${wanted}-`.startsWith(`${name}-`)),
  );
  return all.filter((benchmark) => producers.includes(benchmark));
}

/** Takes one warm-up sample of each benchmark, followed by `runs` measured samples. */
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
    // Reverse the order every other round, because a sample can leave background work behind that
    // slows down the next one.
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
 * Returns the median of the per-round ratios, which cancels out any drift in the host's
 * performance. Falls back to the ratio of the medians if a sample is missing or a baseline sample
 * is 0.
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

/**
 * Rounds to four significant digits, since measurements on a shared host are never more precise
 * than that.
 */
export function rounded(value: number): number {
  return Number(value.toPrecision(4));
}

// Chooses the seeds for every randomized test.
//
// Each search is written in terms of its default seeds, which every change has to pass. Setting
// QUORATE_SEED to N moves them all by N - 1 million, so different values explore different cases.

/** No search uses more seeds than this, so two values of QUORATE_SEED never share any. */
const SEEDS_PER_RUN = 1_000_000;

interface Search<Result> {
  /** The seeds to run, from `seedsOf` or `moveSeed`. */
  readonly seeds: readonly number[];
  /** Runs one seed. Assertions that must hold for every possible seed belong here. */
  readonly run: (seed: number) => Result | Promise<Result>;
  /** Assertions that unlucky seeds could fail, such as that a rare fault occurred. */
  readonly expectGoals: (results: readonly Result[]) => void;
}

/** Returns QUORATE_SEED, or 1 if it isn't set. Throws if it's invalid. */
export function seedOfRun(): number {
  const text = process.env["QUORATE_SEED"] || "1";
  // Eight digits are enough for a date, and keep the moved seeds within the safe integers.
  if (/^[1-9]\d{0,7}$/.test(text)) return Number(text);
  throw new Error(`QUORATE_SEED is "${text}". Set it to a whole number from 1 to 99999999.`);
}

/**
 * Sets QUORATE_SEED to the UTC date, such as 20270104, unless it's already set. Call this once at
 * the start of a run, so that all of its processes use the same seeds even after midnight.
 */
export function chooseNightlySeed(now: Date = new Date()): number {
  process.env["QUORATE_SEED"] ||= now.toISOString().slice(0, 10).replaceAll("-", "");
  return seedOfRun();
}

/** Returns the seed that this run uses in place of a default seed. */
export function moveSeed(defaultSeed: number): number {
  return defaultSeed + (seedOfRun() - 1) * SEEDS_PER_RUN;
}

/** Returns `count` consecutive seeds for this run. By default, they start from `first`. */
export function seedsOf(count: number, first = 1): readonly number[] {
  return pinnedSeeds(count, moveSeed(first));
}

/** Returns consecutive seeds that ignore QUORATE_SEED, for tests that have to find something. */
export function pinnedSeeds(count: number, first = 1): readonly number[] {
  return Array.from({ length: count }, (_, offset) => first + offset);
}

/**
 * Runs the seeds and checks that they reach their goals. New seeds can miss a goal by chance, so in
 * that case the default seeds have to reach the goals instead. Errors from `run` are never retried.
 */
export async function search<Result>({ seeds, run, expectGoals }: Search<Result>): Promise<void> {
  const runAll = async (chosen: readonly number[]) => {
    const results: Result[] = [];
    for (const seed of chosen) results.push(await run(seed));
    return results;
  };
  const distance = moveSeed(0);
  const results = await runAll(seeds);
  try {
    expectGoals(results);
  } catch (error) {
    if (distance === 0) throw error;
    console.log(`Trying the default seeds, because the new ones missed a goal: ${String(error)}`);
    expectGoals(await runAll(seeds.map((seed) => seed - distance)));
  }
}

// Chooses the seeds for all randomized tests. Each test has a set of default seeds, which every
// change has to pass. Setting QUORATE_SEED to N adds (N - 1) × 1,000,000 to each of them, so every
// value explores a different set of cases.

/** No test uses more seeds than this, so different values of QUORATE_SEED never overlap. */
const SEEDS_PER_RUN = 1_000_000;

interface Search<Result> {
  /** The seeds to run, from `seedsOf` or `moveSeed`. */
  readonly seeds: readonly number[];
  /** Runs one seed. Assertions that must hold for every possible seed belong here. */
  readonly run: (seed: number) => Result | Promise<Result>;
  /**
   * Checks coverage goals, such as whether a rare fault occurred. Unlike the assertions in `run`,
   * these can fail by chance.
   */
  readonly expectGoals: (results: readonly Result[]) => void;
}

/** Returns QUORATE_SEED, or 1 if it isn't set. Throws if it's invalid. */
export function seedOfRun(): number {
  const text = process.env["QUORATE_SEED"] || "1";
  // Allow up to eight digits, which is enough for a date and keeps every seed below
  // `Number.MAX_SAFE_INTEGER`.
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

/**
 * Returns consecutive seeds that aren't affected by QUORATE_SEED. Use these if a test depends on
 * hitting a particular case.
 */
export function pinnedSeeds(count: number, first = 1): readonly number[] {
  return Array.from({ length: count }, (_, offset) => first + offset);
}

/**
 * Calls `run` with each seed, and then passes the results to `expectGoals`, which checks that the
 * runs covered the cases that the test is meant to exercise. Nightly runs use different seeds every
 * day, so they can miss a case by chance. When that happens, we run the default seeds and check
 * their results instead. An error thrown by `run` always fails the test.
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

// Tests that QUORATE_SEED changes every test's seeds without making the coverage goals flaky.
import { afterEach, expect, test, vi } from "vitest";
import { chooseNightlySeed, pinnedSeeds, search, seedOfRun, seedsOf } from "../src/seeds.ts";

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** Starts a search with two seeds, which only reaches its goal if it runs the `wanted` seed. */
function searchFor(wanted: number) {
  vi.spyOn(console, "log").mockReturnValue();
  const run = vi.fn<(seed: number) => number>((seed) => seed);
  const expectGoals = (results: readonly number[]) => expect(results).toContain(wanted);
  return { done: search({ seeds: seedsOf(2), run, expectGoals }), run };
}

test.each([undefined, "", "1"])(
  "searches use their default seeds if QUORATE_SEED is %j",
  (text) => {
    vi.stubEnv("QUORATE_SEED", text);
    expect(seedsOf(2, 9000)).toEqual([9000, 9001]);
  },
);

test("the next QUORATE_SEED moves a search by a million seeds, unless it's pinned", () => {
  vi.stubEnv("QUORATE_SEED", "2");
  expect(seedsOf(2)).toEqual([1_000_001, 1_000_002]);
  expect(pinnedSeeds(2)).toEqual([1, 2]);
});

test.each(["today", "0", "-1", "1.5", "1e3", "100000000"])("the seed %j is rejected", (text) => {
  vi.stubEnv("QUORATE_SEED", text);
  expect(seedOfRun).toThrow(`QUORATE_SEED is "${text}". Set it to a whole number`);
});

test("a nightly run keeps its starting date as the seed after midnight", () => {
  vi.stubEnv("QUORATE_SEED", undefined);
  expect(chooseNightlySeed(new Date("2027-01-04T23:59Z"))).toBe(20_270_104);
  expect(chooseNightlySeed(new Date("2027-01-05T00:01Z"))).toBe(20_270_104);
});

test("an explicit seed takes precedence over the date", () => {
  vi.stubEnv("QUORATE_SEED", "7");
  expect(chooseNightlySeed()).toBe(7);
});

test.each([
  { what: "stops if the new seeds reach its goal", wanted: 1_000_002, more: [] },
  { what: "falls back on the default seeds for a missed goal", wanted: 2, more: [1, 2] },
])("a search $what", async ({ wanted, more }) => {
  vi.stubEnv("QUORATE_SEED", "2");
  const { done, run } = searchFor(wanted);
  await done;
  expect(run.mock.calls.flat()).toEqual([1_000_001, 1_000_002, ...more]);
});

test.each(["1", "2"])("a goal that no seed reaches fails with QUORATE_SEED=%s", async (text) => {
  vi.stubEnv("QUORATE_SEED", text);
  await expect(searchFor(3).done).rejects.toThrow("to include 3");
});

test("a new seed that finds a bug fails the search, even if the default seeds pass", async () => {
  vi.stubEnv("QUORATE_SEED", "2");
  const run = (seed: number) => expect(seed).toBe(1);
  await expect(search({ seeds: seedsOf(1), run, expectGoals: () => {} })).rejects.toThrow(
    "1000001",
  );
});

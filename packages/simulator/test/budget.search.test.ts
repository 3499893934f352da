// Runs the large set of seeds that every change has to pass. Between them, these seeds cover every
// kind of fault and every rare situation that we track. Deep runs use many more seeds.
import { byDepth } from "@quorate/repo/depth";
import { moveSeed } from "@quorate/repo/seeds";
import { afterAll, expect, test } from "vitest";
import { addTotals, type CliTotals, missedGoals } from "../src/cli/totals.ts";
import { runProgramWith } from "./support/run-program.ts";

const isDeep = byDepth({ normal: false, deep: true });
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

const FIRST_SHORT_SEED = 1_000_000;
/** Together, this many default seeds are known to reach every goal. */
const PINNED_SEEDS = 1_400;
const BATCH_SEEDS = 50;

/** In a large young generation, most objects are garbage before a collection copies them. */
const nodeFlags = ["--min-semi-space-size=64", "--max-semi-space-size=64"];

/** The totals of all tests in this file. */
const all = { seeds: 0, simulatedMs: 0 };

async function run(...args: readonly string[]): Promise<CliTotals> {
  const allArgs = ["-o", "json", ...args];
  const { code, stdout, stderr } = await runProgramWith({ nodeFlags }, "src/cli.ts", allArgs);
  // Show stderr on a failure, because it has the failed seeds.
  expect({ code, stderr: code === 0 ? "" : stderr }).toEqual({ code: 0, stderr: "" });
  const totals = JSON.parse(stdout) as CliTotals;
  all.seeds += totals.seeds;
  all.simulatedMs += totals.simulatedMs;
  return totals;
}

/**
 * Returns the faults and situations that never occurred in any run. The nightly seeds can miss a
 * rare case by chance, so if anything is missing from `soFar`, we first try to reach it with the
 * default seeds.
 */
async function unreachableGoals(soFar: CliTotals): Promise<readonly string[]> {
  let totals = soFar;
  const missed = () => missedGoals(totals, { least: 1, hasBuilds: false });
  for (let done = 0; done < PINNED_SEEDS && missed().length > 0; done += BATCH_SEEDS) {
    const batch = [`--first=${FIRST_SHORT_SEED + done}`, `--seeds=${BATCH_SEEDS}`];
    console.log(`Running ${batch.join(" ")} to reach these goals: ${missed().join(", ")}`);
    totals = addTotals(totals, await run(...batch));
  }
  return missed();
}

afterAll(() =>
  console.log(
    `${all.seeds} seeds, ${(all.simulatedMs / HOUR_MS).toFixed(1)} cluster-hours simulated`,
  ),
);

test("no property fails in many short runs with busy clients and all kinds of faults", async () => {
  const seeds = byDepth({ normal: 50, deep: 470, deepest: PINNED_SEEDS });
  const totals = await run(`--first=${moveSeed(FIRST_SHORT_SEED)}`, `--seeds=${seeds}`);
  expect(totals.seeds).toBe(seeds);
  expect(totals.reruns).toBeGreaterThan(0);
  expect(isDeep ? await unreachableGoals(totals) : []).toEqual([]);
});

test("no property fails in long runs", async () => {
  const seeds = byDepth({ normal: 2, deep: 50, deepest: 150 });
  const long = ["--duration-ms", String(5 * MINUTE_MS), "--think-ms", "4000"];
  const totals = await run(`--first=${moveSeed(2_000_000)}`, `--seeds=${seeds}`, ...long);
  expect(totals.seeds).toBe(seeds);
  expect(totals.simulatedMs).toBeGreaterThan(seeds * 5 * MINUTE_MS);
});

test(`the runs add up to ${isDeep ? "at least 500 seeds and five cluster-hours" : "a sample"}`, () => {
  expect(all.seeds).toBeGreaterThan(byDepth({ normal: 50, deep: 500, deepest: 1_500 }));
  expect(all.simulatedMs).toBeGreaterThan(
    byDepth({ normal: 0.25, deep: 5, deepest: 15 }) * HOUR_MS,
  );
});

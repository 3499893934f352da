// The large set of seeds that every change must pass. Together, the runs include every kind of
// fault and every rare situation. All seeds run in a deep search, and otherwise a sample.
import { byDepth } from "@quorate/repo/depth";
import { afterAll, expect, test } from "vitest";
import type { CliTotals } from "../src/cli/totals.ts";
import { runProgramWith } from "./support/run-program.ts";

const isDeep = byDepth({ normal: false, deep: true });
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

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

afterAll(() =>
  console.log(
    `${all.seeds} seeds, ${(all.simulatedMs / HOUR_MS).toFixed(1)} cluster-hours simulated`,
  ),
);

test("no property fails in many short runs with busy clients and all kinds of faults", async () => {
  const seeds = byDepth({ normal: 50, deep: 1_400 });
  const totals = await run(
    "--first",
    "1000000",
    "--seeds",
    String(seeds),
    "--goals",
    byDepth({ normal: "0", deep: "1" }),
  );
  expect(totals.seeds).toBe(seeds);
  expect(totals.reruns).toBeGreaterThan(0);
});

test("no property fails in long runs", async () => {
  const seeds = byDepth({ normal: 2, deep: 150 });
  const long = ["--duration-ms", String(5 * MINUTE_MS), "--think-ms", "4000"];
  const totals = await run("--first", "2000000", "--seeds", String(seeds), ...long);
  expect(totals.seeds).toBe(seeds);
  expect(totals.simulatedMs).toBeGreaterThan(seeds * 5 * MINUTE_MS);
});

test(`the runs add up to ${isDeep ? "1,500 seeds and fifteen cluster-hours" : "a sample"}`, () => {
  expect(all.seeds).toBeGreaterThan(byDepth({ normal: 50, deep: 1_500 }));
  expect(all.simulatedMs).toBeGreaterThan(byDepth({ normal: 0.25, deep: 15 }) * HOUR_MS);
});

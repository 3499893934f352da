// The call layer and the engine for tables follow the specification, step by step.
import { moveSeed } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import {
  countGoals,
  describeGoals,
  findDifference,
  missedGoals,
} from "../../../src/specification/comparison.ts";
import { effects } from "../../../src/specification/effects/comparison.ts";
import type { State } from "../../../src/specification/effects/trace.ts";
import { importWithMistake } from "../../../src/specification/planted.ts";
import { simulate } from "../../../src/specification/quint.ts";
import { mistakesInCode } from "./mistakes.ts";

// Always run the default seed, even if QUORATE_SEED selects another one as well. The default is the
// only seed that's known to reach every coverage goal and catch every injected bug.
const pinned = simulate<State>(effects.simulation);
const seed = moveSeed(effects.simulation.seed);
const moved =
  seed === effects.simulation.seed ? [] : [simulate<State>({ ...effects.simulation, seed })];
const runs = [pinned, ...moved];

test("the runs keep the properties", () => {
  expect(runs.flatMap(({ violated }) => violated)).toEqual([]);
});

test("the runs reach every goal", async ({ annotate }) => {
  const counts = countGoals(effects.goals, pinned.traces);
  await annotate(describeGoals(counts));
  expect(missedGoals(counts)).toEqual([]);
});

test("the code follows every run", async () => {
  const traces = runs.flatMap((run) => run.traces);
  expect(await findDifference(effects, traces)).toBeUndefined();
});

test.for(Object.entries(mistakesInCode))("the code differs if %s", async ([, mistake]) => {
  const url = import.meta.resolve("../../../src/specification/effects/comparison.ts");
  const copy = await importWithMistake<{ effects: typeof effects }>(url, mistake);
  expect(await findDifference(copy.effects, pinned.traces)).toContain("specification:");
});

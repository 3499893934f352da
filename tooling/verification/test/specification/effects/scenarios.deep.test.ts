// The properties are strong enough: without any one rule, the specification violates one of them.
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { findDifference } from "../../../src/specification/comparison.ts";
import { effects } from "../../../src/specification/effects/comparison.ts";
import type { State } from "../../../src/specification/effects/trace.ts";
import { copyWithMistake } from "../../../src/specification/planted.ts";
import { simulate } from "../../../src/specification/quint.ts";
import { findsViolation } from "../../../src/specification/violation.ts";
import { mistakesInSpecification } from "./mistakes.ts";

const folder = dirname(effects.simulation.file);

test("the scenarios keep the properties, and the code follows them to their ends", async () => {
  const file = join(folder, "scenarios.qnt");
  const simulation = { ...effects.simulation, file, init: "anyScenario", runs: 20 };
  const { traces, violated } = simulate<State & { script: unknown[] }>(simulation);
  const scripts = new Set(traces.map(([initial]) => JSON.stringify(initial?.script)));
  const scenarios = new Set(Object.values(mistakesInSpecification).map((each) => each.scenario));
  expect(violated).toEqual([]);
  expect(scripts.size).toBe(scenarios.size);
  expect(traces.flatMap((trace) => trace.at(-1)?.script)).toEqual([]);
  expect(await findDifference<State>(effects, traces)).toBeUndefined();
});

test.for(Object.entries(mistakesInSpecification))("a property fails if %s", async ([, mistake]) => {
  using copy = copyWithMistake(folder, mistake);
  const isViolated = await findsViolation({
    ...effects.simulation,
    file: join(copy.path, "scenarios.qnt"),
    init: mistake.scenario,
    invariants: [mistake.violates],
    runs: 1,
  });
  expect(isViolated).toBe(true);
});

test("a mistake that Quint cannot read does not count as found", async () => {
  using copy = copyWithMistake(folder, { file: "leader.qnt", correct: "= 2", wrong: "= two" });
  const simulation = { ...effects.simulation, file: join(copy.path, "scenarios.qnt") };
  await expect(findsViolation(simulation)).rejects.toThrow("Name 'two' not found");
});

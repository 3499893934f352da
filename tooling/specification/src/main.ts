// The long form of the comparisons: `pnpm specification [NAME…] [--first SEED] [--seeds COUNT]`.
// It repeats the simulation of the tests with other seeds, and fails at a violated invariant, a
// difference, or a goal that no run has reached.

import { parseArgs } from "node:util";
import {
  type Comparison,
  countGoals,
  describeGoals,
  findDifference,
  missedGoals,
} from "./comparison.ts";
import { effects } from "./effects/comparison.ts";
import { type Simulated, simulate } from "./quint.ts";
import { raft } from "./raft/comparison.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { first: { type: "string", default: "1" }, seeds: { type: "string" } },
});

/** Each default number of seeds takes three to four minutes. */
const longForms = new Map([
  ["raft", () => runSeeds("raft", raft, 12)],
  ["effects", () => runSeeds("effects", effects, 10)],
]);

for (const name of positionals.length > 0 ? positionals : longForms.keys()) {
  const run = longForms.get(name);
  if (run === undefined) {
    const names = [...longForms.keys()].join(", ");
    throw new Error(`There is no specification "${name}". Choose from: ${names}.`);
  }
  const hasPassed = await run();
  if (!hasPassed) process.exitCode = 1;
}

async function runSeeds<State>(
  name: string,
  comparison: Comparison<State>,
  defaultSeeds: number,
): Promise<boolean> {
  const first = wholeNumber("--first", values.first);
  const seeds = wholeNumber("--seeds", values.seeds ?? String(defaultSeeds));
  const total = { runs: 0, steps: 0, violations: 0, differences: 0 };
  const goals = new Map<string, number>();
  for (const [label, { traces, violated }] of simulations(comparison, { first, seeds })) {
    const difference = await findDifference(comparison, traces);
    if (violated.length > 0) console.log(`${name}, ${label}: violates ${violated.join(", ")}`);
    if (difference !== undefined) console.log(`${name}, ${label}: ${difference}`);
    total.runs += traces.length;
    total.steps += traces.reduce((sum, trace) => sum + trace.length - 1, 0);
    total.violations += violated.length;
    total.differences += difference === undefined ? 0 : 1;
    for (const [goal, count] of countGoals(comparison.goals, traces)) {
      goals.set(goal, count + (goals.get(goal) ?? 0));
    }
  }
  const reached = goals.size - missedGoals(goals).length;
  const figures = Object.entries(total).map(([noun, count]) => `${count} ${noun}`);
  console.log(`${name}: ${figures.join(", ")}, ${reached} of ${goals.size} goals reached`);
  console.log(describeGoals(goals));
  return total.violations === 0 && total.differences === 0 && reached === goals.size;
}

function* simulations<State>(
  comparison: Comparison<State>,
  { first, seeds }: { readonly first: number; readonly seeds: number },
): Generator<readonly [label: string, Simulated<State>]> {
  if (comparison.runStories !== undefined) yield ["stories", comparison.runStories()];
  for (let seed = first; seed < first + seeds; seed += 1) {
    yield [`seed ${seed}`, simulate<State>({ ...comparison.simulation, seed })];
  }
}

function wholeNumber(option: string, text: string): number {
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new Error(`${option} is "${text}". Pass a whole number from 1.`);
}

// Entry point for `pnpm specification [NAME…] [--first SEED] [--seeds COUNT]`, which runs the same
// comparisons as the tests but with more seeds. It fails if an invariant is violated, if the code
// diverges from the specification, or if a goal is never reached.

import { Argument, Command, InvalidArgumentError } from "commander";
import { dateAndCommit } from "../date-and-commit.ts";
import {
  type Comparison,
  countGoals,
  describeGoals,
  describeSteps,
  findDifference,
  missedGoals,
} from "./comparison.ts";
import { effects } from "./effects/comparison.ts";
import { type Simulated, simulate } from "./quint.ts";
import { raft } from "./raft/comparison.ts";

/** With the default number of seeds, each comparison takes three to four minutes. */
const longForms = new Map([
  ["raft", () => runSeeds("raft", raft, 12)],
  ["effects", () => runSeeds("effects", effects, 10)],
]);

const names = [...longForms.keys()];
const command = new Command("pnpm specification")
  .description("Generates random runs from the specifications and checks the code against them.")
  .addArgument(new Argument("[name...]", "specifications to run (default: all)").choices(names))
  .option("--first <seed>", "first seed to use", wholeNumber, 1)
  .option("--seeds <count>", "number of seeds (default: enough for a few minutes)", wholeNumber)
  .showHelpAfterError()
  .parse();

console.log(dateAndCommit(import.meta.dirname));
for (const [name, run] of longForms) {
  if (command.args.length > 0 && !command.args.includes(name)) continue;
  const hasPassed = await run();
  if (!hasPassed) process.exitCode = 1;
}

async function runSeeds<State>(
  name: string,
  comparison: Comparison<State>,
  defaultSeeds: number,
): Promise<boolean> {
  const { first, seeds = defaultSeeds } = command.opts<{ first: number; seeds?: number }>();
  const total = { runs: 0, steps: 0, violations: 0, differences: 0 };
  const goals = new Map<string, number>();
  for (const [label, { traces, violated }] of simulations(comparison, { first, seeds })) {
    console.error(`${name}, ${label}: comparing ${traces.length} runs`);
    const difference = await findDifference(comparison, traces);
    if (violated.length > 0) {
      const steps = describeSteps(comparison, traces[0]?.slice(1) ?? []);
      console.log(`${name}, ${label}: these steps violate ${violated.join(", ")}:\n${steps}`);
    }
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
  const figures = Object.entries(total).map(([noun, count]) => `${noun} ${count}`);
  console.log(`${name}: ${figures.join(", ")}, goals reached ${reached} of ${goals.size}`);
  console.log(`  steps  goal\n${describeGoals(goals)}`);
  if (reached < goals.size) {
    console.log(
      "The check failed because some goals were never reached. Try increasing `--seeds`.",
    );
  }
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

function wholeNumber(text: string): number {
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new InvalidArgumentError("Expected a positive integer.");
}

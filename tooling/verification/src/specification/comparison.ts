// Repeats the runs of a specification with the real code, and compares both after every step.
// A difference is a defect of one of the two.

import { inspect, isDeepStrictEqual } from "node:util";
import type { Simulated, Simulation } from "./quint.ts";

/** The states of one run, beginning with the initial state. */
export type Trace<State> = readonly State[];

/** The real code in one run. */
export type System<State> = {
  /** Repeats the step that has led the specification to `state`. */
  perform(state: State): void | Promise<void>;
  /** Returns the observable state, in the form of `Comparison.expected`. */
  view(): unknown;
};

/** Rare situations by name. Each function returns true for a step that reaches its situation. */
export type Goals<State> = Readonly<Record<string, (before: State, after: State) => boolean>>;

export type Comparison<State> = {
  /** The simulation of the tests. The long form repeats it with other seeds. */
  readonly simulation: Simulation;
  /** Returns planned runs for the goals that random runs rarely reach. */
  readonly runStories?: () => Simulated<State>;
  readonly goals: Goals<State>;
  /** Starts the real code in the initial state of a run. */
  readonly start: (initial: State) => System<State> | Promise<System<State>>;
  /** Returns the view that the real code must have in this state. */
  readonly expected: (state: State) => unknown;
  /** Returns one line about the step that has led to this state. */
  readonly describeStep: (state: State) => string;
};

/** Returns a report of the first difference, or undefined if the code follows all traces. */
export async function findDifference<State>(
  comparison: Comparison<State>,
  traces: readonly Trace<State>[],
): Promise<string | undefined> {
  for (const [run, [initial, ...states]] of traces.entries()) {
    if (initial === undefined) continue;
    const system = await comparison.start(initial);
    for (const [at, state] of states.entries()) {
      const lines = await differencesAfterStep(system, state, comparison.expected(state));
      if (lines.length === 0) continue;
      const steps = describeSteps(comparison, states.slice(0, at + 1));
      return [`Run ${run + 1} differs after these steps:`, steps, ...lines].join("\n");
    }
  }
  return undefined;
}

/** Returns a numbered line for the step that has led to each of these states. */
export function describeSteps<State>(comparison: Comparison<State>, states: Trace<State>): string {
  return states.map((state, at) => `  ${at + 1}. ${comparison.describeStep(state)}`).join("\n");
}

/** Returns for each goal the number of steps that reach it. */
export function countGoals<State>(
  goals: Goals<State>,
  traces: readonly Trace<State>[],
): Map<string, number> {
  const steps = traces.flatMap(stepsOf);
  const counts = new Map<string, number>();
  for (const [name, isReached] of Object.entries(goals)) {
    counts.set(name, steps.filter(([before, after]) => isReached(before, after)).length);
  }
  return counts;
}

export function describeGoals(counts: ReadonlyMap<string, number>): string {
  return [...counts].map(([name, count]) => `${String(count).padStart(7)}  ${name}`).join("\n");
}

export function missedGoals(counts: ReadonlyMap<string, number>): string[] {
  return [...counts].filter(([, count]) => count === 0).map(([name]) => name);
}

function stepsOf<State>(trace: Trace<State>): (readonly [before: State, after: State])[] {
  return trace.flatMap((after, at) => {
    const before = trace[at - 1];
    return before === undefined ? [] : [[before, after] as const];
  });
}

async function differencesAfterStep<State>(
  system: System<State>,
  state: State,
  expected: unknown,
): Promise<string[]> {
  try {
    await system.perform(state);
    return differences("", expected, system.view());
  } catch (error) {
    return [`The code throws ${inspect(error)}`];
  }
}

/** Names only the parts that differ, because a whole view is too large to read. */
function differences(path: string, expected: unknown, found: unknown): string[] {
  if (isDeepStrictEqual(expected, found)) return [];
  const parts = differencesOfParts(path, expected, found);
  if (parts.length > 0) return parts;
  return [
    `At ${path || "the top"}:`,
    `  specification: ${show(expected)}`,
    `  code:          ${show(found)}`,
  ];
}

function differencesOfParts(path: string, expected: unknown, found: unknown): string[] {
  if (!isRecord(expected) || !isRecord(found)) return [];
  const keys = [...new Set([...Object.keys(expected), ...Object.keys(found)])];
  return keys.flatMap((key) => differences(`${path}.${key}`, expected[key], found[key]));
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function show(value: unknown): string {
  return inspect(value, { depth: Infinity, breakLength: Infinity, compact: true });
}

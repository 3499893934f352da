// Replays a specification's traces against the real code and compares their states after every
// step. Any mismatch means that either the code or the specification has a bug.

import { inspect, isDeepStrictEqual } from "node:util";
import type { Simulated, Simulation } from "./quint.ts";

/** The sequence of states in one run, starting with the initial state. */
export type Trace<State> = readonly State[];

/** An instance of the real code, used to replay one run. */
export type System<State> = {
  /** Replays the step that took the specification to `state`. */
  perform(state: State): void | Promise<void>;
  /** Returns the observable state, in the same shape as `Comparison.expected` returns. */
  view(): unknown;
};

/**
 * Rare situations that the runs should cover, keyed by name. Each predicate returns true if a step
 * reaches that situation.
 */
export type Goals<State> = Readonly<Record<string, (before: State, after: State) => boolean>>;

export type Comparison<State> = {
  /** The simulation that the tests run. `pnpm specification` repeats it with more seeds. */
  readonly simulation: Simulation;
  /** Returns scripted runs that cover the goals that random runs rarely reach. */
  readonly runStories?: () => Simulated<State>;
  readonly goals: Goals<State>;
  /** Starts the real code in a run's initial state. */
  readonly start: (initial: State) => System<State> | Promise<System<State>>;
  /** Returns the view that the real code should produce when the specification is in `state`. */
  readonly expected: (state: State) => unknown;
  /** Returns a one-line description of the step that led to `state`. */
  readonly describeStep: (state: State) => string;
};

/** Returns a report on the first mismatch, or undefined if the code matches every trace. */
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
      return [
        `In run ${run + 1}, the code diverged from the specification after these steps:`,
        steps,
        ...lines,
      ].join("\n");
    }
  }
  return undefined;
}

/** Formats the steps that led to `states` as a numbered list. */
export function describeSteps<State>(comparison: Comparison<State>, states: Trace<State>): string {
  return states.map((state, at) => `  ${at + 1}. ${comparison.describeStep(state)}`).join("\n");
}

/** Counts how many steps reach each goal. */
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
    return [`The code threw ${inspect(error)}`];
  }
}

/** Lists only the fields that differ, because the full view is too large to read. */
function differences(path: string, expected: unknown, found: unknown): string[] {
  if (isDeepStrictEqual(expected, found)) return [];
  const parts = differencesOfParts(path, expected, found);
  if (parts.length > 0) return parts;
  return [
    `At ${path || "the top level"}:`,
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

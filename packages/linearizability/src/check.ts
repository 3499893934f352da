// `checkHistory`, the entry to the checker. It pairs events into operations and splits them by key
// (pairing.ts), searches each key for a valid order (search/), and explains a violation
// (counterexample.ts).

import { checkArgument, isObject } from "./arguments.ts";
import { type Counterexample, explain } from "./counterexample.ts";
import { HistoryError, type HistoryEvent } from "./history.ts";
import type { Model } from "./model.ts";
import { pairOperations, type Part, partsOf } from "./pairing.ts";
import { Decision } from "./search/decision.ts";
import { buildProblem } from "./search/problem.ts";

/** The limits of a check. A history that exceeds them is undecided, which is not a pass. */
export type CheckOptions = {
  /** Search steps over all keys, above 0. Default: no limit. */
  readonly maxSteps?: number;
  /** Time for the search in ms, from 0. Default 60,000. */
  readonly maxMs?: number;
  /** Estimated memory of the searches of all keys together, in bytes, above 0. Default 1 GiB. */
  readonly maxBytes?: number;
  /**
   * Additional time for shrinking a counterexample in ms, from 0. With 0, the counterexample is not
   * shrunk. Default 5000.
   */
  readonly shrinkMs?: number;
  /** Returns the time in ms. Default: `performance.now`. */
  readonly now?: () => number;
};

/** The part of a result that every verdict has. */
export type CheckDetails = {
  /** Operations in the history, including those that the model ignores. */
  readonly operations: number;
  /** Keys in the history; 1 for a history without keys. */
  readonly keys: number;
  /** Time taken, in ms. */
  readonly ms: number;
};

/** The verdict, with a counterexample if the history is not linearizable. */
export type CheckResult =
  | (CheckDetails & { readonly verdict: "linearizable" })
  | (CheckDetails & {
      readonly verdict: "not-linearizable";
      readonly counterexample: Counterexample;
    })
  | (CheckDetails & {
      readonly verdict: "undecided";
      /** The limit that ended the search first. */
      readonly limit: "steps" | "time" | "memory";
      /** How many keys were not decided. */
      readonly undecidedKeys: number;
    });

const firstSliceSteps = 2000;
const longestSliceSteps = 32_000;

/**
 * Checks whether a history is linearizable for a model. Throws `HistoryError` if the history is
 * malformed.
 *
 * The keys are searched in turns, so a violation on one key is found even if another key takes
 * long. The first violation ends the check.
 */
export function checkHistory<State>(
  history: readonly HistoryEvent[],
  model: Model<State>,
  options: CheckOptions = {},
): CheckResult {
  if (!Array.isArray(history)) {
    throw new HistoryError(1, `the history is ${typeof history}, not an array of events`);
  }
  checkArgument(typeof model?.step === "function", "model must be a model, such as register()");
  checkArgument(isObject(options), "options must be an object");
  const now = options.now ?? (() => performance.now());
  const startedAt = now();
  const operations = pairOperations(history, model);
  const parts = partsOf(operations, model);
  const details = () => ({
    operations: operations.length,
    keys: parts.length,
    ms: Math.round(now() - startedAt),
  });
  const deadline = startedAt + limitOf("maxMs", options.maxMs ?? 60_000, 0);
  const result = searchInTurns(parts, model, {
    maxSteps: limitOf("maxSteps", options.maxSteps ?? Infinity, 1),
    maxBytes: limitOf("maxBytes", options.maxBytes ?? 2 ** 30, 1),
    hasTime: () => now() < deadline,
  });
  if (result.verdict !== "not-linearizable") return { ...result, ...details() };
  const shrinkDeadline = now() + limitOf("shrinkMs", options.shrinkMs ?? 5000, 0);
  const counterexample = explain(model, result.part, () => now() < shrinkDeadline);
  return { verdict: result.verdict, ...details(), counterexample };
}

type Limits = {
  readonly maxSteps: number;
  readonly maxBytes: number;
  readonly hasTime: () => boolean;
};

function searchInTurns<State>(
  parts: readonly Part[],
  model: Model<State>,
  { maxSteps, maxBytes, hasTime }: Limits,
) {
  const running = new Map<Part, Decision>();
  let undecidedKeys = parts.length;
  let steps = 0;
  const undecided = (limit: "steps" | "time" | "memory") =>
    ({ verdict: "undecided", limit, undecidedKeys }) as const;
  for (let slice = firstSliceSteps; ; slice = Math.min(longestSliceSteps, slice * 2)) {
    for (const part of slice === firstSliceSteps ? parts : running.keys()) {
      if (steps >= maxSteps) return undecided("steps");
      if (!hasTime()) return undecided("time");
      // A part is prepared only at its first turn. Most parts are decided in that turn, so few are
      // in memory at the same time.
      const decision = running.get(part) ?? new Decision(buildProblem(model, part.relevant));
      const stepsBefore = decision.steps;
      const verdict = decision.run(Math.min(slice, maxSteps - steps));
      steps += decision.steps - stepsBefore;
      if (verdict === "not-linearizable") return { verdict, part };
      if (verdict === "running") running.set(part, decision);
      else {
        running.delete(part);
        undecidedKeys -= 1;
      }
      giveUpLargest(running, maxBytes);
    }
    if (undecidedKeys === 0) return { verdict: "linearizable" } as const;
    if (running.size === 0) return undecided("memory");
  }
}

/**
 * Abandons the largest search if all searches together exceed `maxBytes`. Its key stays undecided.
 * The other searches continue, because they may still find a violation.
 */
function giveUpLargest(running: Map<Part, Decision>, maxBytes: number): void {
  const totalBytes = [...running.values()].reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  if (totalBytes <= maxBytes) return;
  const [largest] = [...running].reduce((one, other) =>
    other[1].sizeBytes > one[1].sizeBytes ? other : one,
  );
  running.delete(largest);
}

function limitOf(name: string, value: number, least: number): number {
  checkArgument(
    typeof value === "number" && value >= least,
    `${name} is ${value}: give at least ${least}`,
  );
  return value;
}

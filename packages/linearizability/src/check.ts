// Implements `checkHistory`, the checker's entry point. It pairs events into operations and groups
// them by key (pairing.ts), searches for a valid order for each key (search/), and explains any
// violation it finds (counterexample.ts).

import { checkArgument, isObject } from "./arguments.ts";
import { type Counterexample, explain } from "./counterexample.ts";
import { HistoryError, type HistoryEvent } from "./history.ts";
import type { Model } from "./model.ts";
import { pairOperations, type Part, partsOf } from "./pairing.ts";
import { Decision } from "./search/decision.ts";
import { buildProblem } from "./search/problem.ts";

/**
 * Resource limits for a check. If a limit is exceeded, the verdict is `undecided`, which you
 * shouldn't treat as a pass.
 */
export type CheckOptions = {
  /**
   * The maximum number of search steps across all keys. Must be at least 1. Unlimited by default.
   */
  readonly maxSteps?: number;
  /** The time limit for the search, in milliseconds. Must not be negative. Defaults to 60,000. */
  readonly maxMs?: number;
  /**
   * The limit on estimated memory use across all keys, in bytes. Must be at least 1. Defaults to 1
   * GiB.
   */
  readonly maxBytes?: number;
  /**
   * Extra time to spend shrinking a counterexample, in milliseconds, or 0 to disable shrinking.
   * Must not be negative. Defaults to 5000.
   */
  readonly shrinkMs?: number;
  /** Returns the current time in milliseconds. Defaults to `performance.now`. */
  readonly now?: () => number;
};

/** Statistics that are included in every result, whatever the verdict. */
export type CheckDetails = {
  /** The number of operations in the history, including any that the model ignores. */
  readonly operations: number;
  /** The number of distinct keys in the history, or 1 if it doesn't use keys. */
  readonly keys: number;
  /** How long the check took, in milliseconds. */
  readonly ms: number;
};

/** The checker's verdict, along with a counterexample if the history isn't linearizable. */
export type CheckResult =
  | (CheckDetails & { readonly verdict: "linearizable" })
  | (CheckDetails & {
      readonly verdict: "not-linearizable";
      readonly counterexample: Counterexample;
    })
  | (CheckDetails & {
      readonly verdict: "undecided";
      /** The limit that stopped the search. */
      readonly limit: "steps" | "time" | "memory";
      /** The number of keys that were still undecided when the search stopped. */
      readonly undecidedKeys: number;
    });

const firstSliceSteps = 2000;
const longestSliceSteps = 32_000;

/**
 * Checks whether a history is linearizable with respect to a model. Throws `HistoryError` if the
 * history is malformed.
 *
 * Keys are searched round-robin, so one slow key won't prevent a violation from being found on
 * another. The check stops at the first violation.
 *
 * @category Start here
 */
export function checkHistory<State>(
  history: readonly HistoryEvent[],
  model: Model<State>,
  options: CheckOptions = {},
): CheckResult {
  if (!Array.isArray(history)) {
    throw new HistoryError(1, `the history must be an array of events, but got ${typeof history}`);
  }
  checkArgument(typeof model?.step === "function", "`model` must be a model, such as `register()`");
  checkArgument(isObject(options), "`options` must be an object");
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
      // Don't build a part's search until its first turn. Most parts are decided within that turn,
      // so only a few need to be in memory at once.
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
 * If total memory use exceeds `maxBytes`, abandons the largest search and leaves its key undecided.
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
    `\`${name}\` must be at least ${least}, but got ${value}`,
  );
  return value;
}

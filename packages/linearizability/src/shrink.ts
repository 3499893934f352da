// Reduces a violation to the operations that contradict each other.
//
// An operation with an effect cannot simply be removed: without a write, every read of its value
// would look wrong. So it is made optional, and may or may not have taken effect. The operations
// that still contradict each other while all others are optional are the core of the
// counterexample.

import type { Operation } from "./history.ts";
import type { Model } from "./model.ts";
import { isIgnored } from "./pairing.ts";
import { decide } from "./search/decision.ts";
import type { Searched } from "./search/problem.ts";

/**
 * The steps for one attempt to shrink. If an attempt needs more, its operations stay in the core.
 */
const stepsPerAttempt = 30_000;

type Shrunk = {
  /** The operations that contradict each other, in the order of their calls. */
  readonly core: readonly Operation[];
  /** The other operations, made optional. Operations without an effect are dropped. */
  readonly optional: readonly Searched[];
  /** Whether no single operation of the core can be made optional as well. */
  readonly isMinimal: boolean;
};

/** Shrinks operations that are not linearizable, until no more can be omitted or time runs out. */
export function shrink<State>(
  model: Model<State>,
  operations: readonly Operation[],
  hasTime: () => boolean,
): Shrunk {
  let core = operations.filter((each) => each.completion.kind !== "unknown");
  const fails = (attempt: readonly Operation[]): boolean => {
    const weakened = [...attempt, ...optionalBeside(model, operations, attempt)];
    return decide(model, weakened, stepsPerAttempt) === "not-linearizable";
  };
  let chunk = Math.ceil(core.length / 2);
  let isMinimal = core.length <= 1;
  while (chunk > 0 && !isMinimal && hasTime()) {
    const before = core.length;
    for (let end = core.length; end > 0 && hasTime(); end -= chunk) {
      const attempt = [...core.slice(0, Math.max(0, end - chunk)), ...core.slice(end)];
      if (fails(attempt)) core = attempt;
    }
    isMinimal = chunk === 1 && core.length === before && hasTime();
    // Repeat with single operations until a whole round removes none, because each removal may
    // enable another.
    chunk = chunk === 1 ? 1 : Math.ceil(chunk / 2);
  }
  return { core, optional: optionalBeside(model, operations, core), isMinimal };
}

function optionalBeside<State>(
  model: Model<State>,
  operations: readonly Operation[],
  core: readonly Operation[],
): readonly Searched[] {
  const kept = new Set(core);
  return operations
    .filter((each) => !kept.has(each) && !(model.isReadOnly?.(each) ?? false))
    .map((each): Searched => {
      const until = each.returned === undefined ? {} : { until: each.returned };
      return { ...each, ...until, completion: { kind: "unknown" }, returned: undefined };
    })
    .filter((each) => !isIgnored(model, each));
}

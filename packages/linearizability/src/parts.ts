// Splits a history into parts and checks them separately: it is linearizable exactly if each part is (locality, Herlihy and
// Wing).

import type { Action, HistoryKey, Operation } from "./history.ts";
import type { Model } from "./model.ts";

/** The operations on one key. */
export type Part = {
  readonly key: HistoryKey | undefined;
  /** All of them, in the order of their calls. */
  readonly all: readonly Operation[];
  /** Those that the model does not ignore. */
  readonly relevant: readonly Operation[];
};

/** Splits operations by the model's partition; parts come in the order of their first calls. */
export function partsOf<State>(operations: readonly Operation[], model: Model<State>): readonly Part[] {
  const byKey = new Map<HistoryKey | undefined, Operation[]>();
  for (const operation of operations) {
    const key = model.partition === undefined ? operation.key : model.partition(operation);
    const part = byKey.get(key);
    if (part === undefined) byKey.set(key, [operation]);
    else part.push(operation);
  }
  return [...byKey].map(([key, all]) => ({ key, all, relevant: all.filter((each) => !isIgnored(model, each)) }));
}

/** Whether the model ignores an operation; see `Model.ignores`. */
export function isIgnored<State>(model: Model<State>, action: Action): boolean {
  return model.ignores?.(action) ?? action.outcome.kind === "fail";
}

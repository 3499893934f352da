// A model of a counter that supports fetch-and-add and read.
//
// The returned values almost completely determine the order of the additions. Additions with
// unknown outcomes are only tried in combinations that add up to a value that another operation
// observed.

import { checkArgument } from "../arguments.ts";
import type { Action, Operation } from "../history.ts";
import { canonicalText, isList, type Json } from "../json.ts";
import { type Hints, type Model, problemWithReadInput } from "../model.ts";
import { subsetsWithSum } from "./subset-sums.ts";

/**
 * Creates a model of a counter that starts at `initial`. All values must be safe integers.
 *
 * - `add` takes a delta and returns `[delta, valueAfter]`. A `fail` means that nothing was added.
 * - `read` returns the current value. A result of `null` is treated as 0.
 */
export function counter(initial = 0): Model<number> {
  checkArgument(typeof initial === "number", "the initial value must be a number");
  return {
    name: "counter",
    initial,
    step: (state, action) => {
      if (action.completion.kind === "unknown") return state + delta(action);
      return state === valueBefore(action) ? state + delta(action) : undefined;
    },
    ignores: (action) => {
      const isUnseen =
        action.completion.kind === "unknown" && (action.f === "read" || delta(action) === 0);
      return action.completion.kind === "fail" || isUnseen;
    },
    isReadOnly: (action) => delta(action) === 0,
    identify: (state) => state,
    problemWithCall,
    problemWithResult,
    describeAction,
    hints,
  };
}

function hints(operations: readonly Operation[]): Hints<number> {
  const isKnown = operations.every(({ completion }) => completion.kind !== "unknown");
  const onlyGrows = operations.every((each) => delta(each) >= 0);
  const always: Hints<number> = {
    requires: (action) => (action.completion.kind === "ok" ? valueBefore(action) : undefined),
    isReachable: (from, to) => !onlyGrows || to >= from,
    bridge: (from, to, pending) => subsetsWithSum(to - from, pending, delta),
  };
  // An addition with an unknown outcome could produce any value, so the `mayProduce` hint wouldn't
  // rule anything out.
  if (!isKnown) return always;
  return {
    ...always,
    mayProduce: (action, state) => delta(action) !== 0 && valueAfter(action) === state,
  };
}

function delta({ f, input }: Action): number {
  return f === "add" && typeof input === "number" ? input : 0;
}

function valueAfter({ f, completion }: Action): number {
  const value = completion.kind === "ok" ? completion.value : undefined;
  const after = f === "add" && isList(value) ? value[1] : (value ?? 0);
  if (typeof after !== "number") throw new Error(`${f} completed without a numeric result`);
  return after;
}

function valueBefore(action: Action): number {
  return valueAfter(action) - delta(action);
}

function problemWithCall(f: string, input: Json | undefined): string | undefined {
  if (f === "read") return problemWithReadInput(f, input);
  if (f !== "add") return `unknown function "${f}"; the counter model supports add and read`;
  return Number.isSafeInteger(input) ? undefined : "the input to add must be an integer delta";
}

function problemWithResult(
  f: string,
  input: Json | undefined,
  result: Json | undefined,
): string | undefined {
  if (f === "read") {
    return result === null || Number.isSafeInteger(result)
      ? undefined
      : "the result of read must be an integer or null";
  }
  const isPair = isList(result) && result.length === 2 && result.every(Number.isSafeInteger);
  if (!isPair) return "the result of add must be a pair of integers, [delta, valueAfter]";
  const [echo] = result;
  if (echo === input) return undefined;
  return (
    `add completed with delta ${canonicalText(echo)}, but was ` +
    `invoked with ${canonicalText(input)}`
  );
}

function describeAction(action: Action): string {
  const { f, completion } = action;
  const result = completion.kind === "ok" ? String(valueAfter(action)) : completion.kind;
  return f === "read" ? `read -> ${result}` : `add ${delta(action)} -> ${result}`;
}

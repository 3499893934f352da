// Formats a counterexample as plain text. See html.ts for the graphical version.

import { checkArgument } from "./arguments.ts";
import type { Counterexample } from "./counterexample.ts";
import type { Operation } from "./history.ts";

const longestList = 40;

/**
 * Describes a counterexample as text, listing its operations, their longest valid order, and the
 * point where that order gets stuck.
 */
export function describeCounterexample(counterexample: Counterexample): string {
  checkArgument(
    Array.isArray(counterexample?.operations),
    "expected the `counterexample` from a `checkHistory()` result",
  );
  return [...describeOperations(counterexample), ...describeOrder(counterexample)].join("\n");
}

/** Describes an operation's process and time span, for example `process 3, events 12 to 15`. */
export function describeCall({ process, called, returned }: Operation): string {
  if (returned === undefined) return `process ${process}, from event ${called} onwards`;
  return `process ${process}, events ${called} to ${returned}`;
}

function describeOperations(counterexample: Counterexample): readonly string[] {
  const { model, key, operations, omitted, isMinimal } = counterexample;
  const where = key === undefined ? "" : ` on key ${JSON.stringify(key)}`;
  const calls = operations.map(
    ({ operation, text }, index) => `  ${index + 1}. ${describeCall(operation)}: ${text}`,
  );
  const heading =
    `No order of these ${operations.length} operations${where} explains their results ` +
    `(${model} model):`;
  const lines = [heading, "", ...list(calls), ""];
  if (omitted > 0) {
    const others = omitted === 1 ? "1 other operation" : `${omitted} other operations`;
    lines.push(`The contradiction holds whether or not the ${others} took effect.`, "");
  }
  if (!isMinimal) {
    lines.push("Shrinking ran out of time, so a smaller counterexample may exist.", "");
  }
  return lines;
}

function describeOrder(counterexample: Counterexample): readonly string[] {
  const { operations, initialState, order, stuckAt, candidates } = counterexample;
  const named = (index: number): string =>
    `${index + 1}. ${operations[index]?.text ?? ""}`.trimEnd();
  const steps = order.map(({ operation, state }) => `  ${named(operation)}  =>  ${state}`);
  const beginning =
    order.length === 0
      ? [`No operation can go first. The initial state is ${initialState}.`]
      : ["The longest valid order is:", "", `  start  =>  ${initialState}`, ...list(steps), ""];
  return [
    ...beginning,
    `The search gets stuck here. Of the remaining operations, ${named(stuckAt)} returned first.`,
    "The next operation must have been called before that return, but each of these is a dead end:",
    "",
    ...list(candidates.map((index) => `  ${named(index)}`)),
  ];
}

function list(lines: readonly string[]): readonly string[] {
  if (lines.length <= longestList) return lines;
  return [...lines.slice(0, longestList), `  ... and ${lines.length - longestList} more`];
}

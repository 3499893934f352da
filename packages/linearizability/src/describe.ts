// Describes a counterexample in words.

import { checkArgument } from "./arguments.ts";
import type { Counterexample } from "./counterexample.ts";
import type { Operation } from "./history.ts";

const longestList = 40;

/** Several lines for a person: the operations, the longest order that works, and what does not fit after it. */
export function describeCounterexample(counterexample: Counterexample): string {
  checkArgument(
    Array.isArray(counterexample?.operations),
    "pass the counterexample of a result of checkHistory",
  );
  const { model, key, operations, omitted, isMinimal, initialState, order, stuckAt, candidates } =
    counterexample;
  const where = key === undefined ? "" : ` on key ${JSON.stringify(key)}`;
  const others = omitted === 1 ? "1 other operation" : `${omitted} other operations`;
  const named = (index: number): string =>
    `${index + 1}. ${operations[index]?.text ?? ""}`.trimEnd();
  const steps = order.map(({ operation, state }) => `  ${named(operation)}  =>  ${state}`);
  return [
    `No order of these ${operations.length} operations${where} explains what they returned (model ${model}):`,
    "",
    ...list(
      operations.map(
        ({ operation, text }, index) => `  ${index + 1}. ${describeCall(operation)}: ${text}`,
      ),
    ),
    "",
    ...(omitted === 0
      ? []
      : [`The contradiction stays whether or not the ${others} took effect.`, ""]),
    ...(isMinimal
      ? []
      : ["Time ended before the operations could be made as few as possible.", ""]),
    ...(order.length === 0
      ? [`From the start, where the state is ${initialState}, nothing leads on.`]
      : ["The longest order that works:", "", `  start  =>  ${initialState}`, ...list(steps), ""]),
    `Then it is stuck: ${named(stuckAt)} returned before any other that is left,`,
    "so one of those called before its return must come next, and none of them leads on:",
    "",
    ...list(candidates.map((index) => `  ${named(index)}`)),
  ].join("\n");
}

/** Process and time span of an operation, such as `process 3, events 12 to 15`. */
export function describeCall({ process, called, returned }: Operation): string {
  return `process ${process}, ${returned === undefined ? `from event ${called} on` : `events ${called} to ${returned}`}`;
}

function list(lines: readonly string[]): readonly string[] {
  if (lines.length <= longestList) return lines;
  return [...lines.slice(0, longestList), `  ... and ${lines.length - longestList} more`];
}

// Checks and copies the results of a state machine without `zeroCopy`. A result that stayed a part
// of the state would show later commands, and its caller could change the state of one node.

import { messageOf, QuorateError } from "../errors.ts";
import type { CommittedCommand } from "../state-machine.ts";
import { copyValue } from "./copy-value.ts";

/** With `commands.map(async …)`, the next command would begin before this command has ended. */
export function checkFinished(commandResult: unknown): void {
  if (!isUnfinished(commandResult)) return;
  ignoreRejection(commandResult);
  throw new QuorateError({
    code: "QUORATE_APPLY_FAILED",
    message: "apply of the state machine returned a promise or an iterator as a command's result",
    hint: "return finished values. For asynchronous work, make apply itself async",
  });
}

/** Throws `QUORATE_STATE_INVALID/result` if a part of the result cannot be copied. */
export function copyCommandResult<Result>(result: Result, command: CommittedCommand): Result {
  try {
    return copyWhole(result);
  } catch (cause) {
    const { index, term } = command;
    throw new QuorateError({
      code: "QUORATE_STATE_INVALID",
      reason: "result",
      message: `the command at index ${index} has taken effect, but ${notCopied("apply", cause)}`,
      details: { index, term },
      cause,
    });
  }
}

/** An unfinished query would read the state later, in the middle of an `apply` or a `restore`. */
export function copyQueryResult<Result>(result: Result): Result {
  if (isUnfinished(result)) {
    ignoreRejection(result);
    throw new QuorateError({
      code: "QUORATE_STATE_INVALID",
      message: "query of the state machine returned a promise or an iterator",
      hint: "return a finished value, such as [...map.keys()], without async",
    });
  }
  try {
    return copyWhole(result);
  } catch (cause) {
    throw new QuorateError({
      code: "QUORATE_STATE_INVALID",
      reason: "result",
      message: notCopied("query", cause),
      outcome: "none",
      cause,
    });
  }
}

/** No caller receives this promise, and an unhandled rejection would end the process. */
export function ignoreRejection(value: unknown): void {
  void Promise.allSettled([value]);
}

/** Throws if the copy would share more than errors with the result, or if a getter throws. */
function copyWhole<Result>(result: Result): Result {
  const shared: object[] = [];
  const copy = copyValue(result, (part) => {
    if (part instanceof Promise) ignoreRejection(part);
    if (!isError(part)) shared.push(part);
  });
  const [first] = shared;
  if (first === undefined) return copy;
  throw new TypeError(`it contains ${describe(first)}`);
}

function notCopied(method: "apply" | "query", cause: unknown): string {
  const problem = `${method} of the state machine returned a result that cannot be copied`;
  return `${problem}: ${messageOf(cause)}`;
}

function describe(part: object): string {
  if (typeof part === "function") return "a function";
  return `an instance of ${Object.getPrototypeOf(part)?.constructor?.name || "a class"}`;
}

/** `instanceof` alone misses the errors of another realm. */
function isError(part: object): boolean {
  return part instanceof Error || Object.prototype.toString.call(part) === "[object Error]";
}

function isUnfinished(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  const has = (method: PropertyKey) => typeof Reflect.get(value, method) === "function";
  return has("then") || has(Symbol.asyncIterator) || (has("next") && has(Symbol.iterator));
}

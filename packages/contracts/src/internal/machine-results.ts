// Validates and copies results from state machines that don't use `zeroCopy`. If a result still
// pointed into the state, later commands would change it, and the caller could use it to modify one
// node's state.

import { messageOf, QuorateError } from "../errors.ts";
import type { CommittedCommand } from "../state-machine.ts";
import { copyValue } from "./copy-value.ts";
import { isError } from "./describe-thrown.ts";

/**
 * Rejects promises and iterators as command results. With code like `commands.map(async …)`, the
 * next command would start before the previous one had finished.
 */
export function checkFinished(commandResult: unknown): void {
  if (!isUnfinished(commandResult)) return;
  ignoreRejection(commandResult);
  throw new QuorateError({
    code: "QUORATE_APPLY_FAILED",
    message: "the state machine's `apply()` returned a promise or iterator as a command's result",
    hint: "return plain values; if you need to do asynchronous work, make `apply()` itself async",
  });
}

/**
 * Copies a command's result. Throws `QUORATE_STATE_INVALID/result` if any part of it can't be
 * copied.
 */
export function copyCommandResult<Result>(result: Result, command: CommittedCommand): Result {
  try {
    return copyWhole(result);
  } catch (cause) {
    const { index, term } = command;
    throw new QuorateError({
      code: "QUORATE_STATE_INVALID",
      reason: "result",
      message: `the command at index ${index} took effect, but ${notCopied("apply", cause)}`,
      details: { index, term },
      cause,
    });
  }
}

/**
 * Copies a query's result. Promises and iterators are rejected because they could read the state
 * later, in the middle of an `apply` or `restore`.
 */
export function copyQueryResult<Result>(result: Result): Result {
  if (isUnfinished(result)) {
    ignoreRejection(result);
    throw new QuorateError({
      code: "QUORATE_STATE_INVALID",
      message: "the state machine's `query()` returned a promise or iterator",
      hint: "make `query()` synchronous and return a plain value, such as `[...map.keys()]`",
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

/** Marks a discarded promise as handled, since an unhandled rejection would crash the process. */
export function ignoreRejection(value: unknown): void {
  void Promise.allSettled([value]);
}

/**
 * Deep-copies a result. Throws if it contains anything uncopyable other than errors, or if a getter
 * throws.
 */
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
  const problem = `the state machine's \`${method}()\` returned a result that cannot be copied`;
  return `${problem}: ${messageOf(cause)}`;
}

function describe(part: object): string {
  if (typeof part === "function") return "a function";
  return `an instance of ${Object.getPrototypeOf(part)?.constructor?.name || "a class"}`;
}

function isUnfinished(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  const has = (method: PropertyKey) => typeof Reflect.get(value, method) === "function";
  return has("then") || has(Symbol.asyncIterator) || (has("next") && has(Symbol.iterator));
}

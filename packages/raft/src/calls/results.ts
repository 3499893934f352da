// Passes a command's result from the state machine guard to the caller.
//
// A result is only copied if a caller might be waiting for it. Results can be huge (`map.set(key,
// value)` returns the whole map), so copying every one while replaying a long log would run out of
// memory on each restart.

import type { CommittedCommand } from "@quorate/contracts";
import { copyCommandResult, type TakeResult } from "@quorate/contracts/internal";
import type { Proposed } from "../api.ts";
import type { Waiting } from "../callers/waiting.ts";

/**
 * Stands in for a result that couldn't be copied. Throwing instead would stop the node that the
 * caller is using.
 */
class RejectedResult {
  readonly error: unknown;

  constructor(error: unknown) {
    this.error = error;
  }
}

/** Returns the callback that the state machine guard runs on each result. */
export function copyIfAwaited(isAwaited: (command: CommittedCommand) => boolean): TakeResult {
  // The two placeholder values don't match the result type, but they're never returned to a caller.
  return (result, command) => {
    const isPrimitive = typeof result !== "object" && typeof result !== "function";
    if (isPrimitive) return result;
    if (!isAwaited(command)) return undefined as never;
    try {
      return copyCommandResult(result, command);
    } catch (error) {
      return new RejectedResult(error) as never;
    }
  };
}

/** Settles the caller's promise with the result of an applied command. */
export function deliver<Result>(
  caller: Waiting<Proposed<Result>>,
  applied: Proposed<Result>,
): void {
  if (applied.result instanceof RejectedResult) caller.reject(applied.result.error);
  else caller.resolve(applied);
}

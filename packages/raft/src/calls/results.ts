// Passes the result of a command from the guard to its caller.
//
// Only a result for which a caller may wait is copied. `map.set(key, value)` returns the whole map,
// and a copy for each command of a long log would exhaust the memory at every start.

import type { CommittedCommand } from "@quorate/contracts";
import { copyCommandResult, type TakeResult } from "@quorate/contracts/internal";
import type { Proposed } from "../api.ts";
import type { Waiting } from "../loop/waiting.ts";

/** Replaces a result that cannot be copied. An exception would stop the node of its caller. */
class RejectedResult {
  readonly error: unknown;

  constructor(error: unknown) {
    this.error = error;
  }
}

/** Returns the function with which the guard of a node takes each result. */
export function copyIfAwaited(isAwaited: (command: CommittedCommand) => boolean): TakeResult {
  // The two replacements lack the type of a result, but no caller receives them.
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

/** Ends the call of an applied command. */
export function deliver<Result>(
  caller: Waiting<Proposed<Result>>,
  applied: Proposed<Result>,
): void {
  if (applied.result instanceof RejectedResult) caller.reject(applied.result.error);
  else caller.resolve(applied);
}

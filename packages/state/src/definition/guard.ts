// A guard is a command whose only purpose is to stop the other calls in an atomic batch. In any
// other batch, those calls would run even if the guard failed, so the leader rejects the batch.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

// Use the global symbol registry, because the command may come from a different installed copy of
// this package.
const GUARD = Symbol.for("quorate.guard");

/**
 * Marks a command that only tests a condition for the other calls in its batch. A batch that
 * contains it fails with `QUORATE_INPUT_INVALID` unless it's atomic.
 */
export function markAsGuard(command: (...parameters: never[]) => unknown): void {
  checkArgument(schema.callback, "command", command);
  Object.assign(command, { [GUARD]: true });
}

export function isGuard(command: object): boolean {
  return GUARD in command;
}

// A model of a lock with fencing tokens.

import { checkArgument, isObject } from "../arguments.ts";
import type { Action } from "../history.ts";
import type { Json } from "../json.ts";
import type { Model } from "../model.ts";

/**
 * The current holder (null if the lock is free), and the highest fencing token returned to any
 * client.
 */
export type LockState = { readonly holder: string | null; readonly token: number };

/**
 * Creates a model of a lock. Every function takes a string that identifies the client.
 *
 * - `acquire` returns a token greater than all earlier ones. A `fail` means that the lock was held.
 * - `check` succeeds if and only if the client holds the lock.
 * - `release` frees the lock if the client holds it.
 *
 * If `expires` is set, another client can acquire the lock at any time, and a `fail` says nothing
 * about the state. A former holder must still never pass a `check`.
 */
export function lock(options: { readonly expires?: boolean } = {}): Model<LockState> {
  checkArgument(isObject(options), "`options` must be an object");
  const { expires = false } = options;
  const step = (state: LockState, { f, input, completion }: Action): LockState | undefined => {
    const holds = state.holder === input;
    if (f === "release") return holds ? { ...state, holder: null } : state;
    if (f === "check") return holds === (completion.kind === "ok") ? state : undefined;
    if (completion.kind === "fail") return state.holder === null ? undefined : state;
    if ((state.holder !== null && !expires) || typeof input !== "string") return undefined;
    if (completion.kind === "unknown") return { ...state, holder: input };
    return Number(completion.value) > state.token
      ? { holder: input, token: Number(completion.value) }
      : undefined;
  };
  return {
    name: expires ? "expiring-lock" : "lock",
    initial: { holder: null, token: 0 },
    step,
    ignores: ({ f, completion }) => {
      if (completion.kind === "ok") return false;
      if (completion.kind === "fail") return expires || f === "release";
      return f === "check" || (expires && f === "release");
    },
    isReadOnly: ({ f, completion }) => f === "check" || completion.kind === "fail",
    problemWithCall,
    problemWithResult: (f, _input, result) =>
      f !== "acquire" || (Number.isSafeInteger(result) && Number(result) > 0)
        ? undefined
        : "the result of acquire must be the fencing token, a positive integer",
  };
}

function problemWithCall(f: string, input: Json | undefined): string | undefined {
  if (!["acquire", "check", "release"].includes(f)) {
    return `unknown function "${f}"; the lock model supports acquire, check and release`;
  }
  return typeof input === "string"
    ? undefined
    : `the input to ${f} must be a string that identifies the holder`;
}

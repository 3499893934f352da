// The model of a map of strings, with get, put and append. The state is the string of one key.

import type { Action } from "../history.ts";
import { canonicalText, type Json } from "../json.ts";
import { type Hints, type Model, problemWithEcho, problemWithReadInput } from "../model.ts";

/**
 * Returns the model of a map of strings. `put` and `append` take a string, and `get` returns the
 * string. A key that was never written holds `""`.
 */
export function stringMap(): Model<string> {
  return {
    name: "string-map",
    initial: "",
    step: (state, { f, input, completion }) => {
      if (f === "get") {
        return completion.kind === "ok" && completion.value === state ? state : undefined;
      }
      return f === "put" ? text(input) : state + text(input);
    },
    ignores: ({ f, completion }) =>
      completion.kind === "fail" || (f === "get" && completion.kind !== "ok"),
    isReadOnly: ({ f, input }) => f === "get" || (f === "append" && input === ""),
    identify: (state) => state,
    problemWithCall,
    problemWithResult,
    describeAction,
    hints: (operations) => ({ ...hints, standIn: standInFor(operations) }),
  };
}

const hints: Hints<string> = {
  requires: observed,
  mayProduce: ({ f, input }, state) => {
    if (f === "get") return false;
    return f === "put" ? input === state : input !== "" && state.endsWith(text(input));
  },
  sets: ({ f, input }) => (f === "put" ? text(input) : undefined),
  isReachable: (from, to) => to.startsWith(from),
  // Only a get can observe the state: an append extends the string, and a put replaces it.
  mayMatter: (action, state) => observed(action)?.startsWith(state) === true,
};

/**
 * Maps all states that are not a prefix of any string that a get returned to one state. No get can
 * succeed in such a state until the next put, so they are all alike.
 */
function standInFor(operations: readonly Action[]): (state: string) => string {
  const seen = operations.flatMap((action) => observed(action) ?? []).toSorted();
  const unseen = "?".repeat(1 + seen.reduce((most, each) => Math.max(most, each.length), 0));
  return (state) => {
    // In sorted order, the first string that is not less than the state is the only candidate.
    let low = 0;
    let high = seen.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((seen[middle] ?? "") < state) low = middle + 1;
      else high = middle;
    }
    return seen[low]?.startsWith(state) === true ? state : unseen;
  };
}

/** The string that a get returned. */
function observed({ f, completion }: Action): string | undefined {
  return f === "get" && completion.kind === "ok" ? text(completion.value) : undefined;
}

function text(value: Json | undefined): string {
  if (typeof value !== "string") throw new Error("a string map holds strings only");
  return value;
}

function problemWithCall(f: string, input: Json | undefined): string | undefined {
  if (f === "get") return problemWithReadInput(f, input);
  if (f !== "put" && f !== "append") {
    return `unknown f "${f}": a string map has get, put and append`;
  }
  return typeof input === "string" ? undefined : `the value of ${f} must be a string`;
}

function problemWithResult(
  f: string,
  input: Json | undefined,
  result: Json | undefined,
): string | undefined {
  if (f !== "get") return problemWithEcho(f, input, result);
  return typeof result === "string" ? undefined : 'ok of get must carry a string, "" for absent';
}

function describeAction({ f, input, completion }: Action): string {
  if (f === "get") {
    return completion.kind === "ok" ? `get -> ${canonicalText(completion.value)}` : "get";
  }
  return `${f} ${canonicalText(input)}${completion.kind === "unknown" ? " -> unknown" : ""}`;
}

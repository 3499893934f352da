// A model of a string map that supports get, put and append. Keys are checked independently, so the
// state is just the value of one key.

import type { Action } from "../history.ts";
import { canonicalText, type Json } from "../json.ts";
import { type Hints, type Model, problemWithEcho, problemWithReadInput } from "../model.ts";

/**
 * Creates a model of a string map. `put` and `append` take a string, and `get` returns the current
 * value. A key that has never been written has the value `""`.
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
  // Only `get` can observe the state, since `append` and `put` succeed whatever the current value
  // is.
  mayMatter: (action, state) => observed(action)?.startsWith(state) === true,
};

/**
 * Collapses all states that aren't a prefix of some `get` result into a single state. They're
 * equivalent because no `get` can succeed from any of them until the next `put`.
 */
function standInFor(operations: readonly Action[]): (state: string) => string {
  const seen = operations.flatMap((action) => observed(action) ?? []).toSorted();
  const unseen = "?".repeat(1 + seen.reduce((most, each) => Math.max(most, each.length), 0));
  return (state) => {
    // Binary search for the first string that sorts at or after `state`. If any string starts with
    // `state`, this one does.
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

/** Returns the result of a successful `get`, or undefined for any other action. */
function observed({ f, completion }: Action): string | undefined {
  return f === "get" && completion.kind === "ok" ? text(completion.value) : undefined;
}

function text(value: Json | undefined): string {
  if (typeof value !== "string") {
    throw new Error("the string-map model only supports string values");
  }
  return value;
}

function problemWithCall(f: string, input: Json | undefined): string | undefined {
  if (f === "get") return problemWithReadInput(f, input);
  if (f !== "put" && f !== "append") {
    return `unknown function "${f}"; the string-map model supports get, put and append`;
  }
  return typeof input === "string" ? undefined : `the input to ${f} must be a string`;
}

function problemWithResult(
  f: string,
  input: Json | undefined,
  result: Json | undefined,
): string | undefined {
  if (f !== "get") return problemWithEcho(f, input, result);
  return typeof result === "string"
    ? undefined
    : 'the result of get must be a string; use "" for a missing key';
}

function describeAction({ f, input, completion }: Action): string {
  if (f === "get") {
    return completion.kind === "ok" ? `get -> ${canonicalText(completion.value)}` : "get";
  }
  return `${f} ${canonicalText(input)}${completion.kind === "unknown" ? " -> unknown" : ""}`;
}

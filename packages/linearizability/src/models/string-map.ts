// A map of strings, one key at a time: get, put and append.

import type { Action } from "../history.ts";
import { canonicalText, type Json } from "../json.ts";
import { type Hints, type Model, problemWithEcho, problemWithReadInput } from "../model.ts";

/** `get` → the string, `put` of a string, `append` of a string. A key that was never put is `""`. */
export function stringMap(): Model<string> {
  return {
    name: "string-map",
    initial: "",
    step: (state, { f, input, outcome }) => {
      if (f === "get") return outcome.kind === "ok" && outcome.value === state ? state : undefined;
      return f === "put" ? text(input) : state + text(input);
    },
    ignores: ({ f, outcome }) => outcome.kind === "fail" || (f === "get" && outcome.kind !== "ok"),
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
  // A later append only extends the string, and a later put replaces it unseen.
  mayMatter: (action, state) => observed(action)?.startsWith(state) === true,
};

/** If no get returns a string that begins with a state, it stays unseen until the next put: one state represents them all. */
function standInFor(operations: readonly Action[]): (state: string) => string {
  const seen = operations.flatMap((action) => observed(action) ?? []).toSorted();
  const unseen = "?".repeat(1 + seen.reduce((most, each) => Math.max(most, each.length), 0));
  return (state) => {
    // In sorted order, the first string that is not less than the state is the only candidate.
    let [low, high] = [0, seen.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((seen[middle] ?? "") < state) low = middle + 1;
      else high = middle;
    }
    return seen[low]?.startsWith(state) === true ? state : unseen;
  };
}

/** The string that a get returned. */
function observed({ f, outcome }: Action): string | undefined {
  return f === "get" && outcome.kind === "ok" ? text(outcome.value) : undefined;
}

function text(value: Json | undefined): string {
  if (typeof value !== "string") throw new Error("a string map holds strings only");
  return value;
}

function problemWithCall(f: string, input: Json | undefined): string | undefined {
  if (f === "get") return problemWithReadInput(f, input);
  if (f !== "put" && f !== "append")
    return `unknown f "${f}": a string map has get, put and append`;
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

function describeAction({ f, input, outcome }: Action): string {
  if (f === "get") return outcome.kind === "ok" ? `get -> ${canonicalText(outcome.value)}` : "get";
  return `${f} ${canonicalText(input)}${outcome.kind === "unknown" ? " -> unknown" : ""}`;
}

// A model of a register that holds any JSON value and supports read, write and compare-and-set.

import type { Action } from "../history.ts";
import { canonicalText, isList, type Json } from "../json.ts";
import { type Hints, type Model, problemWithEcho, problemWithReadInput } from "../model.ts";

/**
 * Creates a model of a register that starts at `initial`. The default is `null`, which means that
 * the register is empty. Values are compared by deep equality.
 *
 * - `read` returns the current value.
 * - `write` takes the new value.
 * - `cas` takes `[expected, new]`. A `fail` means that the value didn't match `expected`.
 */
export function register(initial: Json = null): Model<Json> {
  return {
    name: "register",
    initial,
    step,
    ignores: ({ f, completion }) =>
      (f === "read" && completion.kind !== "ok") || (f === "write" && completion.kind === "fail"),
    isReadOnly,
    problemWithCall,
    problemWithResult,
    describeAction,
    describeState: (state) => (state === null ? "absent" : canonicalText(state)),
    hints: (operations) => ({ ...hints, standIn: standInFor(operations) }),
  };
}

function step(state: Json, { f, input, completion }: Action): Json | undefined {
  if (f === "read") {
    return completion.kind === "ok" && equal(state, completion.value) ? state : undefined;
  }
  if (f === "write") return input;
  const { expected, next } = comparison(input);
  const matches = equal(state, expected);
  if (completion.kind === "ok") return matches ? next : undefined;
  if (completion.kind === "fail") return matches ? undefined : state;
  return matches ? next : state;
}

const hints: Hints<Json> = {
  requires: ({ f, input, completion }) => {
    if (completion.kind !== "ok" || f === "write") return undefined;
    return f === "read" ? completion.value : comparison(input).expected;
  },
  mayProduce: (action, state) => !isReadOnly(action) && equal(written(action), state),
  sets: written,
  isReachable: equal,
  mayMatter: ({ f, input, completion }, state) => {
    if (f === "write") return false;
    if (f === "read") return completion.kind === "ok" && equal(completion.value, state);
    return equal(comparison(input).expected, state) !== (completion.kind === "fail");
  },
};

/**
 * Collapses all values that were never returned by a read or expected by a `cas` into a single
 * value, since no operation in the history can tell them apart.
 */
function standInFor(operations: readonly Action[]): (state: Json) => Json {
  const seen = new Set(
    operations.flatMap(({ f, input, completion }) => {
      if (f === "cas") return [canonicalText(comparison(input).expected)];
      return f === "read" && completion.kind === "ok" ? [canonicalText(completion.value)] : [];
    }),
  );
  let unseen = "unseen";
  while (seen.has(canonicalText(unseen))) unseen += "?";
  return (state) => (seen.has(canonicalText(state)) ? state : unseen);
}

function problemWithCall(f: string, input: Json | undefined): string | undefined {
  if (f === "read") return problemWithReadInput(f, input);
  if (f === "write") {
    return input === undefined ? "write is missing the value to be written" : undefined;
  }
  if (f !== "cas") {
    return `unknown function "${f}"; the register model supports read, write and cas`;
  }
  return isList(input) && input.length === 2
    ? undefined
    : "the input to cas must be [expected, new]";
}

function problemWithResult(
  f: string,
  input: Json | undefined,
  result: Json | undefined,
): string | undefined {
  if (f !== "read") return problemWithEcho(f, input, result);
  return result === undefined
    ? "read completed without a value; include the value that was read, or null if there was none"
    : undefined;
}

function describeAction({ f, input, completion }: Action): string {
  if (f === "read") {
    return completion.kind === "ok" ? `read -> ${canonicalText(completion.value)}` : "read";
  }
  const values = f === "cas" && isList(input) ? input : [input];
  const what = `${f} ${values.map(canonicalText).join(" to ")}`;
  if (completion.kind === "unknown") return `${what} -> unknown`;
  return completion.kind === "fail" ? `${what} -> differs` : what;
}

function comparison(input: Json | undefined): { readonly expected: Json; readonly next: Json } {
  const [expected, next] = isList(input) ? input : [];
  if (expected === undefined || next === undefined) {
    throw new Error("the input to cas must be [expected, new]");
  }
  return { expected, next };
}

/** Returns the value that an action would write if it took effect. */
function written({ f, input, completion }: Action): Json | undefined {
  if (f === "read" || completion.kind === "fail") return undefined;
  return f === "write" ? input : comparison(input).next;
}

/**
 * Returns true for reads, failed actions, and any `cas` whose new value equals its expected value.
 */
function isReadOnly({ f, input, completion }: Action): boolean {
  if (f === "read" || completion.kind === "fail") return true;
  return f === "cas" && equal(comparison(input).expected, comparison(input).next);
}

function equal(one: Json | undefined, other: Json | undefined): boolean {
  if (typeof one !== "object" || typeof other !== "object") return one === other;
  return canonicalText(one) === canonicalText(other);
}

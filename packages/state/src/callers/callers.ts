// Creates the typed functions through which a program uses a state, such as
// `call.counters.add(input)`. Each function builds a `Call` and passes it to `invoke`.
//
// The compiler cannot follow names through `Object.entries`, so the results are cast. Their types
// in `caller-types.ts` map the same names.

import type { State } from "../definition/definition.ts";
import type { Call } from "../protocol/call.ts";
import type { Calls, PlannedCalls, Reads, Watches, WatchOptions } from "./caller-types.ts";
import { withOptionalInput } from "./query-arguments.ts";

/** Runs a call, or sends it to the node that runs it. */
type Invoke<Options, Result = Promise<unknown>> = (
  call: Call,
  options: Options | undefined,
) => Result;

/** Returns the commands of a state as functions. */
export function commandCallers<S extends State, Options>(
  state: S,
  invoke: Invoke<Options>,
): Calls<S, Options> {
  return callers(state, "commands", invoke) as Calls<S, Options>;
}

/**
 * Returns the commands of a state as functions that return their call and send nothing, as for a
 * batch. `onPlanned` sees each call, and any options that the caller has passed with it.
 */
export function commandPlanners<S extends State>(
  state: S,
  onPlanned?: Invoke<unknown, void>,
): PlannedCalls<S> {
  const plan = (call: Call, options: unknown): Call => {
    onPlanned?.(call, options);
    return call;
  };
  return callers(state, "commands", plan) as PlannedCalls<S>;
}

/** Returns the queries of a state as functions. */
export function queryCallers<S extends State, Options>(
  state: S,
  invoke: Invoke<Options>,
): Reads<S, Options> {
  return callers(state, "queries", invoke) as Reads<S, Options>;
}

/** Returns the queries of a state as functions that start a watch. */
export function queryWatchers<S extends State>(
  state: S,
  invoke: Invoke<WatchOptions, AsyncIterableIterator<unknown>>,
): Watches<S> {
  return callers(state, "queries", invoke) as Watches<S>;
}

function callers<Options>(
  state: State,
  kind: "commands" | "queries",
  invoke: Invoke<Options, unknown>,
): unknown {
  const definitions = Object.entries(state).map(([definitionName, definition]) => {
    const functions = Object.keys(definition[kind]).map((name) => {
      const path = `${definitionName}.${name}`;
      const caller = (input?: unknown, options?: Options) => invoke({ path, input }, options);
      return [name, kind === "queries" ? withOptionalInput(caller) : caller] as const;
    });
    return [definitionName, printable(Object.fromEntries(functions))] as const;
  });
  return Object.fromEntries(definitions);
}

/**
 * Adds a printer for Chai and Vitest. Without it, they print an object by calling its method
 * `inspect`, and would so run a command of that name.
 */
function printable(functions: object): object {
  const print = () => `{ ${Object.keys(functions).join(", ")} }`;
  return Object.defineProperty(functions, Symbol.for("chai/inspect"), { value: print });
}

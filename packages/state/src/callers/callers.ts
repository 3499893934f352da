// Creates the functions for callers from the names of a state: `call.counters.add(input)`. The caller provides `invoke`,
// which sends the call.

import { checkArgument, shape } from "@quorate/contracts/internal";
import type {
  Calls,
  PlannedCalls,
  Reads,
  State,
  Watches,
  WatchOptions,
} from "../definition/definition.ts";
import { definitionShape } from "../definition/definition.ts";
import type { Call } from "../protocol/call.ts";
import { withOptionalInput } from "./query-arguments.ts";

/** Carries a call out. */
export type Invoke<Options, Result = Promise<unknown>> = (
  call: Call,
  options: Options | undefined,
) => Result;

/** Returns the commands of a state as functions. */
export function commandCallers<S extends State, Options>(
  state: S,
  invoke: Invoke<Options>,
): Calls<S, Options> {
  return callers(state, "commands", invoke) as Calls<S, Options>; // of the same names and functions
}

/** Returns the commands of a state as functions that return calls for a batch. */
export function commandPlanners<S extends State>(state: S): PlannedCalls<S> {
  return callers(state, "commands", (call) => call) as PlannedCalls<S>; // of the same names and functions
}

/** Returns the queries of a state as functions. */
export function queryCallers<S extends State, Options>(
  state: S,
  invoke: Invoke<Options>,
): Reads<S, Options> {
  return callers(state, "queries", invoke) as Reads<S, Options>; // of the same names and functions
}

/** Returns the queries of a state as functions that watch them. */
export function queryWatchers<S extends State>(
  state: S,
  invoke: Invoke<WatchOptions, AsyncIterableIterator<unknown>>,
): Watches<S> {
  return callers(state, "queries", invoke) as Watches<S>; // of the same names and functions
}

function callers<Options>(
  state: State,
  kind: "commands" | "queries",
  invoke: Invoke<Options, unknown>,
): unknown {
  checkArgument(shape.recordOf(definitionShape), "state", state);
  checkArgument(shape.callback, "invoke", invoke);
  const definitions = Object.entries(state).map(([name, definition]) => {
    const functions = Object.keys(definition[kind]).map((each) => {
      const path = `${name}.${each}`;
      const caller = (input?: unknown, options?: Options) => invoke({ path, input }, options);
      return [each, kind === "queries" ? withOptionalInput(caller) : caller] as const;
    });
    return [name, printable(Object.fromEntries(functions))] as const;
  });
  return Object.fromEntries(definitions);
}

/** Chai and Vitest print an object by calling its member `inspect`, which may be a command. */
function printable(functions: object): object {
  const value = () => `{ ${Object.keys(functions).join(", ")} }`;
  return Object.defineProperty(functions, Symbol.for("chai/inspect"), { value });
}

// Creates the typed functions that an application uses to access a state, such as
// `call.counters.add(input)`. Each function builds a `Call` and passes it to `invoke`.
//
// TypeScript can't track property names through `Object.entries`, so the results are cast to the
// mapped types in `caller-types.ts`, which use the same names.

import type { Definition, State } from "../definition/definition.ts";
import { isReservedName } from "../definition/reserved-names.ts";
import type { Call } from "../protocol/call.ts";
import type { Calls, Changes, PlannedCalls, Reads, Watches } from "./caller-types.ts";
import { withOptionalInput } from "./query-arguments.ts";

/**
 * Runs a call locally or sends it to the node that will. For a change feed, `path` is the table
 * name.
 */
type Invoke<Options> = (call: Call, options: Options | undefined) => unknown;

/**
 * The available kinds of function. The `plan` functions return a call for use in a batch instead of
 * sending it.
 */
type Callers<S, Options> = {
  call: Calls<S, Options>;
  plan: PlannedCalls<S>;
  read: Reads<S, Options>;
  watch: Watches<S, Options>;
  changes: Changes<S, Options>;
};

type Kind = keyof Callers<unknown, unknown>;

/** Wraps a state's commands, queries or public tables in callable functions. */
export function callers<S extends State, K extends Kind, Options = never>(
  state: S,
  kind: K,
  invoke: Invoke<Options>,
): Callers<S, Options>[K] {
  const definitions = Object.entries(state).map(([definitionName, definition]) => {
    const functions = namesOf(definition, kind).map((name) => {
      return [name, callerOf(`${definitionName}.${name}`, kind, invoke)] as const;
    });
    return [definitionName, printable(Object.fromEntries(functions))] as const;
  });
  return Object.fromEntries(definitions) as Callers<S, Options>[K];
}

/**
 * The client-side version of `callers`. A client doesn't load the state and so doesn't know its
 * names, which means each function has to be created on first use. Names and inputs are still
 * checked by the compiler and by the nodes.
 */
export function lazyCallers<Options>(kind: Kind, invoke: Invoke<Options>): unknown {
  return lazyObject((definition) =>
    lazyObject((name) => callerOf(`${definition}.${name}`, kind, invoke)),
  );
}

function namesOf({ commands, queries, tables }: Definition, kind: Kind): string[] {
  if (kind === "call" || kind === "plan") return Object.keys(commands);
  if (kind === "read" || kind === "watch") return Object.keys(queries);
  return Object.keys(tables).filter((alias) => tables[alias]?.isPrivate !== true);
}

function callerOf<Options>(path: string, kind: Kind, invoke: Invoke<Options>): unknown {
  if (kind === "changes") return (options?: Options) => invoke({ path }, options);
  const caller = (input?: unknown, options?: Options) => invoke({ path, input }, options);
  return kind === "read" || kind === "watch" ? withOptionalInput(caller) : caller;
}

/** Returns a read-only object whose properties are created on first access. */
function lazyObject(create: (name: string) => unknown): object {
  const properties = new Map<string, unknown>();
  return new Proxy(Object.freeze({}), {
    get(target, name) {
      if (typeof name !== "string" || isReservedName(name)) return Reflect.get(target, name);
      let property = properties.get(name);
      if (property === undefined) {
        property = create(name);
        properties.set(name, property);
      }
      return property;
    },
  });
}

/**
 * Adds a custom formatter for Chai and Vitest. By default they print an object by calling its
 * `inspect` method, which would run any command that happens to have that name.
 */
function printable(functions: object): object {
  const print = () => `{ ${Object.keys(functions).join(", ")} }`;
  return Object.defineProperty(functions, Symbol.for("chai/inspect"), { value: print });
}

// `defineState`, with which an author declares one part of a replicated state: its tables, the
// commands that change them, and the queries that read them.

import { QuorateError } from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import type { ReadableTables, Tables, ValueOf, WritableTables } from "./table.ts";

/** The third argument of a command or query. */
export type Context = {
  /**
   * Counts the calls that write. A command gets the number that its call will have if it writes. A
   * query gets the last committed number. The revision only grows, and it skips many numbers when a
   * cluster is restored.
   */
  readonly revision: number;
  /** The wall clock of the node that runs the function, in ms since 1970. It can go backwards. */
  readonly now: number;
  /**
   * The time for which the cluster has had a leader, in ms. Use it for timeouts: it never runs
   * faster than real time, even if a clock is set. A query on a follower gets an estimate.
   */
  readonly elapsedMs: number;
};

/** The values that a command or query may return. A promise does not compile. */
export type Returnable =
  | string
  | number
  | bigint
  | boolean
  | null
  | undefined
  | void
  | (object & { readonly then?: "commands and queries are synchronous" });

// The input has the type `never`, so that a function with any input meets the constraint.
type CommandsOf<T extends Tables> = {
  readonly [name: string]: (
    tables: WritableTables<T>,
    input: never,
    context: Context,
  ) => Returnable;
};
type QueriesOf<T extends Tables> = {
  readonly [name: string]: (
    tables: ReadableTables<T>,
    input: never,
    context: Context,
  ) => Returnable;
};
type Functions = {
  readonly [name: string]: (tables: never, input: never, context: Context) => unknown;
};

/**
 * A step of a migration. It takes effect once, when `migrate()` is called. Its name and the stored
 * name of its table identify it, so keep both, and add new steps at the end.
 */
export type Migration<T extends Tables = Tables> = (
  | { [Name in keyof T & string]: RewriteStep<Name, ValueOf<T[Name]>> }[keyof T & string]
  | DropStep
) & {
  /**
   * True if earlier releases must not use the migrated data. Once the step has begun, a node
   * that lacks it rejects commands and queries. So keep the step in all later releases.
   */
  readonly breaking?: boolean;
};

type RewriteStep<Name, Value> = {
  /** The name of the table in `tables`. */
  readonly table: Name;
  /** Returns the new value of a record. The record keeps its time to live. */
  each(this: void, value: Value, key: string): Value;
  readonly drop?: undefined;
};

type DropStep = {
  /** Deletes all records of the table that `table(name)` declared in an earlier release. */
  readonly drop: string;
  readonly table?: undefined;
};

/**
 * A step that `defineState` has checked. Its type is independent of the tables, so that a
 * definition can be spread into a definition with more tables.
 */
type CheckedMigration = (RewriteStep<never, never> | DropStep) & { readonly breaking?: boolean };

/** Tables, commands and queries that belong together. */
export type Definition<
  T extends Tables = Tables,
  C extends Functions = Functions,
  Q extends Functions = Functions,
> = {
  readonly tables: T;
  readonly commands: C;
  readonly queries: Q;
  readonly migrations: { readonly [step: string]: CheckedMigration };
  /** The commands for which a service requires the role `admin`. */
  readonly adminCommands: readonly string[];
  /**
   * Set by `@quorate/locks`, whose locks and jobs appear in metrics, pages and commands.
   *
   * @internal
   */
  readonly kind?: "locks";
  onRestore?(tables: WritableTables<T>, restoredAt: number, context: Context): void;
};

/** A replicated state: definitions by name. */
export type State = NotOneDefinition & { readonly [name: string]: Definition };

/**
 * Catches a definition that is passed in place of a state, and puts the remedy into the compiler's
 * error. It recognises a definition by `adminCommands`, which every definition has.
 */
type NotOneDefinition = {
  readonly adminCommands?: {
    readonly hint?: "expected a state, not one definition: write { name: definition }";
  } & Definition;
};

/**
 * Defines replicated state: tables, commands that change them, and queries that read them. Commands
 * and queries are synchronous functions of tables, input and context.
 *
 * A command runs on the leader, and the other nodes copy its writes. It can run several times,
 * and only one run takes effect, so it must change nothing but its tables. It may read the clock
 * and use random numbers. A command that returns a rejection or throws has no effect.
 *
 * `migrations` are steps that `migrate()` runs in the order of their declaration.
 *
 * `onRestore` runs once in a cluster that was restored from a backup or recovered from one node,
 * before the first command. `restoredAt` is the time of the restoring machine, in ms since 1970.
 * The hook may exceed the limits of the state. If it throws, the cluster rejects writes.
 *
 * Throws `QUORATE_OPTIONS_INVALID` for a part of the definition that is wrong or unknown.
 *
 * @example
 * const counters = defineState({
 *   tables: { counters: table<number>("counters") },
 *   commands: {
 *     add({ counters }, { name, by }: { name: string; by: number }) {
 *       const value = (counters.get(name) ?? 0) + by;
 *       counters.set(name, value);
 *       return value;
 *     },
 *   },
 *   queries: { get: ({ counters }, name: string) => counters.get(name) },
 * });
 */
export function defineState<
  const T extends Tables,
  C extends CommandsOf<T> = NoFunctions,
  Q extends QueriesOf<T> = NoFunctions,
>(definition: {
  readonly tables: T;
  // A type parameter with a default gives no types to the parameters of the user's functions. The
  // intersections provide those types.
  readonly commands?: C & CommandsOf<T>;
  readonly queries?: Q & QueriesOf<T>;
  readonly migrations?: { readonly [step: string]: Migration<NoInfer<T>> };
  readonly adminCommands?: readonly string[];
  readonly onRestore?: (tables: WritableTables<T>, restoredAt: number, context: Context) => void;
}): Definition<T, C, Q> {
  const hint = "pass { tables, commands, queries, migrations } to defineState";
  check(schema.object({}), { name: "", value: definition, hint });
  for (const part of Object.keys(definition)) {
    check(partSchema, { name: "a part of a definition", value: part, hint });
  }
  const { commands = {}, queries = {}, migrations = {}, adminCommands = [] } = definition;
  const complete = { ...definition, commands, queries, migrations, adminCommands };
  check(definitionSchema, { name: "", value: complete, hint });
  check(schema.listOf(schema.oneOf(...Object.keys(commands))), {
    name: "adminCommands",
    value: adminCommands,
    hint: "name commands of this definition",
  });
  return Object.freeze(complete) as Definition<T, C, Q>; // an omitted part has no functions
}

/**
 * Throws `QUORATE_STATE_INVALID` unless the value is an object of definitions. `name` is the
 * argument or option that has the value.
 */
export function checkState(state: unknown, name = "state"): void {
  const hint = "name each definition, as in { counters: defineState(…), locks: locks.state }";
  const code = "QUORATE_STATE_INVALID";
  if (Array.isArray(Object(state).adminCommands)) {
    const message = `${name} is one definition, but must be an object of definitions by name.`;
    throw new QuorateError({ code, message, hint, details: { option: name } });
  }
  check(schema.recordOf(definitionSchema), { name, value: state, hint, code });
}

type NoFunctions = { readonly [Name in never]: never };

const partSchema = schema.oneOf(
  "tables",
  "commands",
  "queries",
  "migrations",
  "adminCommands",
  "onRestore",
);

const breaking = schema.optional(schema.flag);
const absent = schema.is("absent in a step with drop", (value) => value === undefined);
const rewriteSchema = schema.exactObject({
  table: schema.text,
  each: schema.callback,
  breaking,
  drop: schema.optional(schema.text),
});
const dropSchema = schema.exactObject({ drop: schema.text, table: absent, each: absent, breaking });

const migrationSchema: schema.Schema = (step, path) => {
  const isObject = typeof step === "object" && step !== null;
  const isDropStep = isObject && Reflect.get(step, "drop") !== undefined;
  return isDropStep ? dropSchema(step, path) : rewriteSchema(step, path);
};

const definitionSchema: schema.Schema = schema.object({
  tables: schema.recordOf(schema.object({ name: schema.text })),
  commands: schema.recordOf(schema.callback),
  queries: schema.recordOf(schema.callback),
  migrations: schema.recordOf(migrationSchema),
  onRestore: schema.optional(schema.callback),
});

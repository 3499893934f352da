// Implements `defineState`, which declares one part of a replicated state: its tables, the commands
// that modify them and the queries that read them.

import { QuorateError } from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import type { ReadableTables, Tables, ValueOf, WritableTables } from "./table.ts";

/** The third argument passed to every command and query. */
export type Context = {
  /**
   * A counter that increases with every call that writes. A command sees the revision that its call
   * will get if it writes, and a query sees the last committed revision. Revisions never decrease,
   * but they jump far ahead when a cluster is restored.
   */
  readonly revision: number;
  /**
   * The wall-clock time on the node running the function, in milliseconds since the Unix epoch. It
   * can go backwards.
   */
  readonly now: number;
  /**
   * The total time that the cluster has had a leader, in milliseconds. Use this for timeouts,
   * because it never advances faster than real time, even if a system clock is adjusted. Queries on
   * a follower get an estimate.
   */
  readonly elapsedMs: number;
};

/** The values that a command or query may return. Returning a promise is a compile error. */
export type Returnable =
  | string
  | number
  | bigint
  | boolean
  | null
  | undefined
  | void
  | (object & { readonly then?: "commands and queries are synchronous" });

// `input` is typed as `never` so that functions with any input type satisfy the constraint.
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
 * A migration step, which is applied exactly once when you call `migrate()`. A step is identified
 * by its name and its table's stored name, so don't change either, and always add new steps at the
 * end.
 */
export type Migration<T extends Tables = Tables> = (
  | { [Name in keyof T & string]: RewriteStep<Name, ValueOf<T[Name]>> }[keyof T & string]
  | DropStep
) & {
  /**
   * Set this if older releases must not use the migrated data. Once the step has started, any node
   * whose release doesn't include it will reject commands and queries, so keep the step in all
   * future releases.
   */
  readonly breaking?: boolean;
};

type RewriteStep<Name, Value> = {
  /** The table's key in `tables`. */
  readonly table: Name;
  /** Returns a record's new value. The record keeps its existing TTL. */
  each(this: void, value: Value, key: string): Value;
  readonly drop?: undefined;
};

type DropStep = {
  /** Deletes every record in a table that an earlier release declared with `table(name)`. */
  readonly drop: string;
  readonly table?: undefined;
};

/**
 * A step that `defineState` has already checked. Its type doesn't depend on the tables, so that one
 * definition can be spread into another that has more tables.
 */
type CheckedMigration = (RewriteStep<never, never> | DropStep) & { readonly breaking?: boolean };

/** A group of related tables, commands and queries. */
export type Definition<
  T extends Tables = Tables,
  C extends Functions = Functions,
  Q extends Functions = Functions,
> = {
  readonly tables: T;
  readonly commands: C;
  readonly queries: Q;
  readonly migrations: { readonly [step: string]: CheckedMigration };
  /** The commands that a service only allows callers with the `admin` role to run. */
  readonly adminCommands: readonly string[];
  /**
   * The keys in `tables` whose rows and change feeds a service shows to callers with the `read`
   * role. The other tables require `admin`.
   */
  readonly publishedTables?: readonly string[];
  /**
   * Set by `@quorate/locks` so that its locks and jobs show up in metrics, the dashboard and the
   * CLI.
   *
   * @internal
   */
  readonly kind?: "locks";
  onRestore?(tables: WritableTables<T>, restoredAt: number, context: Context): void;
};

/** A replicated state, made up of named definitions. */
export type State = NotOneDefinition & { readonly [name: string]: Definition };

/**
 * Catches the mistake of passing a single definition where a state is expected, and includes the
 * fix in the compiler error. It detects this by looking for `adminCommands`, which every definition
 * has.
 */
type NotOneDefinition = {
  readonly adminCommands?: {
    readonly hint?: "expected a state, not one definition: write { name: definition }";
  } & Definition;
};

/**
 * Defines replicated state: a set of tables, the commands that modify them and the queries that
 * read them. Commands and queries are synchronous functions that take the tables, an input and a
 * context.
 *
 * A command runs on the leader, and its writes are replicated to the other nodes. It may run more
 * than once, although only one run takes effect, so it must not have side effects outside its
 * tables. It's free to read the clock and use random numbers. If it throws or returns a rejection,
 * its writes are discarded.
 *
 * `publishedTables` lists the tables that a service's clients may follow and browse without the
 * `admin` role. By default, they only see what your queries return.
 *
 * `migrations` lists the steps that `migrate()` runs, in declaration order.
 *
 * `onRestore` runs once, before the first command, after a cluster has been restored from a backup
 * or recovered from a single node. `restoredAt` is the time on the host that did the restore, in
 * milliseconds since the Unix epoch. The hook isn't subject to the state's limits. If it throws,
 * the cluster rejects writes.
 *
 * Throws `QUORATE_OPTIONS_INVALID` if the definition has an invalid or unknown property.
 *
 * @category Start here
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
  // TypeScript won't infer the parameter types of the user's functions from a type parameter that
  // has a default, so we supply them through these intersections.
  readonly commands?: C & CommandsOf<T>;
  readonly queries?: Q & QueriesOf<T>;
  readonly migrations?: { readonly [step: string]: Migration<NoInfer<T>> };
  readonly adminCommands?: readonly string[];
  readonly publishedTables?: readonly string[];
  readonly onRestore?: (tables: WritableTables<T>, restoredAt: number, context: Context) => void;
}): Definition<T, C, Q> {
  const hint = "pass `{ tables, commands, queries, migrations }` to `defineState`";
  check(schema.object({}), { name: "", value: definition, hint });
  for (const part of Object.keys(definition)) {
    check(partSchema, { name: "each key in a definition", value: part, hint });
  }
  const { commands = {}, queries = {}, migrations = {}, adminCommands = [] } = definition;
  const complete = { ...definition, commands, queries, migrations, adminCommands };
  check(definitionSchema, { name: "", value: complete, hint });
  check(schema.listOf(schema.oneOf(...Object.keys(commands))), {
    name: "adminCommands",
    value: adminCommands,
    hint: "list only commands that belong to this definition",
  });
  const ownTables = Object.entries(definition.tables).filter(([, { isPrivate }]) => !isPrivate);
  check(schema.optional(schema.listOf(schema.oneOf(...ownTables.map(([key]) => key)))), {
    name: "publishedTables",
    value: definition.publishedTables,
    hint: "list only keys of this definition's `tables`",
  });
  return Object.freeze(complete) as Definition<T, C, Q>; // omitted sections are empty
}

/**
 * Throws `QUORATE_STATE_INVALID` unless `state` is an object whose values are definitions. `name`
 * is the argument or option to mention in the error.
 */
export function checkState(state: unknown, name = "state"): void {
  const hint =
    "give each definition a name, as in `{ counters: defineState(…), locks: locks.state }`";
  const code = "QUORATE_STATE_INVALID";
  if (Array.isArray(Object(state).adminCommands)) {
    const message = `\`${name}\` must be an object of named definitions, not a single definition.`;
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
  "publishedTables",
  "onRestore",
);

const breaking = schema.optional(schema.flag);
const absent = schema.is("omitted when `drop` is set", (value) => value === undefined);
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

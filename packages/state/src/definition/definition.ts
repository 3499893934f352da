// A part of a replicated state: tables, commands that change them and queries that read them, all
// plain functions. The types here carry what callers need: names, inputs and answers.

import { check, shape } from "@quorate/contracts/internal";
import type { StandardSchema } from "./checked.ts";
import type { Call } from "../protocol/call.ts";
import type { QueryOptionName } from "../callers/query-arguments.ts";
import type { Refusal } from "./refusal.ts";
import type { ReadableTables, Tables, ValueOf, WritableTables } from "./table.ts";

/** The facts that a command or query gets besides its tables and its input. */
export type Context = {
  /**
   * Counts the calls that write. A command gets the number that it will have if it writes, and a
   * query gets the last committed number. It only grows, and a restored cluster skips many numbers.
   */
  readonly revision: number;
  /** The wall clock of the member that runs the function, in ms since 1970. It can go backwards. */
  readonly now: number;
  /**
   * The time for which the cluster has had a leader, in ms. Use it for timeouts: it never runs
   * faster than real time, even if a clock is set. A query on a follower gets an estimate.
   */
  readonly elapsedMs: number;
  /**
   * Present for commands if the leader has the option `ephemeral`. Such a cluster may have replaced
   * a lost cluster only `elapsedMs` ago, and the leases of that cluster may still run.
   */
  readonly isEphemeral?: true;
};

/** The answer of a command or query: plain data, returned at once. */
export type Answer =
  | string
  | number
  | bigint
  | boolean
  | null
  | undefined
  | void
  | (object & { readonly then?: "commands and queries are synchronous" });

// An input of type `never` in the constraint admits functions of any input; their own types are inferred.
type CommandsOf<T extends Tables> = {
  readonly [name: string]: (tables: WritableTables<T>, input: never, context: Context) => Answer;
};
type QueriesOf<T extends Tables> = {
  readonly [name: string]: (tables: ReadableTables<T>, input: never, context: Context) => Answer;
};
type Functions = {
  readonly [name: string]: (tables: never, input: never, context: Context) => unknown;
};

/** A step of a migration. It takes effect once, when `migrate()` is called. */
export type Migration<T extends Tables = Tables> = (
  | { [Name in keyof T & string]: RewriteStep<Name, ValueOf<T[Name]>> }[keyof T & string]
  | DropStep
) & {
  /**
   * True if earlier releases must not use the migrated data. Once the step has begun, a member
   * that lacks it refuses commands and queries. So keep the step in all later releases.
   */
  readonly breaking?: boolean;
};

type RewriteStep<Name, Value> = {
  /** The name of the table in `tables`. */
  readonly table: Name;
  /** Returns the new value of a record. The record keeps its time to live. */
  each(value: Value, key: string): Value;
  readonly drop?: undefined;
};

type DropStep = {
  /** Deletes all records of the table that `table(name)` declared in an earlier release. */
  readonly drop: string;
  readonly table?: undefined;
};

/** A step that `defineState` has checked. It fits all tables, so a definition can be spread. */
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
  onRestore?(tables: WritableTables<T>, restoredAt: number, context: Context): void;
};

/** A replicated state: definitions by name. */
export type State = NotOneDefinition & { readonly [name: string]: Definition };

/** Puts the remedy into the error of the compiler. Every definition has `adminCommands`. */
type NotOneDefinition = {
  readonly adminCommands?: {
    readonly hint?: "expected a state, not one definition: write { name: definition }";
  } & Definition;
};

/**
 * Defines replicated state: tables, commands that change them, and queries that read them. Commands
 * and queries are synchronous functions of tables, input and context.
 *
 * A command runs on the leader, and the other members copy its writes. It can run several times,
 * and only one run takes effect, so it must change nothing but its tables. It may read the clock
 * and use random numbers. A command that returns a refusal or throws has no effect.
 *
 * `migrations` are steps that `migrate()` runs in the order of their declaration.
 *
 * `onRestore` runs once in a cluster that was restored from a backup or recovered from one member,
 * before its first command. It gets the time of the machine that restored it, in ms since 1970. It
 * may exceed the limits of the state. If it throws, the cluster refuses writes.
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
  // The intersections give the parameters of the functions their types, despite the defaults.
  readonly commands?: C & CommandsOf<T>;
  readonly queries?: Q & QueriesOf<T>;
  readonly migrations?: { readonly [step: string]: Migration<NoInfer<T>> };
  readonly adminCommands?: readonly string[];
  readonly onRestore?: (tables: WritableTables<T>, restoredAt: number, context: Context) => void;
}): Definition<T, C, Q> {
  const hint = "pass { tables, commands, queries, migrations } to defineState";
  check(shape.object({}), { name: "", value: definition, hint });
  for (const part of Object.keys(definition)) {
    check(partShape, { name: "a part of a definition", value: part, hint });
  }
  const { commands = {}, queries = {}, migrations = {}, adminCommands = [] } = definition;
  const complete = { ...definition, commands, queries, migrations, adminCommands };
  check(definitionShape, { name: "", value: complete, hint });
  check(shape.listOf(shape.oneOf(...Object.keys(commands))), {
    name: "adminCommands",
    value: adminCommands,
    hint: "name commands of this definition",
  });
  return Object.freeze(complete) as Definition<T, C, Q>; // an omitted part has no functions
}

type NoFunctions = { readonly [Name in never]: never };

const partShape = shape.oneOf(
  "tables",
  "commands",
  "queries",
  "migrations",
  "adminCommands",
  "onRestore",
);

const breaking = shape.optional(shape.flag);
const absent = shape.is("absent in a step with drop", (value) => value === undefined);
const rewriteShape = shape.exactObject({
  table: shape.text,
  each: shape.callback,
  breaking,
  drop: shape.optional(shape.text),
});
const dropShape = shape.exactObject({ drop: shape.text, table: absent, each: absent, breaking });

const migrationShape: shape.Shape = (step, path) => {
  const drops =
    typeof step === "object" && step !== null && Reflect.get(step, "drop") !== undefined;
  return drops ? dropShape(step, path) : rewriteShape(step, path);
};

export const definitionShape: shape.Shape = shape.object({
  tables: shape.recordOf(shape.object({ name: shape.text })),
  commands: shape.recordOf(shape.callback),
  queries: shape.recordOf(shape.callback),
  migrations: shape.recordOf(migrationShape),
  onRestore: shape.optional(shape.callback),
});

type AnswerOf<F> = F extends (...args: never) => infer Result ? Exclude<Result, Refusal> : never;
type InputOf<F> = F extends (
  tables: never,
  input: never,
  context: never,
  schema?: infer Schema,
) => unknown
  ? Schema extends StandardSchema
    ? NonNullable<Schema["~standard"]["types"]>["input"]
    : F extends (tables: never, ...others: infer Others) => unknown
      ? Others extends readonly [infer Input, ...unknown[]]
        ? Input
        : undefined
      : never
  : never;
/** A function of a caller. Its input is optional if the command or query accepts undefined. */
type Caller<F, Options, Result = Promise<AnswerOf<F>>> =
  undefined extends InputOf<F>
    ? (input?: InputOf<F>, options?: Options) => Result
    : (input: InputOf<F>, options?: Options) => Result;

/**
 * Like `Caller`, for a query. Without input, it takes its options first. So an input that could be
 * mistaken for options needs the second argument, even if that is `{}`.
 */
type QueryCaller<F, Options, Result = Promise<AnswerOf<F>>> = [InputOf<F>] extends [void]
  ? ((options?: Options) => Result) & ((input: undefined, options?: Options) => Result)
  : true extends ResemblesOptions<InputOf<F>>
    ? (input: InputOf<F>, options: Options) => Result
    : Caller<F, Options, Result>;

/** True if a value of this type can consist of nothing but the names of options. */
type ResemblesOptions<Input> = Input extends object
  ? [keyof Input & QueryOptionName] extends [never]
    ? false
    : Pick<Input, keyof Input & QueryOptionName> extends Input
      ? true
      : false
  : false;

/** Options of a watch. */
export type WatchOptions = {
  /** Ends the watch. */
  readonly signal?: AbortSignal;
  /**
   * How long the watch tries to become current, in ms, before it throws a retryable error. With
   * `Infinity` it waits through every outage.
   *
   * Default on a member: 10,000 for the first answer, then 4,000. Default on a client: `Infinity`.
   */
  readonly timeoutMs?: number;
};

/** The commands of a state as functions for callers. */
export type Calls<S, Options> = {
  readonly [Name in keyof S]: S[Name] extends { readonly commands: infer C }
    ? { readonly [Command in keyof C]: Caller<C[Command], Options> }
    : never;
};

/** A call for a batch. `answer` is never present: it carries the type. */
export type PlannedCall<Result = unknown> = Call & { readonly answer?: readonly [Result] };

/** The commands of a state as functions that return calls for a batch. They send nothing. */
export type PlannedCalls<S> = {
  readonly [Name in keyof S]: S[Name] extends { readonly commands: infer C }
    ? {
        readonly [Command in keyof C]: Caller<C[Command], never, PlannedCall<AnswerOf<C[Command]>>>;
      }
    : never;
};

/**
 * Sends up to 1,000 calls as one request. They run in order with nothing in between, and take
 * effect once. Resolves like `Promise.allSettled`, with a result for each call: a refusal of one
 * does not undo the others. Rejects like a single call, and with `QUORATE_ARGUMENT_INVALID`. If one
 * command is unknown or its input is invalid, none runs.
 *
 * @example
 * const [hits] = await client.batch((call) => [call.counters.add({ name: "hits", by: 1 }), call.registers.set({ key, value })]);
 * if (hits.status === "fulfilled") console.log(hits.value);
 */
export type Batch<S, Options> = <const Planned extends readonly PlannedCall[]>(
  plan: (call: PlannedCalls<S>) => Planned,
  options?: Options,
) => Promise<{
  -readonly [At in keyof Planned]: PromiseSettledResult<NonNullable<Planned[At]["answer"]>[0]>;
}>;

/** The queries of a state as functions for callers. */
export type Reads<S, Options> = {
  readonly [Name in keyof S]: S[Name] extends { readonly queries: infer Q }
    ? { readonly [Query in keyof Q]: QueryCaller<Q[Query], Options> }
    : never;
};

/** The queries of a state as functions that return every new answer. */
export type Watches<S, Options = WatchOptions> = {
  readonly [Name in keyof S]: S[Name] extends { readonly queries: infer Q }
    ? {
        readonly [Query in keyof Q]: QueryCaller<
          Q[Query],
          Options,
          AsyncIterableIterator<AnswerOf<Q[Query]>>
        >;
      }
    : never;
};

/** Options of a change feed. */
export type ChangesOptions = WatchOptions & {
  /** The cursor of the last item that was processed. Without it, the feed begins with a copy. */
  readonly after?: string | undefined;
};

/** The writes of one call to one table, or a part of the first copy of that table. */
export type Change<Value> = {
  /** Continues the feed after this item, on any member. Undefined until the copy is complete. */
  readonly cursor: string | undefined;
  /** Apply them in order. `value` is undefined if the key was deleted or has expired. */
  readonly writes: readonly { readonly key: string; readonly value: Value | undefined }[];
};

/**
 * The tables of a state as functions that return their committed writes, in order and without a
 * gap. A feed throws `QUORATE_CURSOR_EXPIRED` if it no longer has the writes after its cursor.
 */
export type Changes<S, Options = ChangesOptions> = {
  readonly [Name in keyof S]: S[Name] extends { readonly tables: infer T }
    ? {
        readonly [Alias in keyof T]: (
          options?: Options,
        ) => AsyncIterableIterator<Change<ValueOf<T[Alias]>>>;
      }
    : never;
};

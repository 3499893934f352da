// A part of a replicated state: tables, commands that change them and queries that read them, all plain functions. The types
// here carry what callers need: names, inputs and answers.

import { check, shape } from "@quorate/contracts/adapter-kit";
import type { StandardSchema } from "./checked.ts";
import type { Call } from "./call.ts";
import type { Refusal } from "./refusal.ts";
import type { ReadableTables, Tables, WritableTables } from "./table.ts";

/** The facts besides tables and input that a command or query may depend on. They are equal on every server. */
export type Context = {
  /** Milliseconds since 1970 as recorded in the log. Never decreases, and is up to 100 ms behind the leader's clock. */
  readonly now: number;
  /** The term of the leader that wrote the entry. */
  readonly term: number;
  /**
   * How long that leader had led, in ms of its monotonic clock, up to 100 ms behind. Use it for timeouts: unlike `now`, it does not
   * jump or stop when a clock is set. It begins at 0 in each term.
   */
  readonly termMs: number;
  /** The index of the command's entry in the log; for a query, of the last applied entry. The commands of a batch share it. */
  readonly index: number;
  /** The version of the definition that is in force; see `defineState`. */
  readonly version: number;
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

/** Tables, commands and queries that belong together. */
export type Definition<
  T extends Tables = Tables,
  C extends Functions = Functions,
  Q extends Functions = Functions,
> = {
  readonly tables: T;
  readonly commands: C;
  readonly queries: Q;
  readonly version: number;
  /** The commands for which a service requires the role `admin`. */
  readonly adminCommands: readonly string[];
  onRestore?(tables: WritableTables<T>, restoredAt: number, context: Context): void;
};

/** A replicated state: definitions by name. */
export type State = { readonly [name: string]: Definition };

/**
 * Defines replicated state: tables, commands that change them, and queries that read them. Commands and queries are plain
 * synchronous functions of tables, input and context. They run on every server, so they must depend on nothing else: no clock,
 * chance, IO or variables outside. A command that returns a refusal or throws has no effect.
 *
 * `version` (default 1) grows when a command changes its behaviour. Commands read the version that is in force in their context
 * and keep the old behaviour until the new version is in force on all servers.
 *
 * `onRestore` runs once in a cluster that was restored from a backup or recovered from one member, before its first command. It gets
 * the time of the machine that restored it, in ms since 1970. It may exceed `maxStateBytes`. If it throws, the server stops.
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
  C extends CommandsOf<T>,
  Q extends QueriesOf<T>,
>(definition: {
  readonly tables: T;
  readonly commands: C;
  readonly queries: Q;
  readonly version?: number;
  readonly adminCommands?: readonly string[];
  readonly onRestore?: (tables: WritableTables<T>, restoredAt: number, context: Context) => void;
}): Definition<T, C, Q> {
  check(definitionShape, {
    name: "",
    value: definition,
    hint: "pass { tables, commands, queries } to defineState",
  });
  const {
    tables,
    commands,
    queries,
    version = 1,
    adminCommands = [],
    onRestore = () => {},
  } = definition;
  const hint = "raise the version of a definition by one";
  check(shape.wholeNumber({ from: 1 }), { name: "version", value: version, hint });
  const commandNames = shape.listOf(shape.oneOf(...Object.keys(commands)));
  check(commandNames, {
    name: "adminCommands",
    value: adminCommands,
    hint: "name commands of this definition",
  });
  return Object.freeze({ tables, commands, queries, version, adminCommands, onRestore });
}

export const definitionShape: shape.Shape = shape.object({
  tables: shape.recordOf(shape.object({ name: shape.text })),
  commands: shape.recordOf(shape.callback),
  queries: shape.recordOf(shape.callback),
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

/** Options of a watch. */
export type WatchOptions = {
  /** Ends the watch. */
  readonly signal?: AbortSignal;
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
 * Sends up to 1,000 calls as one entry of the log. They run in order with nothing in between, and take effect once. Resolves like
 * `Promise.allSettled`, with a result for each call: a refusal of one does not undo the others. Rejects like a single call, and with
 * `QUORATE_ARGUMENT_INVALID`. If one command is unknown or its input is invalid, none runs.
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
    ? { readonly [Query in keyof Q]: Caller<Q[Query], Options> }
    : never;
};

/** The queries of a state as functions that return every new answer. */
export type Watches<S> = {
  readonly [Name in keyof S]: S[Name] extends { readonly queries: infer Q }
    ? {
        readonly [Query in keyof Q]: Caller<
          Q[Query],
          WatchOptions,
          AsyncIterableIterator<AnswerOf<Q[Query]>>
        >;
      }
    : never;
};

// The types of `call`, `batch`, `read`, `watch` and `changes`. They derive the names, inputs and
// results from the functions of a state, so callers need no generated code.

import type { StandardSchema } from "../definition/checked.ts";
import type { Rejection } from "../definition/rejection.ts";
import type { ValueOf } from "../definition/table.ts";
import type { Call } from "../protocol/call.ts";
import type { QueryOptionName } from "./query-arguments.ts";

/** Options of a watch. */
export type WatchOptions = {
  /** Ends the watch. */
  readonly signal?: AbortSignal;
  /**
   * How long the watch tries to become current, in ms, before it throws a retryable error. With
   * `Infinity` it waits through every outage.
   *
   * Default on a node: 10,000 for the first result, then 4,000. Default on a client: `Infinity`.
   */
  readonly timeoutMs?: number;
};

/** The commands of a state as functions for callers. */
export type Calls<S, Options> = {
  readonly [Name in keyof S]: S[Name] extends { readonly commands: infer C }
    ? { readonly [Command in keyof C]: Caller<C[Command], Options> }
    : never;
};

/** A call for a batch. The property `result` only carries a type, and is absent at run time. */
export type PlannedCall<Result = unknown> = Call & { readonly result?: readonly [Result] };

/** The commands of a state as functions that return calls for a batch. They send nothing. */
export type PlannedCalls<S> = {
  readonly [Name in keyof S]: S[Name] extends { readonly commands: infer C }
    ? {
        readonly [Command in keyof C]: Caller<C[Command], never, PlannedCall<ResultOf<C[Command]>>>;
      }
    : never;
};

/** Options of a batch, besides those of a call. */
export type BatchOptions = {
  /** If one call is rejected, no call has an effect, and the batch rejects. Default false. */
  readonly atomic?: boolean | undefined;
};

/**
 * Sends up to 1,000 calls as one request. They run in order, with no other command or query in
 * between, and take effect once.
 *
 * Resolves like `Promise.allSettled`, with a result for each call. A rejection undoes only its own
 * call, unless the batch is `atomic`.
 *
 * The batch rejects without an effect if a command is unknown, an input fails its schema, or a call
 * of an atomic batch is rejected. The error is that of the call, with its index in `details.step`.
 * It also rejects for the same reasons as a single call, and with `QUORATE_ARGUMENT_INVALID`.
 *
 * @example
 * const [hits] = await client.batch((call) => [
 *   call.counters.add({ name: "hits", by: 1 }),
 *   call.registers.set({ key, value }),
 * ]);
 * if (hits.status === "fulfilled") console.log(hits.value);
 */
export type Batch<S, Options = unknown> = <const Planned extends readonly PlannedCall[]>(
  plan: (call: PlannedCalls<S>) => Planned,
  options?: Options & BatchOptions,
) => Promise<{
  -readonly [At in keyof Planned]: PromiseSettledResult<NonNullable<Planned[At]["result"]>[0]>;
}>;

/** The queries of a state as functions for callers. */
export type Reads<S, Options> = {
  readonly [Name in keyof S]: S[Name] extends { readonly queries: infer Q }
    ? { readonly [Query in keyof Q]: QueryCaller<Q[Query], Options> }
    : never;
};

/** The queries of a state as functions that return every new result. */
export type Watches<S, Options = WatchOptions> = {
  readonly [Name in keyof S]: S[Name] extends { readonly queries: infer Q }
    ? {
        readonly [Query in keyof Q]: QueryCaller<
          Q[Query],
          Options,
          AsyncIterableIterator<ResultOf<Q[Query]>>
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
  /** Continues the feed after this item, on any node. Undefined until the copy is complete. */
  readonly cursor: string | undefined;
  /** Apply the writes in order. `value` is undefined if the key was deleted or has expired. */
  readonly writes: readonly { readonly key: string; readonly value: Value | undefined }[];
};

/**
 * The tables of a state as functions that return their committed writes, in order and without a
 * gap. A feed throws `QUORATE_CURSOR_EXPIRED` if it no longer has the writes after its cursor.
 */
export type Changes<S, Options = ChangesOptions> = {
  readonly [Name in keyof S]: S[Name] extends { readonly tables: infer T }
    ? {
        readonly [Alias in keyof T as T[Alias] extends { readonly isPrivate: true }
          ? never
          : Alias]: (options?: Options) => AsyncIterableIterator<Change<ValueOf<T[Alias]>>>;
      }
    : never;
};

/** The result that a caller gets from the command or query `F`. A rejection becomes an error. */
export type ResultOf<F> = F extends (...args: never) => infer Result
  ? Exclude<Result, Rejection>
  : never;

/**
 * The input that a caller passes to the command or query `F`. If `F` comes from `checked`, this is
 * the input of its schema. Otherwise it is the second parameter of `F`.
 */
export type InputOf<F> = F extends (
  tables: never,
  input: never,
  context: never,
  schema?: infer Schema,
) => unknown
  ? Schema extends StandardSchema
    ? NonNullable<Schema["~standard"]["types"]>["input"]
    : SecondParameterOf<F>
  : never;

type SecondParameterOf<F> = F extends (tables: never, ...others: infer Others) => unknown
  ? Others extends readonly [infer Input, ...unknown[]]
    ? Input
    : undefined
  : never;

/** The function that calls `F`. Its input is optional if `F` accepts undefined. */
type Caller<F, Options, Result = Promise<ResultOf<F>>> =
  undefined extends InputOf<F>
    ? (input?: InputOf<F>, options?: Options) => Result
    : (input: InputOf<F>, options?: Options) => Result;

/**
 * The function that calls the query `F`. A query without input takes its options first. So if an
 * input could be mistaken for options, the second argument is required, even if it is `{}`.
 */
type QueryCaller<F, Options, Result = Promise<ResultOf<F>>> = [InputOf<F>] extends [void]
  ? ((options?: Options) => Result) & ((input: undefined, options?: Options) => Result)
  : true extends ResemblesOptions<InputOf<F>>
    ? (input: InputOf<F>, options: Options) => Result
    : Caller<F, Options, Result>;

/** True if a value of this type can have only properties that are named like options. */
type ResemblesOptions<Input> = Input extends object
  ? [keyof Input & QueryOptionName] extends [never]
    ? false
    : Pick<Input, keyof Input & QueryOptionName> extends Input
      ? true
      : false
  : false;

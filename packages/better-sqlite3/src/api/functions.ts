// Runs a connection's user-defined functions. They're closures, so they have to stay on the
// application thread. A query calls back into that thread while it's waiting for the result (see
// node-thread/function-proxies.ts).

import type { Callback, Returned } from "../protocol.ts";
import { toDriverValue } from "./parameters.ts";
import { fromValue } from "./rows.ts";

/**
 * An argument passed from SQL. It's `any` because `@types/better-sqlite3` lets applications use
 * these arguments without checking their type.
 */
// oxlint-disable-next-line typescript/no-explicit-any
export type Untyped = any;

export type Callable = (...args: Untyped[]) => unknown;

/**
 * A function registered with `function` or `aggregate`. Scalar functions only have a `call` step.
 */
export type Definition = {
  /** The number of arguments, or undefined if the function is variadic. */
  readonly arity: number | undefined;
  readonly hasSafeIntegers: boolean;
  readonly start?: unknown;
  readonly steps: Partial<Record<Callback["step"], Callable | undefined>>;
};

type Group = { readonly definition: Definition; total: unknown };

export class Functions {
  /** The overloads of each function, newest first, keyed by lowercase name. */
  readonly #definitions = new Map<string, Definition[]>();
  /** The aggregate accumulators for the statement that's currently running. */
  readonly #groups = new Map<number, Group>();
  #thrown: { readonly error: unknown } | undefined;

  add(name: string, definition: Definition): void {
    const earlier = this.#definitions.get(name) ?? [];
    const others = earlier.filter(({ arity }) => arity !== definition.arity);
    this.#definitions.set(name, [definition, ...others]);
  }

  respond(callback: Callback): Returned {
    const { name, step, group, args } = callback;
    const all = this.#definitions.get(name);
    if (all === undefined) return { error: `no such function: ${name}` };
    // When an aggregate runs over zero rows, `result` is the only call, so there's no argument
    // count to choose an overload by.
    const definition =
      this.#groups.get(group)?.definition ??
      all.find(({ arity }) => step === "result" || arity === args.length) ??
      all.find(({ arity }) => arity === undefined);
    if (definition === undefined) {
      return { error: `wrong number of arguments to function ${name}()` };
    }
    try {
      const value = toDriverValue(this.#run(definition, callback));
      if (value !== undefined) return { value };
      throw new TypeError(`User-defined function ${name}() returned an invalid value`);
    } catch (error) {
      this.#thrown ??= { error };
      return { error: `user-defined function ${name}() threw an error` };
    }
  }

  /**
   * Cleans up after a statement, and rethrows the first error that a user-defined function threw.
   */
  endStatement(): void {
    const thrown = this.#thrown;
    this.#thrown = undefined;
    this.#groups.clear();
    if (thrown !== undefined) throw thrown.error;
  }

  #run(definition: Definition, { step, group: id, args }: Callback): unknown {
    const values = args.map((value) => fromValue(value, definition.hasSafeIntegers));
    const run = definition.steps[step] ?? ((total: unknown) => total);
    if (step === "call") return Reflect.apply(run, undefined, values);
    const { start } = definition;
    const group = this.#groups.getOrInsertComputed(id, () => ({
      definition,
      total: typeof start === "function" ? start() : start,
    }));
    const returned: unknown = Reflect.apply(run, undefined, [group.total, ...values]);
    if (step === "result") return returned;
    if (returned !== undefined) group.total = returned;
    return null;
  }
}

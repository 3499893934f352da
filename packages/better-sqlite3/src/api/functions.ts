// The user-defined functions of a connection. They stay in the program's thread, with their
// closures. A read calls them while that thread waits: see node-thread/function-proxies.ts.

import type { Callback, Returned } from "../protocol.ts";
import { toDriverValue } from "./parameters.ts";
import { fromValue } from "./rows.ts";

/** An argument from SQL. Programs use it without a check, as `@types/better-sqlite3` allows. */
// oxlint-disable-next-line typescript/no-explicit-any
export type Untyped = any;

export type Callable = (...args: Untyped[]) => unknown;

/** The arguments of `function` or `aggregate`. A scalar function has only `call`. */
export type Definition = {
  /** Undefined if any number of arguments is accepted. */
  readonly arity: number | undefined;
  readonly hasSafeIntegers: boolean;
  readonly start?: unknown;
  readonly steps: Partial<Record<Callback["step"], Callable | undefined>>;
};

type Group = { readonly definition: Definition; total: unknown };

export class Functions {
  /** By name in lower case. The latest definition comes first. */
  readonly #definitions = new Map<string, Definition[]>();
  /** The accumulators of the running statement. */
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
    // The result of an aggregate over no rows has no arguments that could select a definition.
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
      return { error: `the function ${name} has thrown` };
    }
  }

  /** Throws what a function of the statement has thrown. */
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
    const group = this.#groups.get(id) ?? {
      definition,
      total: typeof start === "function" ? start() : start,
    };
    this.#groups.set(id, group);
    const returned: unknown = Reflect.apply(run, undefined, [group.total, ...values]);
    if (step === "result") return returned;
    if (returned !== undefined) group.total = returned;
    return null;
  }
}

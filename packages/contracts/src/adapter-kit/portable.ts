// Lets adapters be used from a worker thread. An adapter object can't be sent to another thread, so
// it records the factory call that created it and the worker repeats that call.

import { checkRuntime } from "../internal/runtime.ts";
import { checkArgument, is, object, text } from "./schema.ts";

/** Describes the factory call that created an adapter. */
export type AdapterOrigin = {
  /** The `import.meta` of the module that exports the factory function. */
  readonly meta: object;
  /**
   * The module's file name, without the extension. If `meta` has a different name, the module has
   * been bundled.
   */
  readonly file: string;
  /** The name under which the factory function is exported. */
  readonly export: string;
  /**
   * The argument passed to the factory. To be sent to a worker, it can only contain plain data and
   * other portable adapters.
   */
  readonly options?: unknown;
};

/**
 * This is a global symbol because the adapter and the node may be using different copies of this
 * package.
 */
const ORIGIN = Symbol.for("quorate.adapterOrigin");

const adapterSchema = is("an adapter", (value) => Object(value) === value);
const originSchema = object({ meta: object({}), file: text, export: text });

/**
 * Marks `adapter` as usable by nodes that have the `worker` option set, and returns it. The factory
 * function must not open any resources, because the worker calls it again and the original adapter
 * is never used.
 *
 * @throws QuorateError `QUORATE_ARGUMENT_INVALID` if `adapter` or `origin` is invalid, or
 *   `QUORATE_RUNTIME_UNSUPPORTED` if the runtime is too old.
 *
 * @example
 * ```ts
 * export function myCodec(options) {
 *   const origin = { meta: import.meta, file: "my-codec", export: "myCodec", options };
 *   return portable(createCodec(format, options), origin);
 * }
 * ```
 */
export function portable<Adapter extends object>(adapter: Adapter, origin: AdapterOrigin): Adapter {
  // Every built-in adapter is created here, and some can be used without starting a node.
  checkRuntime();
  checkArgument(adapterSchema, "adapter", adapter);
  checkArgument(originSchema, "origin", origin);
  // The property is non-enumerable so that a modified copy such as `{ ...adapter, write }` isn't
  // portable, since the worker would silently lose the override. The origin is wrapped in a
  // function so that logging the adapter doesn't print any secrets in its options.
  return Object.defineProperty(adapter, ORIGIN, { value: () => origin, configurable: true });
}

/**
 * Returns the factory call that created a portable adapter, or undefined if `value` isn't portable.
 */
export function originOf(value: unknown): AdapterOrigin | undefined {
  return Object.getOwnPropertyDescriptor(Object(value), ORIGIN)?.value();
}

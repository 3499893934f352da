// An object cannot move to a worker thread. So an adapter records the call that has created it, and
// the worker repeats that call.

import { checkArgument, is, object, text } from "./schema.ts";

/** The call that has created an adapter. */
export type AdapterOrigin = {
  /** `import.meta` of the file that exports the function. */
  readonly meta: object;
  /** The name of that file without its extension. Another name in `meta` reveals a bundle. */
  readonly file: string;
  /** The name of the function. */
  readonly export: string;
  /** Its argument. A worker accepts plain data, and other portable adapters inside it. */
  readonly options?: unknown;
};

/** A registered symbol, because an adapter and its node may have two copies of this package. */
const ORIGIN = Symbol.for("quorate.adapterOrigin");

const adapterSchema = is("an adapter", (value) => Object(value) === value);
const originSchema = object({ meta: object({}), file: text, export: text });

/**
 * Marks `adapter` so that a node with the option `worker` accepts it, and returns it. The function
 * must open nothing, because its first result stays unused. Throws `QUORATE_ARGUMENT_INVALID`.
 *
 * @example
 * export function myCodec(options) {
 *   const origin = { meta: import.meta, file: "my-codec", export: "myCodec", options };
 *   return portable(createCodec(format, options), origin);
 * }
 */
export function portable<Adapter extends object>(adapter: Adapter, origin: AdapterOrigin): Adapter {
  checkArgument(adapterSchema, "adapter", adapter);
  checkArgument(originSchema, "origin", origin);
  // Not enumerable: the worker would silently drop the changes of `{ ...adapter, write }`.
  // A function: an inspection of the adapter would otherwise print the secrets in its options.
  return Object.defineProperty(adapter, ORIGIN, { value: () => origin, configurable: true });
}

/** Returns the call that has created a portable adapter, and undefined for any other value. */
export function originOf(value: unknown): AdapterOrigin | undefined {
  return Object.getOwnPropertyDescriptor(Object(value), ORIGIN)?.value();
}

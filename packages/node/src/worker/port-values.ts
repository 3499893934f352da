// Prepares values for the port between two threads, which copies them.

/** Returns the bytes in a buffer of their own. A port would copy the whole buffer of a view. */
export function withOwnBuffer(bytes: Uint8Array): Uint8Array {
  return bytes.byteLength === bytes.buffer.byteLength ? bytes : new Uint8Array(bytes);
}

/**
 * Returns a copy with only strings, numbers and booleans. A port rejects a signal or a function.
 */
export function scalarsOf<Value extends object>(value: Value): Value {
  const scalars: Record<string, unknown> = {};
  // `for…in` includes inherited properties, which a port would omit.
  for (const key in value) {
    if (["string", "number", "boolean"].includes(typeof value[key])) scalars[key] = value[key];
  }
  // Besides the optional signal, options of calls and membership changes have only scalars.
  return scalars as Value;
}

// Helpers for preparing values to be cloned to another thread through a message port.

/**
 * Returns the bytes in their own buffer, because posting a view would clone its entire underlying
 * buffer.
 */
export function withOwnBuffer(bytes: Uint8Array): Uint8Array {
  return bytes.byteLength === bytes.buffer.byteLength ? bytes : new Uint8Array(bytes);
}

/**
 * Returns a copy containing only the string, number and boolean properties, because signals and
 * functions can't be posted to another thread.
 */
export function scalarsOf<Value extends object>(value: Value): Value {
  const scalars: Record<string, unknown> = {};
  // Use `for…in` to pick up inherited properties, which cloning would omit.
  for (const key in value) {
    if (["string", "number", "boolean"].includes(typeof value[key])) scalars[key] = value[key];
  }
  // The cast is safe because call options and membership changes only contain scalars, apart from
  // the optional signal.
  return scalars as Value;
}

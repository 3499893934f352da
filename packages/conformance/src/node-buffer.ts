// A `Buffer` is a valid `Uint8Array` for every port, but its `toJSON` and its `slice` differ.

/** Returns the bytes as a socket of Node passes them. Other runtimes have no `Buffer`. */
export function asBuffer(bytes: Uint8Array): Uint8Array {
  const runtime: { Buffer?: { from(bytes: Uint8Array): Uint8Array } } = Object(globalThis);
  return runtime.Buffer?.from(bytes) ?? bytes;
}

// Adapters must accept a `Buffer` anywhere they accept a `Uint8Array`. That needs testing because a
// Buffer's `toJSON` and `slice` methods behave differently.

/**
 * Copies the bytes into a `Buffer`, which is what a Node.js socket would deliver. Returns them
 * unchanged in runtimes that don't have `Buffer`.
 */
export function asBuffer(bytes: Uint8Array): Uint8Array {
  const runtime: { Buffer?: { from(bytes: Uint8Array): Uint8Array } } = Object(globalThis);
  return runtime.Buffer?.from(bytes) ?? bytes;
}

// Encodes and decodes UTF-8 strings within an existing buffer.
//
// For short strings, the Node.js `Buffer` methods are three times faster than `TextEncoder` because
// they don't allocate a view or a result object. We use them when they're available and work on a
// plain `Uint8Array`.

type BufferMethods = {
  readonly utf8Write: (this: Uint8Array, value: string, start: number, maxBytes: number) => number;
  readonly utf8Slice: (this: Uint8Array, start: number, end: number) => string;
};

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const native = findBufferMethods();

/**
 * Writes a string at `start` and returns the number of bytes written. `bytes` must have room for
 * three bytes per UTF-16 code unit.
 */
export function writeUtf8(bytes: Uint8Array, value: string, start: number): number {
  if (native !== undefined) return native.utf8Write.call(bytes, value, start, 3 * value.length);
  return encoder.encodeInto(value, bytes.subarray(start)).written;
}

/**
 * Decodes the string from `start` up to but not including `end`. Throws a `TypeError` if it isn't
 * valid UTF-8.
 */
export function readUtf8(bytes: Uint8Array, start: number, end: number): string {
  const value = native?.utf8Slice.call(bytes, start, end);
  // `Buffer` replaces invalid bytes with U+FFFD. If that character appears, fall back to the strict
  // decoder to find out whether the input was invalid or really did contain it.
  if (value !== undefined && !value.includes("\ufffd")) return value;
  return decoder.decode(bytes.subarray(start, end));
}

/** Returns the `Buffer` methods if they exist and correctly round-trip a tricky test string. */
function findBufferMethods(): BufferMethods | undefined {
  try {
    const { prototype } = Reflect.get(globalThis, "Buffer");
    const { utf8Write, utf8Slice } = prototype as BufferMethods; // tested below
    const bytes = new Uint8Array(11).subarray(1);
    const end = 1 + utf8Write.call(bytes, "\ufeffé\ud800", 1, 9);
    const isCorrect = utf8Slice.call(bytes, 1, end) === "\ufeffé\ufffd";
    return isCorrect ? { utf8Write, utf8Slice } : undefined;
  } catch {
    return undefined;
  }
}

// Converts between strings and UTF-8 inside of an existing buffer.
//
// For short strings, the methods of Node's `Buffer` take a third of the time of `TextEncoder`,
// because they need no view and no result object. They are used if the runtime has them and they
// accept a plain `Uint8Array`.

type BufferMethods = {
  readonly utf8Write: (this: Uint8Array, value: string, start: number, maxBytes: number) => number;
  readonly utf8Slice: (this: Uint8Array, start: number, end: number) => string;
};

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const native = findBufferMethods();

/**
 * Writes a string at `start`, and returns the number of bytes written. `bytes` must have room for
 * three bytes for each code unit of the string.
 */
export function writeUtf8(bytes: Uint8Array, value: string, start: number): number {
  if (native !== undefined) return native.utf8Write.call(bytes, value, start, 3 * value.length);
  return encoder.encodeInto(value, bytes.subarray(start)).written;
}

/** Reads a string. `end` is exclusive. Throws a `TypeError` if the bytes are not UTF-8. */
export function readUtf8(bytes: Uint8Array, start: number, end: number): string {
  const value = native?.utf8Slice.call(bytes, start, end);
  // `Buffer` replaces invalid bytes with U+FFFD. Only the strict decoder can distinguish that from
  // a valid string that contains this character.
  if (value !== undefined && !value.includes("\ufffd")) return value;
  return decoder.decode(bytes.subarray(start, end));
}

/** Returns the methods of `Buffer` if they exist and convert a difficult sample correctly. */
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

// Converts between text and UTF-8 in place. The functions of Node's `Buffer` take a third of the time of `TextEncoder` for short text,
// because they need no view and no result object. They are used where they work on plain bytes.

type BufferFunctions = {
  readonly utf8Write: (this: Uint8Array, text: string, start: number, maxBytes: number) => number;
  readonly utf8Slice: (this: Uint8Array, start: number, end: number) => string;
};

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const native = workingFunctions();

/** Writes text at `start`, behind which there must be three bytes for each of its code units. Returns the number of bytes. */
export function writeUtf8(bytes: Uint8Array, text: string, start: number): number {
  return (
    native?.utf8Write.call(bytes, text, start, 3 * text.length) ??
    encoder.encodeInto(text, bytes.subarray(start)).written
  );
}

/** Throws a `TypeError` if the bytes are not UTF-8. `end` is exclusive. */
export function readUtf8(bytes: Uint8Array, start: number, end: number): string {
  const text = native?.utf8Slice.call(bytes, start, end);
  // `Buffer` replaces invalid bytes by this character.
  return text === undefined || text.includes("\ufffd")
    ? decoder.decode(bytes.subarray(start, end))
    : text;
}

function workingFunctions(): BufferFunctions | undefined {
  try {
    const { utf8Write, utf8Slice } = Reflect.get(globalThis, "Buffer").prototype as BufferFunctions; // tested below
    const bytes = new Uint8Array(11).subarray(1);
    const end = 1 + utf8Write.call(bytes, "\ufeffé\ud800", 1, 9);
    return utf8Slice.call(bytes, 1, end) === "\ufeffé\ufffd" ? { utf8Write, utf8Slice } : undefined;
  } catch {
    return undefined;
  }
}

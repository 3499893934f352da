// A minimal codec for testing transports. Each message is encoded as one line of JSON, followed by
// the raw bytes of its entries.

import { type Codec, type Envelope, QuorateError } from "@quorate/contracts";
import { checkArgument, concatBytes, schema } from "@quorate/contracts/adapter-kit";

const { number, object, optional, text } = schema;

/**
 * Creates a codec for testing transports. It doesn't validate its input, so don't use it in
 * production. Set `name` or `version` to test a handshake between mismatched codecs.
 */
export function plainCodec(
  details: { readonly name?: string; readonly version?: number } = {},
): Codec {
  checkArgument(object({ name: optional(text), version: optional(number) }), "details", details);
  return { name: details.name ?? "plain", version: details.version ?? 1, encode, decode };
}

const lineFeed = 10;

function encode(envelope: Envelope): Uint8Array {
  const { message } = envelope;
  const entries = message.type === "appendRequest" ? message.entries : [];
  const lengths = entries.map((entry) => entry.data.length);
  const slim = { ...message, entries: entries.map((entry) => ({ ...entry, data: null })) };
  const head = new TextEncoder().encode(
    `${JSON.stringify({ ...envelope, message: slim, lengths }, wrapBytes)}\n`,
  );
  return concatBytes([head, ...entries.map((entry) => entry.data)]);
}

function decode(bytes: Uint8Array): Envelope {
  try {
    const end = bytes.indexOf(lineFeed);
    const { lengths, ...envelope } = JSON.parse(
      new TextDecoder().decode(bytes.subarray(0, end)),
      unwrapBytes,
    );
    let offset = end + 1;
    for (const [position, length] of lengths.entries()) {
      const data = new Uint8Array(bytes.buffer, bytes.byteOffset + offset, length);
      envelope.message.entries[position].data = data;
      offset += length;
    }
    if (offset !== bytes.length) {
      throw new Error(`expected ${offset} bytes, but got ${bytes.length}`);
    }
    if (envelope.message.type !== "appendRequest") delete envelope.message.entries;
    return envelope;
  } catch (cause) {
    const message = "The input wasn't encoded by `plainCodec`.";
    const hint = "Pass the same codec to every transport in the test.";
    throw new QuorateError({ code: "QUORATE_DECODE_FAILED", message, hint, cause });
  }
}

/**
 * A `JSON.stringify` replacer that encodes bytes as a single string, since returning an array would
 * invoke the replacer again for every element. It reads `this[key]` because a `Buffer` has already
 * been through `toJSON` by the time it arrives as `value`.
 */
function wrapBytes(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const original = this[key];
  return original instanceof Uint8Array ? { bytes: `[${original.join()}]` } : value;
}

function unwrapBytes(_key: string, value: { readonly bytes?: string } | null): unknown {
  return value?.bytes === undefined ? value : Uint8Array.from(JSON.parse(value.bytes));
}

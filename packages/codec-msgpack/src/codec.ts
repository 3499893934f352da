// The format: two bytes that identify it, and then one MessagePack array. The array holds the
// fields of the envelope and its message, in the order of the table `messageFields`. Message types,
// entry kinds and vote refusals are written as their positions in their lists.

import type { Codec, Entry, Envelope } from "@quorate/contracts";
import {
  type CodecOptions,
  createCodec,
  decodeFailed,
  entryKinds,
  envelopeFields,
  type FieldKind,
  type Fields,
  headerFields,
  messageFields,
  visitFields,
  voteRefusals,
} from "@quorate/contracts/adapter-kit";
import { Reader } from "./reader.ts";
import { Writer } from "./writer.ts";

/** Options of {@link msgpackCodec}. */
export type MsgpackCodecOptions = CodecOptions;

/** First byte of every envelope: "Q". */
const magic = 0x51;
/** Second byte of every envelope. `decode` rejects other versions. */
const version = 1;
/** Entries of this size are encoded as fast as they are copied, so their bytes are not cached. */
const largeEntryBytes = 1024;
// The keys of the table are the types of messages; Object.keys widens them to string.
const types = Object.keys(messageFields) as readonly Envelope["message"]["type"][];

/**
 * Creates a codec that writes each message as one MessagePack array.
 *
 * `encode` throws `QUORATE_TOO_LARGE` for an envelope over `maxBytes`, and `QUORATE_ENCODE_FAILED`
 * for an id that cannot be written.
 *
 * `decode` throws `QUORATE_DECODE_FAILED`, with `details.offset` or `details.field`, for any input
 * that is not a well-formed envelope. Its time and memory are proportional to the size of the
 * input. The entries of a decoded message are views into the input.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `maxBytes` is not a whole number of at least 1
 *   KiB.
 */
export function msgpackCodec(options: MsgpackCodecOptions = {}): Codec {
  const writer = new EnvelopeWriter();
  return createCodec(
    { name: "msgpack", version, write: (envelope) => writer.write(envelope), read },
    options,
  );
}

class EnvelopeWriter {
  readonly #out = new Writer();
  readonly #listOut = new Writer();
  #elements = 0;
  /**
   * The most recently encoded list of entries. A leader sends the same list to every peer in turn,
   * and never changes it.
   */
  #latestList: { readonly entries: readonly Entry[]; readonly bytes: Uint8Array } | undefined;

  write(envelope: Envelope): Uint8Array {
    const { message } = envelope;
    this.#out.clear();
    this.#out.byte(magic);
    this.#out.byte(version);
    // 0xff is a placeholder. The number of elements is below 256, and replaces it at the end.
    this.#out.array(0xff);
    this.#elements = 1;
    this.#writeFields(envelope, envelopeFields);
    this.#out.count(types.indexOf(message.type));
    this.#writeFields(message, headerFields);
    this.#writeFields(message, messageFields[message.type]);
    const bytes = this.#out.take();
    bytes[4] = this.#elements;
    return bytes;
  }

  #writeFields(source: object, fields: Fields): void {
    // Any object can be read as a record of unknown values.
    const values = source as Readonly<Record<string, unknown>>;
    for (const field in fields) {
      const kind = fields[field];
      const value = values[field];
      this.#elements += 1;
      if (typeof value === "number") this.#out.count(value);
      else if (typeof value === "string") {
        if (kind === "refusal?") this.#out.count(voteRefusals.findIndex((one) => one === value));
        else this.#out.text(value);
      } else if (value instanceof Uint8Array) this.#out.bytes(value);
      else if (Array.isArray(value)) this.#writeEntries(value);
      else if (value === undefined) this.#out.nil();
      else this.#out.flag(value === true);
      if (typeof kind === "object") {
        this.#writeFields(values, value === true ? kind.true : kind.false);
      }
    }
  }

  #writeEntries(entries: readonly Entry[]): void {
    if (this.#latestList?.entries !== entries) {
      const dataBytes = entries.reduce((sum, { data }) => sum + data.length, 0);
      if (dataBytes >= largeEntryBytes * entries.length) {
        writeEntries(this.#out, entries);
        return;
      }
      this.#listOut.clear();
      writeEntries(this.#listOut, entries);
      this.#latestList = { entries, bytes: this.#listOut.take() };
    }
    this.#out.append(this.#latestList.bytes);
  }
}

function writeEntries(out: Writer, entries: readonly Entry[]): void {
  out.array(entries.length);
  for (const { index, term, kind, data } of entries) {
    out.array(4);
    out.count(index);
    out.count(term);
    out.count(entryKinds.indexOf(kind));
    out.bytes(data);
  }
}

/**
 * Returns the decoded envelope, which `createCodec` then validates. Skips extra elements at the
 * end, because a later minor version may add some.
 */
function read(bytes: Uint8Array): unknown {
  if (bytes[0] !== magic) {
    throw decodeFailed("does not begin with the byte 0x51 (Q)", { offset: 0 });
  }
  if (bytes[1] !== version) {
    throw decodeFailed(`format version ${bytes[1]}, but only version ${version} is known`, {
      offset: 1,
    });
  }
  const reader = new Reader(bytes, 2);
  let remaining = reader.array() ?? 0;
  const readFields = (fields: Fields, values: Record<string, unknown>): Record<string, unknown> => {
    visitFields(fields, (field, kind) => {
      if (remaining === 0) return undefined;
      remaining -= 1;
      const value = readValue(reader, kind);
      if (value !== undefined) values[field] = value;
      return value;
    });
    return values;
  };
  const envelope = readFields(envelopeFields, {});
  const type = remaining === 0 ? undefined : reader.word(types);
  if (type === undefined) {
    throw decodeFailed("type is not a known type of message", { field: "type" });
  }
  remaining -= 1;
  const header = readFields(headerFields, { type });
  envelope["message"] = readFields(messageFields[type], header);
  reader.skip(remaining);
  reader.end();
  return envelope;
}

function readValue(reader: Reader, kind: FieldKind): unknown {
  if (kind === "entries") return readEntries(reader);
  if (kind !== "refusal?") return reader.value();
  // An unknown refusal becomes null, which validation rejects.
  return reader.nil() ? undefined : (reader.word(voteRefusals) ?? null);
}

/** Returns the entries without checking them. They are validated with the message. */
function readEntries(reader: Reader): unknown {
  const length = reader.array();
  if (length === undefined) return reader.value();
  const entries: unknown[] = [];
  while (entries.length < length) entries.push(readEntry(reader));
  return entries;
}

/** Reads one entry. Skips extra elements, because a later minor version may add some. */
function readEntry(reader: Reader): unknown {
  const length = reader.array();
  if (length === undefined) return reader.value();
  if (length < 4) {
    reader.skip(length);
    return undefined;
  }
  const entry = {
    index: reader.value(),
    term: reader.value(),
    kind: reader.word(entryKinds),
    data: reader.value(),
  };
  reader.skip(length - 4);
  return entry;
}

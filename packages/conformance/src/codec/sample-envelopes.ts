// Generates test envelopes, both fixed samples with typical and extreme values and random ones.
// They're built from the `messageFields` table, so the suites automatically cover any new field.

import type { Envelope, Message, MessageType } from "@quorate/contracts";
import {
  entryKinds,
  envelopeFields,
  type FieldKind,
  type Fields,
  headerFields,
  messageFields,
  visitFields,
  voteRejections,
} from "@quorate/contracts/adapter-kit";
import type { Entry, EntryKind } from "@quorate/core";
import { range, type SeededRandom } from "../harness.ts";

const largest = Number.MAX_SAFE_INTEGER;
// The table is keyed by message type, but `Object.keys` widens the keys to `string`.
const types = Object.keys(messageFields) as readonly MessageType[];

/**
 * Sample values for each kind of field. A message's nth sample uses the nth value from each list.
 */
const sampleValues: Readonly<Record<FieldKind, readonly unknown[]>> = {
  name: ["n1", "节点一", "n\u{1f980}"],
  "name?": ["n1", undefined],
  count: [300, 0, largest],
  "count?": [2 ** 32, undefined, 0],
  flag: [true, false, false, false, false],
  bytes: [Uint8Array.of(0, 128, 255), new Uint8Array(0)],
  entries: [
    [
      entryOf("command", Uint8Array.from(range(0, 299))),
      entryOf("empty", new Uint8Array(0)),
      entryOf("configuration", new TextEncoder().encode('{"voters":["n1","n2"]}')),
      entryOf("command", new Uint8Array(0)),
    ],
    [],
  ],
  "rejection?": [undefined, ...voteRejections],
};

/**
 * Returns sample envelopes for every message type and variant, including minimum and maximum
 * values.
 */
export function sampleEnvelopes(): readonly Envelope[] {
  return types.flatMap((type) => {
    const counts = [sampleValues.name.length];
    visitFields(messageFields[type], (_field, kind) => counts.push(sampleValues[kind].length));
    return Array.from({ length: Math.max(...counts) }, (_value, sample) =>
      createEnvelope(type, (kind) => sampleValues[kind][sample % sampleValues[kind].length]),
    );
  });
}

/**
 * Returns a random well-formed envelope. Numbers and lengths are biased towards the boundaries
 * where encodings typically change width.
 */
export function randomEnvelope(random: SeededRandom): Envelope {
  const bytes = () => random.bytes(random.pick([0, 1, 31, 32, 200, 255, 256, 300]));
  const draw: Readonly<Record<FieldKind, () => unknown>> = {
    name: () =>
      random.pick(["n", "ü", "中", "\u{1f980}"]).repeat(random.integer(1, 12)) +
      random.integer(0, 99),
    "name?": () => (random.chance(0.5) ? draw.name() : undefined),
    count: () => randomNumber(random),
    "count?": () => (random.chance(0.5) ? randomNumber(random) : undefined),
    flag: () => random.chance(0.5),
    bytes,
    entries: () =>
      Array.from({ length: random.pick([0, 1, 2, 15, 16, 17, 40]) }, () => {
        const kind = random.pick(entryKinds);
        return {
          ...entryOf(kind, kind === "empty" ? new Uint8Array(0) : bytes()),
          term: random.integer(0, 1),
        };
      }),
    "rejection?": () => random.pick(voteRejections),
  };
  return createEnvelope(random.pick(types), (kind) => draw[kind]());
}

/** Returns an append request from n1 to n2 containing a single entry of `dataBytes` bytes. */
export function appendRequest(dataBytes: number): Message {
  const data = new Uint8Array(dataBytes);
  for (let position = 0; position < dataBytes; position += 1) {
    data[position] = (position * 31) % 251;
  }
  const entries = [{ index: 10, term: 3, kind: "command", data }] as const;
  return {
    type: "appendRequest",
    from: "n1",
    to: "n2",
    term: 3,
    prevLogIndex: 9,
    prevLogTerm: 2,
    entries,
    leaderCommit: 5,
  };
}

/** Returns `appendRequest(dataBytes)` wrapped in an envelope. */
export function withData(dataBytes: number): Envelope {
  return envelopeOf(appendRequest(dataBytes));
}

export function envelopeOf(message: Message): Envelope {
  return { clusterName: "c-1", incarnation: "i-1", message };
}

/** Returns one envelope per message type, with every ID field set to `id`. */
export function envelopesWithId(id: string): readonly Envelope[] {
  const draw = (kind: FieldKind) => (kind.startsWith("name") ? id : sampleValues[kind][0]);
  return types.map((type) => createEnvelope(type, draw));
}

/** Deep-copies an envelope, passing every byte array through `convert`. */
export function mapBytes(envelope: Envelope, convert: (bytes: Uint8Array) => Uint8Array): Envelope {
  const copy = (value: unknown): unknown => {
    if (value instanceof Uint8Array) return convert(value);
    if (Array.isArray(value)) return value.map(copy);
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, copy(field)]));
  };
  // The cast is safe because the copy has the same shape as the original.
  return copy(envelope) as Envelope;
}

function createEnvelope(type: MessageType, draw: (kind: FieldKind) => unknown): Envelope {
  const fill = (fields: Fields, values: Record<string, unknown>): Record<string, unknown> => {
    visitFields(fields, (field, kind) => {
      const value = draw(kind);
      if (value !== undefined) values[field] = value;
      return value;
    });
    return values;
  };
  const message = fill(messageFields[type], fill(headerFields, { type }));
  if (message["granted"] === true) delete message["reason"];
  // The casts are safe because `fill` has given every field a value of the right kind.
  return {
    ...fill(envelopeFields, {}),
    message: withConsecutiveEntries(message as Message),
  } as Envelope;
}

/**
 * Renumbers the entries to follow on from `prevLogIndex`. Each input entry's `term` is treated as
 * an increment over the previous entry's term.
 */
function withConsecutiveEntries(message: Message): Message {
  if (message.type !== "appendRequest") return message;
  const prevLogIndex = Math.min(message.prevLogIndex, largest - 100);
  const prevLogTerm = Math.min(message.prevLogTerm, largest - 100);
  let term = prevLogTerm;
  const entries = message.entries.map((entry, position) => {
    term += entry.term;
    return { ...entry, index: prevLogIndex + 1 + position, term };
  });
  return { ...message, prevLogIndex, prevLogTerm, entries };
}

function entryOf(kind: EntryKind, data: Uint8Array): Entry {
  return { index: 0, term: 1, kind, data };
}

function randomNumber(random: SeededRandom): number {
  const edge = random.pick([
    0,
    127,
    128,
    255,
    256,
    65_535,
    65_536,
    2 ** 31,
    2 ** 32 - 1,
    2 ** 32,
    2 ** 40,
    largest,
  ]);
  return random.chance(0.5) ? edge : Math.floor(random.next() * edge);
}

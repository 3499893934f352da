// A later version may add message types and fields. If it changes their meaning or their format,
// the simulator finds that.
import { msgpackCodec } from "@quorate/codec-msgpack";
import type { Codec, Envelope, Message } from "@quorate/contracts";
import { byDepth } from "@quorate/repo/depth";
import { moveSeed } from "@quorate/repo/seeds";
import type { SimulationFailure } from "@quorate/simulator";
import { firstFailure } from "@quorate/simulator/fixtures";
import { Packr } from "msgpackr";
import { expect, test } from "vitest";
import { presentBuild } from "../../src/versions/builds.ts";

const codec = msgpackCodec();
const packr = new Packr({ useRecords: false, moreTypes: false });

/** Returns a codec that appends unknown elements to each envelope and to each entry in it. */
function codecWithMoreFields(): Codec {
  const encode = (envelope: Envelope): Uint8Array => {
    const bytes = codec.encode(envelope);
    const known = packr.unpack(bytes.subarray(2)) as readonly unknown[];
    const longer = known.map((field) => (Array.isArray(field) ? field.map(withMore) : field));
    return Buffer.concat([bytes.subarray(0, 2), packr.pack(withMore(longer))]);
  };
  return { ...codec, encode };
}

function withMore(fields: readonly unknown[]): readonly unknown[] {
  return [...fields, "more", ["than", "is", "known"]];
}

/** Returns a codec that changes each message before it is encoded and after it is decoded. */
function codecWithOtherMeaning(change: {
  readonly written: (message: Message) => Message;
  readonly read: (message: Message) => Message;
}): Codec {
  return {
    ...codec,
    encode: (envelope) => codec.encode({ ...envelope, message: change.written(envelope.message) }),
    decode: (bytes) => {
      const envelope = codec.decode(bytes);
      return { ...envelope, message: change.read(envelope.message) };
    },
  };
}

const shiftMatch =
  (by: number) =>
  (message: Message): Message =>
    message.type === "appendResponse" && message.accepted
      ? { ...message, matchIndex: Math.max(0, message.matchIndex + by) }
      : message;

/** Returns a codec with another magic byte, as an incompatible format would have. */
function codecWithOtherFormat(): Codec {
  const mark = (bytes: Uint8Array, first: number): Uint8Array =>
    Uint8Array.of(first, ...bytes.subarray(1));
  return {
    ...codec,
    encode: (envelope) => mark(codec.encode(envelope), 0x52),
    decode: (bytes) => codec.decode(bytes[0] === 0x52 ? mark(bytes, 0x51) : mark(bytes, 0)),
  };
}

/** Returns a codec that rewrites the elements of one type of message. */
function codecWithOther(
  type: Message["type"],
  rewrite: (elements: readonly unknown[]) => readonly unknown[],
): Codec {
  const encode = (envelope: Envelope): Uint8Array => {
    const bytes = codec.encode(envelope);
    if (envelope.message.type !== type) return bytes;
    const known = packr.unpack(bytes.subarray(2)) as readonly unknown[];
    return Buffer.concat([bytes.subarray(0, 2), packr.pack(rewrite(known))]);
  };
  return { ...codec, encode };
}

const withUnknownType = (elements: readonly unknown[]) => elements.with(2, 100);

const seeds = byDepth({ normal: 6, deep: 20 });

function failureOf(
  later: Codec,
  options: { readonly first?: number; readonly passedOver?: readonly string[] | undefined },
): Promise<SimulationFailure | undefined> {
  return firstFailure([presentBuild, { ...presentBuild, name: "later", codec: later }], {
    seeds,
    ...options,
  });
}

test("this version skips the elements that a later version adds to messages", async () => {
  const failure = await failureOf(codecWithMoreFields(), { first: moveSeed(1) });
  expect(failure?.message).toBeUndefined();
});

test("this version skips a type of message that a later version adds", async () => {
  const failure = await failureOf(codecWithOther("pingRequest", withUnknownType), {});
  expect(failure?.message).toBeUndefined();
});

test.each([
  {
    what: "counts an acknowledgement from the next index",
    later: codecWithOtherMeaning({ written: shiftMatch(1), read: shiftMatch(-1) }),
    property: "true progress",
    // The leader may commit the entry that it counted too early.
    passedOver: ["durable commitment"],
  },
  {
    what: "writes a format of its own",
    later: codecWithOtherFormat(),
    property: "readable messages",
  },
  {
    what: "depends on a type of message that this version skips",
    later: codecWithOther("appendRequest", withUnknownType),
    property: "liveness",
  },
])("a later version that $what is found", async ({ later, property, passedOver }) => {
  const failure = await failureOf(later, { passedOver });
  expect(failure?.property).toBe(property);
});

test("a message that only readiness checks send is named if it can't be decoded", async () => {
  const later = codecWithOther("pingRequest", (elements) => elements.slice(0, 3));
  const failure = await failureOf(later, {});
  expect(failure?.message).toContain(`can't decode the "pingRequest" message`);
});

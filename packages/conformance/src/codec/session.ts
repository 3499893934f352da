// The setup of the codec suite, and the rules that its laws check. A failure names its rule.

import { type Codec, type Envelope, messageOf } from "@quorate/contracts";
import type { Law, Suite } from "../harness.ts";

export type CodecConformance = {
  /** Shown in the titles of the tests. */
  readonly name: string;
  /**
   * Creates a new codec, as the start of a node does. The tests call it for each sender and each
   * receiver, so it must not return the same object twice.
   */
  readonly makeCodec: () => Codec;
  /**
   * The URL of a module that exports `makeCodec` under the function's own name. A child process
   * imports it without a test runner, and decodes the messages of this process. Only that reveals
   * every table that the instances in one process share.
   */
  readonly module?: string | URL;
  /** Creates a codec that accepts messages of at most `maxBytes`, which is 4096 or more. */
  readonly makeLimited: (maxBytes: number) => Codec;
  /** The first seed of the random tests. Default 1. */
  readonly seed?: number;
  /** The number of envelopes in each random test. Default 300. */
  readonly runs?: number;
};

const rules = {
  identity: "all instances of a codec have the same name and version",
  roundTrip: "every envelope is decoded to what was encoded",
  noState: "every message can be decoded on its own, so a codec keeps no state between messages",
  ownership: "a call changes neither its argument nor the result of an earlier call",
  views: "bytes may be any view into a buffer, and are decoded to a plain Uint8Array",
  rejection: "input that is not a message is rejected with QUORATE_DECODE_FAILED",
  limit: "a codec carries every message up to its maxBytes, and no larger one",
  size: "the encoded size follows from the size of the content",
};

export type CodecSuite = {
  readonly options: CodecConformance;
  readonly seeds: { readonly seed: number; readonly runs: number };
  /** Declares the laws of a rule. Each law receives a new codec. `unless` omits them. */
  readonly lawOf: (rule: keyof typeof rules, unless?: string) => Law<Codec>;
};

export function codecSuite({ lawUnless, options }: Suite<CodecConformance, Codec>): CodecSuite {
  return {
    options,
    seeds: { seed: options.seed ?? 1, runs: options.runs ?? 300 },
    lawOf: (rule, unless) => (title, check) =>
      lawUnless(unless)(title, async (codec) => {
        try {
          await check(codec);
        } catch (cause) {
          throw new Error(`Broken rule: ${rules[rule]}. ${messageOf(cause)}`, { cause });
        }
      }),
  };
}

/** Decodes each message with a new instance, which has seen no other message. */
export function decodeEachAlone(
  { makeCodec }: Pick<CodecConformance, "makeCodec">,
  messages: readonly Uint8Array[],
): Envelope[] {
  return messages.map((bytes, position) => {
    try {
      return makeCodec().decode(bytes);
    } catch (cause) {
      const message = `A new instance cannot read message ${position}: ${messageOf(cause)}`;
      throw new Error(message, { cause });
    }
  });
}

/** Returns the bytes as a receiver gets them. `slice` of a `Buffer` would not copy them. */
export function copyOf(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes);
}

// Options for the codec suite, and the rules that its tests check. Every failure message starts
// with the rule that was violated.

import { type Codec, type Envelope, messageOf } from "@quorate/contracts";
import type { Law, Suite } from "../harness.ts";

export type CodecConformance = {
  /** The name shown in test titles. */
  readonly name: string;
  /**
   * Creates a new codec, as a node does at startup. The tests call this once for each sender and
   * receiver, so it must return a new object every time.
   */
  readonly makeCodec: () => Codec;
  /**
   * The URL of a module that exports `makeCodec` under that function's own name. A child process
   * imports it, without a test runner, and decodes messages encoded by the parent. This is the only
   * reliable way to detect state that's shared by all instances in a process.
   */
  readonly module?: string | URL;
  /** Creates a codec that limits messages to `maxBytes`, which will be at least 4096. */
  readonly makeLimited: (maxBytes: number) => Codec;
  /** The first seed for randomized tests. Defaults to 1. */
  readonly seed?: number;
  /** The number of envelopes per randomized test. Defaults to 300. */
  readonly runs?: number;
};

const rules = {
  identity: "all instances of a codec must have the same name and version",
  roundTrip: "every envelope must survive a round trip unchanged",
  noState: "every message must be decodable on its own, without state from earlier messages",
  ownership: "a codec must not modify its input or anything it has already returned",
  views: "a codec must accept any view into a buffer, and decode bytes as a plain Uint8Array",
  rejection: "invalid input must be rejected with QUORATE_DECODE_FAILED",
  limit: "a codec must accept messages up to maxBytes and reject larger ones",
  size: "the encoded size must be predictable from the size of the content",
};

export type CodecSuite = {
  readonly options: CodecConformance;
  readonly seeds: { readonly seed: number; readonly runs: number };
  /**
   * Returns a function that registers tests for `rule`, each with a new codec. If `unless` is set,
   * the tests are omitted with that reason.
   */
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
          throw new Error(`Rule violated: ${rules[rule]}. ${messageOf(cause)}`, { cause });
        }
      }),
  };
}

/** Decodes each message with a fresh codec instance that hasn't seen any other messages. */
export function decodeEachAlone(
  { makeCodec }: Pick<CodecConformance, "makeCodec">,
  messages: readonly Uint8Array[],
): Envelope[] {
  return messages.map((bytes, position) => {
    try {
      return makeCodec().decode(bytes);
    } catch (cause) {
      const message = `A new instance couldn't decode message ${position}: ${messageOf(cause)}`;
      throw new Error(message, { cause });
    }
  });
}

/**
 * Copies the bytes, as sending them over a network would. This avoids `slice`, which doesn't make a
 * copy when called on a `Buffer`.
 */
export function copyOf(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes);
}

// The interface for serializing and deserializing messages. Codecs are only used by transports.

import type { Envelope } from "./message.ts";

/**
 * Converts envelopes to and from bytes. To write your own codec, use `createCodec` from the adapter
 * kit. The `codecConformance` suite checks the following rules:
 *
 * - Decoding an encoded envelope returns the original.
 * - Each message can be decoded on its own, by a new instance in another process. Messages can be
 *   lost, duplicated or reordered, nodes restart, and one instance serves all peers, so don't carry
 *   tables, dictionaries or counters between messages, in either instance or module state.
 * - Calls don't modify their arguments or the results of earlier calls.
 * - Input bytes may be any view into a buffer, including a `Buffer`. Decoded bytes are always plain
 *   `Uint8Array`s.
 * - Input that isn't a valid message is rejected with `QUORATE_DECODE_FAILED`. `createCodec` adds
 *   the `unknownType` reason to messages from a later release, so that transports can skip them.
 * - The encoded size is predictable from the size of the content. At startup, the node measures it
 *   using random bytes and the worst-case repeated byte, and derives its command size limit from
 *   that.
 */
export type Codec = {
  /** The name of the format. Transports may reject peers whose codec has a different name. */
  readonly name: string;
  /**
   * The format version that `encode` writes. `decode` must accept this version and all earlier
   * ones.
   */
  readonly version: number;
  /**
   * The maximum size of an encoded envelope. Only leave this undefined if there's no limit.
   * Transports refuse a codec whose limit is lower than their own.
   */
  readonly maxBytes?: number;
  /**
   * Encodes an envelope. Neither the codec nor the caller may modify the returned bytes afterwards.
   *
   * @throws QuorateError `QUORATE_TOO_LARGE` if the envelope exceeds the codec's size limit.
   */
  encode(envelope: Envelope): Uint8Array;
  /**
   * Decodes an envelope. Time and memory use must be bounded for any input.
   *
   * Entry data in the result may point into `bytes`, so copy it before reusing that buffer.
   *
   * @throws QuorateError `QUORATE_DECODE_FAILED` if the input isn't a well-formed envelope in a
   *   supported version.
   */
  decode(bytes: Uint8Array): Envelope;
};

// The port that converts messages to bytes and back. Only transports use codecs.

import type { Envelope } from "./message.ts";

/**
 * Encodes envelopes as bytes, and decodes them. Build a codec with `createCodec` of the adapter
 * kit. For every envelope, `decode(encode(envelope))` equals `envelope`.
 */
export type Codec = {
  /** Identifies the format. Transports may reject a peer whose codec has another name. */
  readonly name: string;
  /** The version of the format that `encode` writes. `decode` accepts all versions up to it. */
  readonly version: number;
  /** The size of the largest encoded envelope. A transport rejects a codec below its own limit. */
  readonly maxBytes?: number;
  /**
   * Returns bytes that neither the codec nor the caller modifies afterwards.
   *
   * @throws QuorateError `QUORATE_TOO_LARGE` if the envelope exceeds the limit of the codec.
   */
  encode(envelope: Envelope): Uint8Array;
  /**
   * Decodes an envelope, with bounded time and memory for every input.
   *
   * The data of entries may be views into `bytes`. Copy that data before you reuse `bytes`.
   *
   * @throws QuorateError `QUORATE_DECODE_FAILED` for every input that is not a well-formed envelope
   * of a supported version.
   */
  decode(bytes: Uint8Array): Envelope;
};

// The port that converts messages to bytes and back. Only transports use codecs.

import type { Envelope } from "./message.ts";

/**
 * Encodes envelopes as bytes, and decodes them. Build a codec with `createCodec` of the adapter
 * kit. `codecConformance` checks these rules:
 *
 * - Every envelope is decoded to what was encoded.
 * - Every message can be decoded on its own, by a new instance in another process. Messages are
 *   lost, duplicated and reordered, nodes restart, and one instance serves all peers. So no table,
 *   dictionary or counter may pass from one message to the next, in an instance or in a module.
 * - A call changes neither its argument nor the result of an earlier call.
 * - Bytes may be any view into a buffer, including a `Buffer`. Decoded bytes are plain
 *   `Uint8Array`s.
 * - Input that is not a message is rejected with `QUORATE_DECODE_FAILED`.
 * - The encoded size follows from the size of the content. A node measures it at its start, with
 *   random bytes and with the costliest repeated byte, and derives its limit for commands.
 */
export type Codec = {
  /** Identifies the format. Transports may reject a peer whose codec has another name. */
  readonly name: string;
  /** The version of the format that `encode` writes. `decode` accepts all versions up to it. */
  readonly version: number;
  /**
   * The size of the largest encoded envelope. Undefined only if there is no limit. A transport
   * rejects a codec below its own limit.
   */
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

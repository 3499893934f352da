// Combines a transport's limit on the size of a message with its codec's.

import type { Transport } from "../transport.ts";

export type SizedTransport = Pick<Transport, "maxMessageBytes" | "codec">;

/** Returns the size of the largest encoded message that the transport can send, in bytes. */
export function limitOf({ maxMessageBytes, codec }: SizedTransport): number {
  return Math.min(maxMessageBytes, codec?.maxBytes ?? maxMessageBytes);
}

// Lets a node skip the message types that a later release adds. If it treated them as garbage, it
// would hang up on every upgraded peer, and a rolling upgrade could never finish.

import type { Codec } from "../codec.ts";
import { fullCodeOf, isQuorateError } from "../errors.ts";
import type { Envelope } from "../message.ts";
import type { TransportReceiver } from "../transport.ts";
import * as schema from "./schema.ts";
import { printable } from "./transport-reports.ts";

/** The envelope of a message whose type is unknown. Only its sender and recipient can be read. */
export type UnknownEnvelope = Omit<Envelope, "message"> & {
  readonly message: { readonly type: undefined; readonly from: string; readonly to: string };
};

/** The most senders that are remembered, because anyone can make up a node ID. */
const maxNewerPeers = 256;
const receiverSchema = schema.port("a receiver", "onMessage", "onEvent");

/**
 * Like `codec.decode`, but also returns an envelope for a well-formed message of an unknown type.
 * Check the envelope's cluster, sender and recipient as usual, and then pass it to `deliverTo`.
 *
 * @throws QuorateError `QUORATE_DECODE_FAILED` if the bytes aren't a message of any release.
 */
export function decodeEnvelope(codec: Codec, bytes: Uint8Array): Envelope | UnknownEnvelope {
  try {
    return codec.decode(bytes);
  } catch (error) {
    // This runs for every message, so only look for a mistake in the argument after a failure.
    schema.checkArgument(schema.codec, "codec", codec);
    const isUnknown = fullCodeOf(error) === "QUORATE_DECODE_FAILED/unknownType";
    const envelope = isUnknown && isQuorateError(error) ? error.details["envelope"] : undefined;
    if (envelope === undefined) throw error;
    // The cast is safe because `createCodec` validates the envelope before it attaches it.
    return envelope as UnknownEnvelope;
  }
}

/**
 * Returns a function that delivers each envelope's message to `receiver`. It skips messages of an
 * unknown type, and reports a `QUORATE_PEER_NEWER` incident for the first one from each sender.
 */
export function deliverTo(
  receiver: Pick<TransportReceiver, "onMessage" | "onEvent">,
): (envelope: Envelope | UnknownEnvelope) => void {
  schema.checkArgument(receiverSchema, "receiver", receiver);
  const newerPeers = new Set<string>();
  return ({ message, incarnation }) => {
    if (message.type !== undefined) {
      receiver.onMessage(message, incarnation);
      return;
    }
    const peer = message.from;
    if (newerPeers.has(peer) || newerPeers.size >= maxNewerPeers) return;
    newerPeers.add(peer);
    const detail =
      `peer "${printable(peer)}" seems to run a newer release, because it sent a type of ` +
      "message that this node doesn't know; such messages are skipped";
    receiver.onEvent({ type: "incident", code: "QUORATE_PEER_NEWER", peer, detail });
  };
}

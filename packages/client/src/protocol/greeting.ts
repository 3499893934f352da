// The first frames of a connection between a client and a node.

import { HandshakeFields, handshakeFrame, protocolVersion } from "@quorate/connection";

/** The client's first frame. */
export type Hello = { readonly versions: readonly number[]; readonly token?: string };

/** The node's answer, after which requests may be sent. */
export type Welcome = {
  readonly version: number;
  readonly clusterId: string;
  readonly nodeId: string;
  /** Requests that the node processes at once for this connection. It reads further ones later. */
  readonly maxInFlight: number;
};

/** Returns the frame with which a client begins. */
export function helloFrame(token?: string): Uint8Array {
  return handshakeFrame("hello", { versions: [protocolVersion], token });
}

/** Throws `QUORATE_DECODE_FAILED`. */
export function readHello(payload: Uint8Array): Hello {
  const fields = HandshakeFields.read("hello", payload);
  // Servers have a hello of their own, for their peer ports.
  if (fields.has("lane")) throw fields.malformed("lane");
  return { versions: fields.versions(), ...(fields.has("token") && { token: fields.text("token") }) };
}

/** Returns the frame after which a client may send requests. */
export function welcomeFrame(welcome: Welcome): Uint8Array {
  return handshakeFrame("welcome", welcome);
}

/** Throws `QUORATE_DECODE_FAILED`. */
export function readWelcome(payload: Uint8Array): Welcome {
  const fields = HandshakeFields.read("welcome", payload);
  const maxInFlight = fields.count("maxInFlight");
  if (maxInFlight < 1) throw fields.malformed("maxInFlight");
  return {
    version: fields.count("version"),
    clusterId: fields.text("clusterId"),
    nodeId: fields.text("nodeId"),
    maxInFlight,
  };
}

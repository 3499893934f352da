// The first frames of a connection: JSON of at most 1 KiB, so that a capture of the wire can be read and later versions can add
// fields; unknown fields are skipped. The side that dials sends a hello. The other side answers with a welcome, or with a
// refusal and the end of the connection. Each protocol adds its own fields to hello and welcome.

import { QuorateError } from "@quorate/contracts";
import { printable } from "@quorate/contracts/adapter-kit";
import { shape } from "@quorate/contracts/internal";
import { encodeFrame, protocolVersion } from "./frame.ts";

/** Largest payload of a frame of the handshake. */
export const maxHandshakeBytes = 1024;
const maxDetailLength = 150;

type HandshakeType = "hello" | "welcome" | "refusal";

/** The answer that ends a connection, also later on. */
export type Refusal = {
  readonly code: string;
  /** The reason, as a sentence. */
  readonly detail: string;
  /** The server that refuses. */
  readonly clusterName: string;
  readonly nodeId: string;
};

/** A frame of the handshake. @throws QuorateError `QUORATE_OPTIONS_INVALID` if the names in it are too long. */
export function handshakeFrame(type: HandshakeType, content: object): Uint8Array {
  const payload = new TextEncoder().encode(JSON.stringify(content));
  if (payload.length <= maxHandshakeBytes) return encodeFrame(type, payload);
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `The names of this cluster and its servers are too long: a ${type} takes ${payload.length} of ${maxHandshakeBytes} bytes.`,
    hint: "Use shorter names: 64 characters are plenty.",
  });
}

/** The frame that refuses; a detail that is too long for it is cut. */
export function refusalFrame(refusal: Refusal): Uint8Array {
  return handshakeFrame("refusal", {
    ...refusal,
    detail: refusal.detail.slice(0, maxDetailLength),
  });
}

/**
 * Reads the payload of a hello, welcome or refusal that must have these fields.
 *
 * @throws QuorateError `QUORATE_DECODE_FAILED` naming the field that is wrong.
 */
export function readHandshake<Content>(
  type: HandshakeType,
  payload: Uint8Array,
  fields: Parameters<typeof shape.object<Content>>[0],
): Content {
  const content = parse(payload);
  const mismatch = shape.object<Content>(fields)(content, "");
  if (mismatch === undefined) return content as Content; // Just validated.
  const field = mismatch.path || "JSON";
  throw new QuorateError({
    code: "QUORATE_DECODE_FAILED",
    message: `Not a handshake of this protocol: ${field} of the ${type} is missing or wrong.`,
    hint: "Check that servers connect to peer ports and clients to client ports, in compatible versions.",
    details: { field },
  });
}

/** Reads a refusal, with texts that are fit for a log. Throws as `readHandshake`. */
export function readRefusal(payload: Uint8Array): Refusal {
  const { code, detail, clusterName, nodeId } = readHandshake<Refusal>("refusal", payload, {
    code: shape.string,
    detail: shape.string,
    clusterName: shape.string,
    nodeId: shape.string,
  });
  const sender = { clusterName: printable(clusterName), nodeId: printable(nodeId) };
  return { code: printable(code), detail: printable(detail), ...sender };
}

/** The highest version that both sides support, or undefined. */
export function chooseVersion(versions: readonly number[]): number | undefined {
  return versions.includes(protocolVersion) ? protocolVersion : undefined;
}

function parse(payload: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(payload));
  } catch {
    return undefined;
  }
}

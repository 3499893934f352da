// Implements the handshake that starts every connection. The dialling side sends a hello, and the
// other side either replies with a welcome or sends a rejection and closes the connection.
//
// All three messages are JSON of at most 1 KiB, which makes them easy to read in a packet capture.
// Each protocol defines its own fields, and unknown fields are ignored so that later versions can
// add more.

import { QuorateError, reasonOf } from "@quorate/contracts";
import { checkArgument, invalidOption, printable, schema } from "@quorate/contracts/adapter-kit";
import { encodeFrame } from "./frame.ts";

/** The maximum payload size of a hello, welcome or rejection frame. */
export const maxHandshakeBytes = 1024;
const maxDetailLength = 150;

type HandshakeType = "hello" | "welcome" | "rejection";

/**
 * The frame that a node sends to explain why it's closing a connection. It can be sent during or
 * after the handshake.
 */
export type Rejection = {
  readonly code: string;
  readonly reason?: string | undefined;
  /** A human-readable explanation of the rejection. */
  readonly detail: string;
  /** The cluster name and ID of the node that rejected the connection. */
  readonly clusterName: string;
  readonly nodeId: string;
};

/**
 * Encodes a hello, welcome or rejection frame.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if the cluster name and node IDs are too long to
 *   fit.
 */
export function handshakeFrame(type: HandshakeType, content: object): Uint8Array {
  checkArgument(schema.anyObject, "content", content);
  const payload = new TextEncoder().encode(JSON.stringify(content));
  if (payload.length <= maxHandshakeBytes) return encodeFrame(type, payload);
  const message =
    `The cluster name and node IDs are too long: the ${type} frame needs ${payload.length} ` +
    `bytes, but the limit is ${maxHandshakeBytes}.`;
  const hint = "Use shorter names; 64 characters should be plenty.";
  throw invalidOption(message, hint);
}

/** Encodes a rejection frame, truncating `detail` if it's too long. */
export function rejectionFrame(rejection: Rejection): Uint8Array {
  checkArgument(
    schema.object({ code: schema.string, detail: schema.string }),
    "rejection",
    rejection,
  );
  return handshakeFrame("rejection", {
    ...rejection,
    detail: rejection.detail.slice(0, maxDetailLength),
  });
}

/**
 * Parses the payload of a hello, welcome or rejection frame and validates it against `fields`.
 *
 * @throws QuorateError `QUORATE_DECODE_FAILED` if a field is missing or invalid. The error says
 *   which one.
 */
export function readHandshake<Content>(
  type: HandshakeType,
  payload: Uint8Array,
  fields: Parameters<typeof schema.object<Content>>[0],
): Content {
  checkArgument(schema.bytes, "payload", payload);
  checkArgument(schema.anyObject, "fields", fields);
  const content = parse(payload);
  const mismatch = schema.object<Content>(fields)(content, "");
  if (mismatch === undefined) return content as Content; // Validated above.
  const field = mismatch.path || "JSON";
  throw new QuorateError({
    code: "QUORATE_DECODE_FAILED",
    message: `Invalid handshake: missing or invalid ${field} in the ${type} frame.`,
    hint:
      "Check that nodes are connecting to peer ports and clients to client ports, and that " +
      "they're running compatible versions.",
    details: { field },
  });
}

/**
 * Parses a rejection frame and sanitizes its strings so that they're safe to log. Throws
 * `QUORATE_DECODE_FAILED` if it's malformed.
 */
export function readRejection(payload: Uint8Array): Rejection {
  const { code, reason, detail, clusterName, nodeId } = readHandshake<Rejection>(
    "rejection",
    payload,
    {
      code: schema.string,
      reason: schema.optional(schema.string),
      detail: schema.string,
      clusterName: schema.string,
      nodeId: schema.string,
    },
  );
  const sender = { clusterName: printable(clusterName), nodeId: printable(nodeId) };
  return {
    code: printable(code),
    reason: reasonOf({ code, reason }),
    detail: printable(detail),
    ...sender,
  };
}

function parse(payload: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(payload));
  } catch {
    return undefined;
  }
}

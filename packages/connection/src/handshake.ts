// The first frames of a connection. The dialling side sends a hello. The other side responds with a
// welcome, or sends a rejection and closes the connection.
//
// All three are JSON of at most 1 KiB, so that a packet capture is readable. Each protocol defines
// its own fields. Unknown fields are ignored, so later versions can add some.

import { QuorateError, reasonOf } from "@quorate/contracts";
import { checkArgument, printable, schema } from "@quorate/contracts/adapter-kit";
import { encodeFrame } from "./frame.ts";

/** The largest payload of a hello, welcome or rejection. */
export const maxHandshakeBytes = 1024;
const maxDetailLength = 150;

type HandshakeType = "hello" | "welcome" | "rejection";

/** The last frame before a node closes a connection. It may also be sent after the handshake. */
export type Rejection = {
  readonly code: string;
  readonly reason?: string | undefined;
  /** The cause, as a sentence. */
  readonly detail: string;
  /** The node that rejects the connection. */
  readonly clusterName: string;
  readonly nodeId: string;
};

/**
 * Returns a hello, welcome or rejection as a frame.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if the names in it are too long.
 */
export function handshakeFrame(type: HandshakeType, content: object): Uint8Array {
  checkArgument(schema.anyObject, "content", content);
  const payload = new TextEncoder().encode(JSON.stringify(content));
  if (payload.length <= maxHandshakeBytes) return encodeFrame(type, payload);
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message:
      "The names of this cluster and its nodes are too long: " +
      `a ${type} takes ${payload.length} of ${maxHandshakeBytes} bytes.`,
    hint: "Use shorter names: 64 characters are plenty.",
  });
}

/** Returns a rejection as a frame. A long `detail` is truncated. */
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
 * Reads the payload of a hello, welcome or rejection that must have these fields.
 *
 * @throws QuorateError `QUORATE_DECODE_FAILED` naming the field that is wrong.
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
  if (mismatch === undefined) return content as Content; // Just validated.
  const field = mismatch.path || "JSON";
  throw new QuorateError({
    code: "QUORATE_DECODE_FAILED",
    message: `Not a handshake of this protocol: ${field} of the ${type} is missing or wrong.`,
    hint:
      "Check that nodes connect to peer ports and clients to client ports, " +
      "in compatible versions.",
    details: { field },
  });
}

/** Reads a rejection, and makes its strings safe to log. Throws `QUORATE_DECODE_FAILED`. */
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

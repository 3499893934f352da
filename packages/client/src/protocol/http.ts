// The client protocol over HTTP. Every request is a POST to the same path, with a body consisting
// of the request kind (one byte) followed by its content. The response body is the encoded result.
//
// Watches share a single streamed response (see `watch-streams.ts`), which is a sequence of frames
// with 4-byte length prefixes. Empty frames are heartbeats.

import { concatBytes } from "@quorate/contracts/adapter-kit";
import { notUnderstood } from "./requests.ts";

/** The URL path that clients send all requests to. */
export const clientPath = "/v1/client";
/**
 * The content type for both requests and responses. Using it forces browsers to send a CORS
 * preflight for cross-origin requests.
 */
export const contentType = "application/octet-stream";
/**
 * The header that carries the expected cluster ID in a request, and the node's actual cluster ID in
 * a response.
 */
export const clusterIdHeader = "raft-cluster-id";
/**
 * The response header that says how long the node remembers idempotency keys while it's the leader,
 * in ms.
 */
export const keyWindowHeader = "raft-key-window-ms";
/**
 * A response is considered lost if no data arrives for this long. Nodes send at least three frames
 * per stream in this period.
 */
export const maxSilenceMs = 6000;

const lengthBytes = 4;

/** The empty frame that nodes send as a heartbeat, and how often they send it. */
export const streamHeartbeat: {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly everyMs: number;
} = {
  bytes: new Uint8Array(lengthBytes),
  everyMs: maxSilenceMs / 3,
};

/** Returns the idempotency key window from a response's `keyWindowHeader`, if present. */
export function keyWindowIn(headers: Headers): number | undefined {
  const windowMs = Number(headers.get(keyWindowHeader));
  return windowMs > 0 ? windowMs : undefined;
}

/** Adds a length prefix to a response so that it can be sent as a stream frame. */
export function streamFrame(response: Uint8Array): Uint8Array<ArrayBuffer> {
  const frame = new Uint8Array(lengthBytes + response.length);
  new DataView(frame.buffer).setUint32(0, response.length);
  frame.set(response, lengthBytes);
  return frame;
}

/** Splits a streamed response into frames. */
export class StreamReader {
  readonly #maxBytes: number;
  /** The chunks received so far for the current, incomplete frame. */
  #parts: Uint8Array[] = [];
  /** How many more bytes are needed to complete the current length prefix or frame. */
  #missingBytes = lengthBytes;

  /** `maxBytes` is the maximum response size to accept. */
  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /**
   * Consumes a chunk of the stream and returns any responses that are now complete. Throws
   * `QUORATE_DECODE_FAILED` if a response is too large.
   */
  push(bytes: Uint8Array): readonly Uint8Array[] {
    this.#parts.push(bytes);
    this.#missingBytes -= bytes.length;
    if (this.#missingBytes > 0) return [];
    const responses: Uint8Array[] = [];
    for (let rest = concatBytes(this.#parts); ;) {
      const responseBytes =
        rest.length < lengthBytes ? 0 : new DataView(rest.buffer, rest.byteOffset).getUint32(0);
      if (responseBytes > this.#maxBytes) {
        throw notUnderstood(`response is too large (${responseBytes} bytes)`);
      }
      const end = lengthBytes + responseBytes;
      this.#parts = [rest];
      this.#missingBytes = end - rest.length;
      if (this.#missingBytes > 0) return responses;
      if (responseBytes > 0) responses.push(rest.subarray(lengthBytes, end));
      rest = rest.subarray(end);
    }
  }
}

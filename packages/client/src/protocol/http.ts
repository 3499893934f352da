// The client protocol over HTTP. Every request is posted to one path. Its body is the kind (one
// byte) and the content. The body of the response is the encoded result.
//
// Watches share a streamed response: see `watch-streams.ts`. It consists of frames, each preceded
// by its length (4 bytes). Empty frames are heartbeats.

import { concatBytes } from "@quorate/contracts/adapter-kit";
import { notUnderstood } from "./requests.ts";

/** The path for requests of clients. */
export const clientPath = "/v1/client";
/** The content type of requests and responses. It forces a CORS preflight across origins. */
export const contentType = "application/octet-stream";
/** In a request, the cluster id that the caller requires. In a response, the node's cluster id. */
export const clusterIdHeader = "raft-cluster-id";
/** In a response, how long the node recognizes an idempotency key while it leads, in ms. */
export const keyWindowHeader = "raft-key-window-ms";
/**
 * A response that delivers nothing for this long counts as lost. Nodes send at least three frames
 * of a stream in this time.
 */
export const maxSilenceMs = 6000;

const lengthBytes = 4;

/** The empty frame, and how often a node sends it. */
export const streamHeartbeat: {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly everyMs: number;
} = {
  bytes: new Uint8Array(lengthBytes),
  everyMs: maxSilenceMs / 3,
};

/** Returns the window in the header `keyWindowHeader`, if a response has one. */
export function keyWindowIn(headers: Headers): number | undefined {
  const windowMs = Number(headers.get(keyWindowHeader));
  return windowMs > 0 ? windowMs : undefined;
}

/** Returns a response with its length in front, as a frame of a stream. */
export function streamFrame(response: Uint8Array): Uint8Array<ArrayBuffer> {
  const frame = new Uint8Array(lengthBytes + response.length);
  new DataView(frame.buffer).setUint32(0, response.length);
  frame.set(response, lengthBytes);
  return frame;
}

/** Reads the frames of a stream. */
export class StreamReader {
  readonly #maxBytes: number;
  /** The received bytes of the incomplete frame. */
  #parts: Uint8Array[] = [];
  /** The number of bytes that must arrive before a length or a frame can be complete. */
  #missingBytes = lengthBytes;

  /** `maxBytes` is the size of the largest acceptable response. */
  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /**
   * Adds received bytes, and returns the responses that they complete. Throws
   * `QUORATE_DECODE_FAILED` if a response is too large.
   */
  push(bytes: Uint8Array): readonly Uint8Array[] {
    this.#parts.push(bytes);
    this.#missingBytes -= bytes.length;
    if (this.#missingBytes > 0) return [];
    const responses: Uint8Array[] = [];
    for (let rest = concatBytes(this.#parts); ; ) {
      const responseBytes =
        rest.length < lengthBytes ? 0 : new DataView(rest.buffer, rest.byteOffset).getUint32(0);
      if (responseBytes > this.#maxBytes) {
        throw notUnderstood(`a response of ${responseBytes} bytes`);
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

// The same requests over HTTP. A request is posted to one path: its kind (one byte), then its
// content. The body of the response is the answer. Watches share a stream of pieces, each after its
// length (4 bytes): see `watch-streams.ts`. Empty pieces show that the node works.

import { concatBytes } from "@quorate/contracts/internal";
import { notUnderstood } from "./requests.ts";

/** The path for requests of clients. */
export const clientPath = "/v1/client";
/** Of requests and responses. Browsers ask the server before they send it across origins. */
export const contentType = "application/octet-stream";
/** In a request, the cluster id that the caller requires. In a response, that of the node. */
export const clusterIdHeader = "raft-cluster-id";
/** In a response, how long the node recognizes an idempotency key while it leads, in ms. */
export const keyWindowHeader = "raft-key-window-ms";
/** A watch without a piece for this long has ended, in ms. Nodes send one at least every third of it. */
export const maxSilenceMs = 6000;

const lengthBytes = 4;

/** Returns the window in the header `keyWindowHeader`, if a response has one. */
export function keyWindowIn(headers: Headers): number | undefined {
  const windowMs = Number(headers.get(keyWindowHeader));
  return windowMs > 0 ? windowMs : undefined;
}

/** Returns a piece of a stream. */
export function streamPiece(answer: Uint8Array): Uint8Array<ArrayBuffer> {
  const piece = new Uint8Array(lengthBytes + answer.length);
  new DataView(piece.buffer).setUint32(0, answer.length);
  piece.set(answer, lengthBytes);
  return piece;
}

/** Reads the pieces of a stream. */
export class StreamReader {
  readonly #maxBytes: number;
  /** The beginning of a piece. */
  #parts: Uint8Array[] = [];
  /** Until so many more bytes are there, nothing is complete. */
  #missingBytes = lengthBytes;

  /** `maxBytes`: the largest answer. */
  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /** Returns the answers that are complete now. Throws `QUORATE_DECODE_FAILED` if one is too large. */
  push(bytes: Uint8Array): readonly Uint8Array[] {
    this.#parts.push(bytes);
    this.#missingBytes -= bytes.length;
    if (this.#missingBytes > 0) return [];
    const answers: Uint8Array[] = [];
    for (let rest = concatBytes(this.#parts); ; ) {
      const answerBytes =
        rest.length < lengthBytes ? 0 : new DataView(rest.buffer, rest.byteOffset).getUint32(0);
      if (answerBytes > this.#maxBytes) throw notUnderstood(`an answer of ${answerBytes} bytes`);
      const end = lengthBytes + answerBytes;
      this.#parts = [rest];
      this.#missingBytes = end - rest.length;
      if (this.#missingBytes > 0) return answers;
      if (answerBytes > 0) answers.push(rest.subarray(lengthBytes, end));
      rest = rest.subarray(end);
    }
  }
}

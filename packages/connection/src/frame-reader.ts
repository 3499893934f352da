// Splits a byte stream into frames. A frame that lies within one chunk is not copied. Other frames
// are collected in a buffer.
//
// That buffer grows with the received bytes, and not with the length that the header declares.
// Otherwise a peer could reserve megabytes by sending 20 bytes.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import {
  checkPayload,
  type FrameHeader,
  type FrameLimits,
  type FrameType,
  headerBytes,
  readHeader,
} from "./frame.ts";

const smallestBufferBytes = 1024;
/**
 * Pieces of at least this size stay in their chunks for now, so that a large frame is not copied
 * each time the buffer grows.
 */
const largePieceBytes = 32 * 1024;

/** Reads the stream of one connection. */
export class FrameReader {
  /** The frame types and sizes that are acceptable now. Replace them when the handshake ends. */
  limits: FrameLimits;
  readonly #onFrame: (type: FrameType, payload: Uint8Array) => void;
  #partial = new Uint8Array(0);
  #copiedBytes = 0;
  /** The received bytes of the frame that are not yet copied to `#partial`. */
  #pieces: Uint8Array[] = [];
  #filledBytes = 0;
  #header: FrameHeader | undefined;
  #isStopped = false;
  #framesRead = 0;

  /** `onFrame` may keep the payload, because the reader never writes to it again. */
  constructor(limits: FrameLimits, onFrame: (type: FrameType, payload: Uint8Array) => void) {
    checkArgument(schema.anyObject, "limits", limits);
    checkArgument(schema.callback, "onFrame", onFrame);
    this.limits = limits;
    this.#onFrame = onFrame;
  }

  /** True between the first and the last byte of a frame. */
  get isInsideFrame(): boolean {
    return this.#filledBytes > 0;
  }

  /** The number of frames that were passed to `onFrame`. */
  get framesRead(): number {
    return this.#framesRead;
  }

  /** Ignores all further bytes, including the rest of the current chunk. */
  stop(): void {
    this.#isStopped = true;
    this.#clear();
  }

  /**
   * Reads a chunk, and calls `onFrame` for each frame that it completes.
   *
   * @throws QuorateError `QUORATE_DECODE_FAILED` or `QUORATE_VERSION_MISMATCH`. Close the
   *   connection then, because the rest of the stream cannot be read.
   */
  push(chunk: Uint8Array): void {
    let offset = 0;
    while (offset < chunk.length && !this.#isStopped) {
      offset =
        this.#filledBytes === 0 ? this.#readWhole(chunk, offset) : this.#readPart(chunk, offset);
    }
  }

  /**
   * Delivers a frame that is complete in the chunk, or begins to collect an incomplete frame.
   * Returns the new offset.
   */
  #readWhole(chunk: Uint8Array, offset: number): number {
    const restBytes = chunk.length - offset;
    if (restBytes < headerBytes) return this.#readPart(chunk, offset);
    const header = readHeader(chunk.subarray(offset, offset + headerBytes), this.limits);
    const frameBytes = headerBytes + header.payloadBytes;
    if (restBytes < frameBytes) return this.#readPart(chunk, offset);
    // `subarray` would return a Buffer. Decoders pass parts of the payload to users, who expect a
    // plain Uint8Array.
    this.#deliver(
      header,
      new Uint8Array(chunk.buffer, chunk.byteOffset + offset + headerBytes, header.payloadBytes),
    );
    return offset + frameBytes;
  }

  /**
   * Adds bytes to the incomplete frame: first its header, then its payload. Returns the new offset.
   */
  #readPart(chunk: Uint8Array, offset: number): number {
    const wantedBytes = headerBytes + (this.#header?.payloadBytes ?? 0);
    const takenBytes = Math.min(wantedBytes - this.#filledBytes, chunk.length - offset);
    this.#pieces.push(chunk.subarray(offset, offset + takenBytes));
    this.#filledBytes += takenBytes;
    if (takenBytes < largePieceBytes || this.#filledBytes === wantedBytes) {
      this.#copyPieces(wantedBytes);
    }
    if (this.#filledBytes === headerBytes) this.#header ??= readHeader(this.#partial, this.limits);
    const header = this.#header;
    if (header !== undefined && this.#filledBytes === headerBytes + header.payloadBytes) {
      const payload = this.#partial.subarray(headerBytes, this.#filledBytes);
      // The receiver keeps this buffer, so the next frame needs a new buffer.
      this.#clear();
      this.#deliver(header, payload);
    }
    return offset + takenBytes;
  }

  #deliver(header: FrameHeader, payload: Uint8Array): void {
    checkPayload(header, payload);
    this.#framesRead += 1;
    this.#onFrame(header.type, payload);
  }

  #clear(): void {
    this.#partial = new Uint8Array(0);
    this.#pieces = [];
    this.#copiedBytes = 0;
    this.#filledBytes = 0;
    this.#header = undefined;
  }

  #copyPieces(wantedBytes: number): void {
    if (this.#filledBytes > this.#partial.length) {
      const grownBytes = Math.min(
        Math.max(2 * this.#partial.length, smallestBufferBytes),
        wantedBytes,
      );
      const larger = new Uint8Array(Math.max(this.#filledBytes, grownBytes));
      larger.set(this.#partial.subarray(0, this.#copiedBytes));
      this.#partial = larger;
    }
    for (const piece of this.#pieces.splice(0)) {
      this.#partial.set(piece, this.#copiedBytes);
      this.#copiedBytes += piece.length;
    }
  }
}

// Splits a byte stream into frames. Frames within one chunk are not copied. Others are collected in a buffer that grows with
// the received bytes, not with the length that a header declares.

import { checkArgument, shape } from "@quorate/contracts/internal";
import {
  checkPayload,
  type FrameHeader,
  type FrameLimits,
  type FrameType,
  headerBytes,
  readHeader,
} from "./frame.ts";

const smallestBufferBytes = 1024;
/** Pieces of this size wait in their chunks, so that a large frame is copied once and not whenever the buffer grows. */
const largePieceBytes = 32 * 1024;

/** Reads the stream of one connection. */
export class FrameReader {
  /** The frames that are acceptable now; changes when the handshake ends. */
  limits: FrameLimits;
  readonly #onFrame: (type: FrameType, payload: Uint8Array) => void;
  #partial = new Uint8Array(0);
  #copiedBytes = 0;
  /** The rest of the received bytes of the frame. */
  #pieces: Uint8Array[] = [];
  #filledBytes = 0;
  #header: FrameHeader | undefined;
  #isStopped = false;
  #framesRead = 0;

  /** `onFrame` owns the payload: it is not written to again. */
  constructor(limits: FrameLimits, onFrame: (type: FrameType, payload: Uint8Array) => void) {
    checkArgument(shape.anyObject, "limits", limits);
    checkArgument(shape.callback, "onFrame", onFrame);
    this.limits = limits;
    this.#onFrame = onFrame;
  }

  /** True between the first and the last byte of a frame. */
  get isInsideFrame(): boolean {
    return this.#filledBytes > 0;
  }

  /** Frames that were handed out. */
  get framesRead(): number {
    return this.#framesRead;
  }

  /** Ignores everything from now on, also the rest of the chunk that is being read. */
  stop(): void {
    this.#isStopped = true;
    this.#clear();
  }

  /** @throws QuorateError as `readHeader` and `checkPayload`; the stream cannot be read on after it. */
  push(chunk: Uint8Array): void {
    let offset = 0;
    while (offset < chunk.length && !this.#isStopped) {
      offset =
        this.#filledBytes === 0 ? this.#readWhole(chunk, offset) : this.#readPart(chunk, offset);
    }
  }

  /** Hands out a frame that is complete in the chunk, or begins to gather one that is not. Returns the new offset. */
  #readWhole(chunk: Uint8Array, offset: number): number {
    const restBytes = chunk.length - offset;
    if (restBytes < headerBytes) return this.#readPart(chunk, offset);
    const header = readHeader(chunk.subarray(offset, offset + headerBytes), this.limits);
    const frameBytes = headerBytes + header.payloadBytes;
    if (restBytes < frameBytes) return this.#readPart(chunk, offset);
    // A plain view: decoders hand parts of it to users, who expect no Buffer.
    this.#handOut(
      header,
      new Uint8Array(chunk.buffer, chunk.byteOffset + offset + headerBytes, header.payloadBytes),
    );
    return offset + frameBytes;
  }

  /** Adds to the frame that is being gathered: first its header, then the rest. Returns the new offset. */
  #readPart(chunk: Uint8Array, offset: number): number {
    const wantedBytes = headerBytes + (this.#header?.payloadBytes ?? 0);
    const takenBytes = Math.min(wantedBytes - this.#filledBytes, chunk.length - offset);
    this.#pieces.push(chunk.subarray(offset, offset + takenBytes));
    this.#filledBytes += takenBytes;
    if (takenBytes < largePieceBytes || this.#filledBytes === wantedBytes)
      this.#copyPieces(wantedBytes);
    if (this.#filledBytes === headerBytes) this.#header ??= readHeader(this.#partial, this.limits);
    const header = this.#header;
    if (header !== undefined && this.#filledBytes === headerBytes + header.payloadBytes) {
      const payload = this.#partial.subarray(headerBytes, this.#filledBytes);
      // The frame is handed over with its memory: the next one gets its own.
      this.#clear();
      this.#handOut(header, payload);
    }
    return offset + takenBytes;
  }

  #handOut(header: FrameHeader, payload: Uint8Array): void {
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

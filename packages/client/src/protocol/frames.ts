// The frames between a client and a node. After hello and welcome, each frame carries the requests
// or responses of one turn of the event loop. Each of these messages has the form:
//
//   length of the rest (4 bytes) · id of the request (8, a double) · kind (1) · content

import {
  type FrameType,
  handshakeFrame,
  headerBytes,
  protocolVersion,
  readHandshake,
  writeHeader,
} from "@quorate/connection";
import { BytePool, schema } from "@quorate/contracts/adapter-kit";
import { type EncodedRequest, notUnderstood, responseKind } from "./requests.ts";

/** The client's first frame. */
type Hello = { readonly versions: readonly number[]; readonly token?: string };

/** The node's response to a hello. The client may send requests after it. */
export type Welcome = {
  readonly version: number;
  readonly clusterName: string;
  /** Undefined while the node is empty and belongs to no cluster. */
  readonly clusterId?: string | undefined;
  readonly nodeId: string;
  /** The most requests of this connection that the node processes at once. */
  readonly maxInFlight: number;
};

export type Message = EncodedRequest & { readonly id: number };

/** The largest payload of a frame. */
export const maxFrameBytes: number = 4 * 1024 * 1024;
/** A frame of this size is sent at once instead of growing further. */
const fullBytes = 64 * 1024;
const lengthBytes = 4;
const startBytes = 9;
/** The largest content of a message. */
export const maxContentBytes: number = maxFrameBytes - fullBytes - lengthBytes - startBytes;
const initialBytes = 4096;
const pool = new BytePool();

/** Returns the frame with which a client begins. */
export function helloFrame(token?: string): Uint8Array {
  return handshakeFrame("hello", { versions: [protocolVersion], token });
}

/** Throws `QUORATE_DECODE_FAILED`. */
export function readHello(payload: Uint8Array): Hello {
  return readHandshake<Hello & { readonly lane?: never }>("hello", payload, {
    // Only the hello between nodes has a lane. This rejects a node that dials a client port.
    lane: schema.is("absent", (lane) => lane === undefined),
    versions: schema.listOf(schema.count),
    token: schema.optional(schema.string),
  });
}

/** Returns the frame after which a client may send requests. */
export function welcomeFrame(welcome: Welcome): Uint8Array {
  return handshakeFrame("welcome", welcome);
}

/** Throws `QUORATE_DECODE_FAILED`. */
export function readWelcome(payload: Uint8Array): Welcome {
  const fields = { version: schema.count, clusterName: schema.string, nodeId: schema.string };
  return readHandshake<Welcome>("welcome", payload, {
    maxInFlight: schema.wholeNumber({ from: 1 }),
    clusterId: schema.optional(schema.string),
    ...fields,
  });
}

/** Collects messages into frames of one type. */
export class MessageWriter {
  readonly #type: FrameType;
  #bytes = new Uint8Array(initialBytes);
  #view = new DataView(this.#bytes.buffer);
  #length = headerBytes;

  constructor(type: FrameType) {
    this.#type = type;
  }

  get isEmpty(): boolean {
    return this.#length === headerBytes;
  }

  /** True if the frame should be sent before another message is added. */
  get isFull(): boolean {
    return this.#length >= fullBytes;
  }

  /** Adds a message, whose content has at most `maxContentBytes`. */
  add(id: number, kind: number, content: Uint8Array): void {
    const start = this.#length;
    this.#length = start + lengthBytes + startBytes + content.length;
    if (this.#length > this.#bytes.length) {
      const filled = this.#bytes.subarray(0, start);
      this.#allocate(Math.max(this.#length, 2 * this.#bytes.length));
      this.#bytes.set(filled);
    }
    this.#view.setUint32(start, startBytes + content.length);
    this.#view.setFloat64(start + lengthBytes, id);
    this.#view.setUint8(start + lengthBytes + 8, kind);
    this.#bytes.set(content, start + lengthBytes + startBytes);
  }

  /** Adds the response to the request with this id. */
  addResponse(id: number, response: Uint8Array): void {
    this.add(id, responseKind, response);
  }

  /**
   * Returns the frame with all added messages, and begins the next frame.
   *
   * @param mayWait True if the frame may be kept for long. It then gets a buffer of its own,
   *   because a pooled frame keeps its whole pool in memory.
   */
  take(mayWait = false): Uint8Array {
    // A large buffer is handed over instead of copied. Each connection has a writer, and together
    // they would keep too much memory.
    const isLarge = this.#bytes.length > 4 * fullBytes;
    let frame: Uint8Array = this.#bytes.subarray(0, this.#length);
    if (!isLarge) frame = mayWait ? frame.slice() : pool.copy(frame);
    writeHeader(frame, this.#type);
    this.#length = headerBytes;
    if (isLarge) this.#allocate(initialBytes);
    return frame;
  }

  #allocate(sizeBytes: number): void {
    this.#bytes = new Uint8Array(sizeBytes);
    this.#view = new DataView(this.#bytes.buffer);
  }
}

/** Reads the messages of one frame, one after the other. */
export class MessageReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #offset = 0;

  constructor(payload: Uint8Array) {
    this.#bytes = payload;
    this.#view = new DataView(payload.buffer, payload.byteOffset, payload.byteLength);
  }

  /** The kind of the message that `next` would return. Undefined if there is none. */
  get nextKind(): number | undefined {
    return this.#bytes[this.#offset + lengthBytes + 8];
  }

  /**
   * Returns the next message, or undefined at the end. Its content is a view into the frame. Throws
   * `QUORATE_DECODE_FAILED`.
   */
  next(): Message | undefined {
    const start = this.#offset;
    const leftBytes = this.#bytes.length - start;
    if (leftBytes === 0) return undefined;
    const sizeBytes = leftBytes < lengthBytes ? 0 : this.#view.getUint32(start);
    if (sizeBytes < startBytes || sizeBytes > leftBytes - lengthBytes) {
      throw notUnderstood("a message that is not complete");
    }
    const end = start + lengthBytes + sizeBytes;
    this.#offset = end;
    const id = this.#view.getFloat64(start + lengthBytes);
    const kind = this.#view.getUint8(start + lengthBytes + 8);
    return { id, kind, content: this.#bytes.subarray(start + lengthBytes + startBytes, end) };
  }
}

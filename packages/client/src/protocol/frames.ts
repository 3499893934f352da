// Framing for connections between a client and a node. After the hello/welcome handshake, each
// frame carries the requests or responses from one event loop turn. Each message in a frame is laid
// out as follows:
//
//   remaining length (4 bytes) · request ID (8, a double) · kind (1) · content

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

/** The first frame that a client sends. */
type Hello = { readonly versions: readonly number[]; readonly token?: string };

/** The node's response to a hello. Once the client receives it, it can start sending requests. */
export type Welcome = {
  readonly version: number;
  readonly clusterName: string;
  /** Undefined if the node is empty and hasn't joined a cluster yet. */
  readonly clusterId?: string | undefined;
  readonly nodeId: string;
  /** The maximum number of requests that the node will process concurrently on this connection. */
  readonly maxInFlight: number;
};

export type Message = EncodedRequest & { readonly id: number };

/** The maximum size of a frame's payload. */
export const maxFrameBytes: number = 4 * 1024 * 1024;
/** Once a frame reaches this size, it's sent immediately instead of collecting more messages. */
const fullBytes = 64 * 1024;
const lengthBytes = 4;
const startBytes = 9;
/** The maximum size of a single message's content. */
export const maxContentBytes: number = maxFrameBytes - fullBytes - lengthBytes - startBytes;
const initialBytes = 4096;
const pool = new BytePool();

/** Encodes the hello frame that a client sends to start the handshake. */
export function helloFrame(token?: string): Uint8Array {
  return handshakeFrame("hello", { versions: [protocolVersion], token });
}

/** Decodes a handshake frame. Throws `QUORATE_DECODE_FAILED` if it's malformed. */
export function readHello(payload: Uint8Array): Hello {
  return readHandshake<Hello & { readonly lane?: never }>("hello", payload, {
    // Only node-to-node hellos include a lane, so this rejects a peer that has dialled the client
    // port by mistake.
    lane: schema.is("absent", (lane) => lane === undefined),
    versions: schema.listOf(schema.count),
    token: schema.optional(schema.string),
  });
}

/** Encodes the welcome frame that a node sends to complete the handshake. */
export function welcomeFrame(welcome: Welcome): Uint8Array {
  return handshakeFrame("welcome", welcome);
}

/** Decodes a handshake frame. Throws `QUORATE_DECODE_FAILED` if it's malformed. */
export function readWelcome(payload: Uint8Array): Welcome {
  const fields = { version: schema.count, clusterName: schema.string, nodeId: schema.string };
  return readHandshake<Welcome>("welcome", payload, {
    maxInFlight: schema.wholeNumber({ from: 1 }),
    clusterId: schema.optional(schema.string),
    ...fields,
  });
}

/** Batches messages into frames of a given type. */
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

  /**
   * Appends a message to the current frame. `content` must not be larger than `maxContentBytes`.
   */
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

  /** Appends the response to request `id`. */
  addResponse(id: number, response: Uint8Array): void {
    this.add(id, responseKind, response);
  }

  /**
   * Returns a frame containing the messages added so far, and starts a new one.
   *
   * @param mayWait True if the frame might be held for a long time. If so, it gets its own buffer,
   *   because a pooled frame would keep the entire pool in memory.
   */
  take(mayWait = false): Uint8Array {
    // Hand off a large buffer instead of copying from it and keeping it. There's one writer per
    // connection, so retaining large buffers would use too much memory.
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

/** Iterates over the messages in a frame. */
export class MessageReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #offset = 0;

  constructor(payload: Uint8Array) {
    this.#bytes = payload;
    this.#view = new DataView(payload.buffer, payload.byteOffset, payload.byteLength);
  }

  /** Peeks at the kind of the next message. Undefined if there are no more messages. */
  get nextKind(): number | undefined {
    return this.#bytes[this.#offset + lengthBytes + 8];
  }

  /**
   * Returns the next message, or undefined at the end of the frame. The content is a view into the
   * frame, not a copy. Throws `QUORATE_DECODE_FAILED` if the message is truncated.
   */
  next(): Message | undefined {
    const start = this.#offset;
    const leftBytes = this.#bytes.length - start;
    if (leftBytes === 0) return undefined;
    const sizeBytes = leftBytes < lengthBytes ? 0 : this.#view.getUint32(start);
    if (sizeBytes < startBytes || sizeBytes > leftBytes - lengthBytes) {
      throw notUnderstood("truncated message");
    }
    const end = start + lengthBytes + sizeBytes;
    this.#offset = end;
    const id = this.#view.getFloat64(start + lengthBytes);
    const kind = this.#view.getUint8(start + lengthBytes + 8);
    return { id, kind, content: this.#bytes.subarray(start + lengthBytes + startBytes, end) };
  }
}

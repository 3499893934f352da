// Everything on a connection is sent in frames. The header has 20 bytes, with big-endian numbers:
//
//   0  "QRFT"                      8  payload length, 4 bytes
//   4  version, 1 byte            12  CRC-32 of the payload
//   5  frame type, 1 byte         16  CRC-32 of bytes 0 to 15
//   6  zero, 2 bytes

import { QuorateError } from "@quorate/contracts";
import { BytePool, checkArgument, crc32, schema } from "@quorate/contracts/adapter-kit";

/**
 * The type of a frame. Nodes send `message` frames to each other. Clients send `requests`, and
 * receive `responses`.
 */
export type FrameType = (typeof frameTypes)[number];

/** The number of a type is its position plus one. */
const frameTypes = [
  "hello",
  "welcome",
  "rejection",
  "message",
  "ping",
  "alive",
  "requests",
  "responses",
] as const;

/** The version of the frame format and of the handshake. */
export const protocolVersion = 1;
/** The size of the header that precedes the payload of every frame. */
export const headerBytes = 20;

const magic = 0x51_52_46_54;
const empty = new Uint8Array(0);
const pool = new BytePool();

/** Returns the header for a payload that is sent separately. */
export function frameHeader(type: FrameType, payload: Uint8Array): Uint8Array {
  checkArgument(schema.text, "type", type);
  checkArgument(schema.bytes, "payload", payload);
  const header = pool.allocate(headerBytes);
  fillHeader(header, type, payload);
  return header;
}

/** Returns a complete frame: the header, and a copy of the payload. */
export function encodeFrame(type: FrameType, payload: Uint8Array = empty): Uint8Array {
  checkArgument(schema.text, "type", type);
  checkArgument(schema.bytes, "payload", payload);
  const frame = new Uint8Array(headerBytes + payload.length);
  frame.set(payload, headerBytes);
  fillHeader(frame, type, payload);
  return frame;
}

/** Writes the header into the first bytes of `frame`. The payload must already follow them. */
export function writeHeader(frame: Uint8Array, type: FrameType): void {
  checkArgument(schema.bytes, "frame", frame);
  checkArgument(schema.text, "type", type);
  fillHeader(frame, type, frame.subarray(headerBytes));
}

/** The largest acceptable payload of each frame type, in bytes. Absent types are rejected. */
export type FrameLimits = Readonly<Partial<Record<FrameType, number>>>;

export type FrameHeader = {
  readonly type: FrameType;
  readonly payloadBytes: number;
  readonly payloadCrc: number;
};

/**
 * Reads a header and checks it against the limits, before any memory is allocated for the payload.
 *
 * @throws QuorateError `QUORATE_VERSION_MISMATCH` or `QUORATE_DECODE_FAILED`.
 */
export function readHeader(bytes: Uint8Array, limits: FrameLimits): FrameHeader {
  if (uint32(bytes, 0) !== magic) throw notAFrame("it does not begin with QRFT");
  const version = bytes[4];
  if (version !== protocolVersion) {
    throw notAFrame(
      `frame version ${version}, expected ${protocolVersion}`,
      "QUORATE_VERSION_MISMATCH",
    );
  }
  if (uint32(bytes, 16) !== crc32(bytes.subarray(0, 16))) {
    throw notAFrame("its header's checksum is wrong");
  }
  const number = bytes[5] ?? 0;
  const type = frameTypes[number - 1];
  const limit = type === undefined ? undefined : limits[type];
  if (type === undefined || limit === undefined) {
    throw notAFrame(`type ${number} is not expected now`);
  }
  if (bytes[6] !== 0 || bytes[7] !== 0) throw notAFrame("reserved bytes are set");
  const payloadBytes = uint32(bytes, 8);
  if (payloadBytes > limit) {
    throw notAFrame(`${type} declares ${payloadBytes} bytes, at most ${limit} are allowed`);
  }
  return { type, payloadBytes, payloadCrc: uint32(bytes, 12) };
}

/**
 * @throws QuorateError `QUORATE_DECODE_FAILED` unless the payload has the checksum in its header.
 */
export function checkPayload(header: FrameHeader, payload: Uint8Array): void {
  if (crc32(payload) !== header.payloadCrc) {
    throw notAFrame(`the checksum of a ${header.type} is wrong`);
  }
}

function fillHeader(header: Uint8Array, type: FrameType, payload: Uint8Array): void {
  setUint32(header, 0, magic);
  header[4] = protocolVersion;
  header[5] = frameTypes.indexOf(type) + 1;
  setUint32(header, 8, payload.length);
  setUint32(header, 12, crc32(payload));
  setUint32(header, 16, crc32(header.subarray(0, 16)));
}

function uint32(bytes: Uint8Array, at: number): number {
  let value = 0;
  for (let place = at; place < at + 4; place += 1) value = (value << 8) | (bytes[place] ?? 0);
  return value >>> 0;
}

function setUint32(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value >>> 24;
  bytes[at + 1] = value >>> 16;
  bytes[at + 2] = value >>> 8;
  bytes[at + 3] = value;
}

function notAFrame(problem: string, code = "QUORATE_DECODE_FAILED"): QuorateError {
  const hint =
    "Check that only nodes and clients of this cluster, in compatible versions, " +
    "connect to this port.";
  return new QuorateError({
    code,
    message: `Not a frame of this protocol: ${problem}.`,
    hint,
    details: { problem },
  });
}

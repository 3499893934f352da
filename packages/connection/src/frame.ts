// Defines the frame format used for everything sent on a connection. Each frame starts with a
// 20-byte header whose numbers are big-endian:
//
//   0  "QRFT"                      8  payload length, 4 bytes
//   4  version, 1 byte            12  CRC-32 of the payload
//   5  frame type, 1 byte         16  CRC-32 of bytes 0 to 15
//   6  zero, 2 bytes

import { QuorateError } from "@quorate/contracts";
import {
  BytePool,
  checkArgument,
  crc32,
  crc32Between,
  schema,
} from "@quorate/contracts/adapter-kit";

/**
 * Identifies what a frame contains. Nodes send each other `message` frames, while clients send
 * `requests` and receive `responses`.
 */
export type FrameType = (typeof frameTypes)[number];

/** The order matters, because each frame type is encoded as its index in this list plus one. */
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

/** The version of the frame format and handshake protocol. */
export const protocolVersion = 1;
/** The size of a frame header in bytes. */
export const headerBytes = 20;

const magic = 0x51_52_46_54;
const empty = new Uint8Array(0);
const pool = new BytePool();

/**
 * Builds just the header for a frame, so that the payload can be written separately without being
 * copied.
 */
export function frameHeader(type: FrameType, payload: Uint8Array): Uint8Array {
  checkArgument(schema.text, "type", type);
  checkArgument(schema.bytes, "payload", payload);
  const header = pool.allocate(headerBytes);
  fillHeader(header, type, payload);
  return header;
}

/**
 * Builds a complete frame, consisting of the header followed by a copy of the payload.
 *
 * @category Start here
 */
export function encodeFrame(type: FrameType, payload: Uint8Array = empty): Uint8Array {
  checkArgument(schema.text, "type", type);
  checkArgument(schema.bytes, "payload", payload);
  const frame = new Uint8Array(headerBytes + payload.length);
  frame.set(payload, headerBytes);
  fillHeader(frame, type, payload);
  return frame;
}

/**
 * Writes a header in place at the start of `frame`. The rest of the buffer must already contain the
 * payload.
 */
export function writeHeader(frame: Uint8Array, type: FrameType): void {
  checkArgument(schema.bytes, "frame", frame);
  checkArgument(schema.text, "type", type);
  fillHeader(frame, type, frame.subarray(headerBytes));
}

/** The maximum payload size in bytes for each frame type. Types that aren't listed are rejected. */
export type FrameLimits = Readonly<Partial<Record<FrameType, number>>>;

export type FrameHeader = {
  readonly type: FrameType;
  readonly payloadBytes: number;
  readonly payloadCrc: number;
};

/**
 * Parses the frame header at offset `at` and checks it against the limits, so that oversized frames
 * are rejected before any memory is allocated for them.
 *
 * @throws QuorateError `QUORATE_VERSION_MISMATCH` or `QUORATE_DECODE_FAILED`.
 */
export function readHeader(bytes: Uint8Array, limits: FrameLimits, at = 0): FrameHeader {
  if (uint32(bytes, at) !== magic) throw notAFrame('it doesn\'t start with "QRFT"');
  const version = bytes[at + 4];
  if (version !== protocolVersion) {
    throw notAFrame(
      `unsupported version ${version} (expected ${protocolVersion})`,
      "QUORATE_VERSION_MISMATCH",
    );
  }
  if (uint32(bytes, at + 16) !== crc32Between(bytes, at, at + 16)) {
    throw notAFrame("header checksum mismatch");
  }
  const number = bytes[at + 5] ?? 0;
  const type = frameTypes[number - 1];
  const limit = type === undefined ? undefined : limits[type];
  if (type === undefined || limit === undefined) {
    throw notAFrame(`unexpected frame type ${number}`);
  }
  if (bytes[at + 6] !== 0 || bytes[at + 7] !== 0) throw notAFrame("reserved bytes must be zero");
  const payloadBytes = uint32(bytes, at + 8);
  if (payloadBytes > limit) {
    throw notAFrame(`${type} frame declares ${payloadBytes} bytes, but the limit is ${limit}`);
  }
  return { type, payloadBytes, payloadCrc: uint32(bytes, at + 12) };
}

/**
 * @throws QuorateError `QUORATE_DECODE_FAILED` if the payload doesn't match the checksum in the
 *   header.
 */
export function checkPayload(header: FrameHeader, payload: Uint8Array): void {
  if (crc32(payload) !== header.payloadCrc) {
    throw notAFrame(`payload checksum mismatch in ${header.type} frame`);
  }
}

function fillHeader(header: Uint8Array, type: FrameType, payload: Uint8Array): void {
  setUint32(header, 0, magic);
  header[4] = protocolVersion;
  header[5] = frameTypes.indexOf(type) + 1;
  setUint32(header, 8, payload.length);
  setUint32(header, 12, crc32(payload));
  setUint32(header, 16, crc32Between(header, 0, 16));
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
    "Check that only this cluster's nodes and clients connect to this port, and that they're " +
    "running compatible versions.";
  return new QuorateError({
    code,
    message: `Invalid frame: ${problem}.`,
    hint,
    details: { problem },
  });
}

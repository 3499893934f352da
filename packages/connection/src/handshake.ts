// The first frames of a connection: JSON of at most 1 KiB, so that a capture of the wire can be read and later versions can add
// fields; unknown fields are skipped. The side that dials sends a hello. The other side answers with a welcome, or with a
// refusal and the end of the connection. Each protocol adds its own fields to hello and welcome.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import { frameOf, protocolVersion } from "./frame.ts";

/** Largest payload of a frame of the handshake. */
export const maxHandshakeBytes = 1024;
const maxDetailLength = 150;

/** The answer that ends a connection, also later on. */
export type Refusal = {
  readonly code: string;
  /** The reason, as a sentence. */
  readonly detail: string;
  /** The server that refuses. */
  readonly clusterId: string;
  readonly nodeId: string;
  /** Between servers: the log index as of which the other one is not a member. */
  readonly configurationIndex?: number;
};

/** A frame of the handshake. @throws QuorateError `QUORATE_OPTIONS_INVALID` if the names in it are too long. */
export function handshakeFrame(type: "hello" | "welcome" | "refusal", content: object): Uint8Array {
  checkArgument(shape.anyObject, "content", content);
  const payload = new TextEncoder().encode(JSON.stringify(content));
  if (payload.length <= maxHandshakeBytes) return frameOf(type, payload);
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `The names of this cluster and its servers are too long: a ${type} takes ${payload.length} of ${maxHandshakeBytes} bytes.`,
    hint: "Use shorter names: 64 characters are plenty.",
  });
}

/** The frame that refuses; a detail that is too long for it is cut. */
export function refusalFrame(refusal: Refusal): Uint8Array {
  checkArgument(shape.object({ code: shape.text, detail: shape.string }), "refusal", refusal);
  return handshakeFrame("refusal", { ...refusal, detail: refusal.detail.slice(0, maxDetailLength) });
}

/** @throws QuorateError `QUORATE_DECODE_FAILED` naming the field that is wrong. */
export function readRefusal(payload: Uint8Array): Refusal {
  const fields = HandshakeFields.read("refusal", payload);
  const text = (field: string): string => printable(fields.text(field));
  const refusal = { code: text("code"), detail: text("detail"), clusterId: text("clusterId"), nodeId: text("nodeId") };
  if (!fields.has("configurationIndex")) return refusal;
  return { ...refusal, configurationIndex: fields.count("configurationIndex") };
}

/** The highest version that both sides support, or undefined. */
export function chooseVersion(versions: readonly number[]): number | undefined {
  checkArgument(shape.listOf(shape.number), "versions", versions);
  return versions.includes(protocolVersion) ? protocolVersion : undefined;
}

/** The fields of a hello, welcome or refusal. Every method throws `QUORATE_DECODE_FAILED` naming the field that is wrong. */
export class HandshakeFields {
  readonly #frame: string;
  readonly #fields: Readonly<Record<string, unknown>>;

  /** `value` is the field `name` of the frame, or all of it. */
  constructor(frame: string, value: unknown, name = "JSON") {
    this.#frame = frame;
    if (typeof value !== "object" || value === null || Array.isArray(value)) throw this.malformed(name);
    // Any object that is not an array has string members of unknown type.
    this.#fields = value as Readonly<Record<string, unknown>>;
  }

  /** Reads the payload of a frame. */
  static read(frame: string, payload: Uint8Array): HandshakeFields {
    return new HandshakeFields(frame, parse(payload));
  }

  text(field: string): string {
    const value = this.#value(field);
    if (typeof value !== "string") throw this.malformed(field);
    return value;
  }

  /** A whole number from 0. */
  count(field: string): number {
    const value = this.#value(field);
    if (!isCount(value)) throw this.malformed(field);
    return value;
  }

  /** The field `versions` of a hello. */
  versions(): readonly number[] {
    const value: unknown = this.#value("versions");
    if (!Array.isArray(value) || !value.every(isCount)) throw this.malformed("versions");
    return value;
  }

  /** Whether there is such a field. */
  has(field: string): boolean {
    return this.#value(field) !== undefined;
  }

  /** An object's fields, as those of a frame. */
  object(field: string): HandshakeFields {
    return new HandshakeFields(this.#frame, this.#value(field), field);
  }

  malformed(field: string): QuorateError {
    return new QuorateError({
      code: "QUORATE_DECODE_FAILED",
      message: `Not a handshake of this protocol: ${field} of the ${this.#frame} is missing or wrong.`,
      hint: "Check that servers connect to peer ports and clients to client ports, in compatible versions.",
      details: { field },
    });
  }

  #value(field: string): unknown {
    return Object.hasOwn(this.#fields, field) ? this.#fields[field] : undefined;
  }
}

/** Text from outside made fit for a log line: no control characters, not long. */
export function printable(text: string): string {
  checkArgument(shape.string, "text", text);
  const clean = text.replaceAll(/[\p{Cc}\p{Cf}\u2028\u2029]/gu, "?");
  return clean.length > 200 ? `${clean.slice(0, 200)}…` : clean;
}

function parse(payload: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(payload));
  } catch {
    return undefined;
  }
}

function isCount(value: unknown): value is number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
}

// Request bodies: JSON of at most 1 MiB, read with its limit enforced before everything is in memory.

import { codeOf } from "@quorate/contracts";
import * as v from "valibot";
import { refuseInexactIntegers } from "./exact-integers.ts";
import { jsonErrorPosition } from "./json-position.ts";
import { checkStorable, isDeeperThan, type JsonValue, maxNesting } from "./json-value.ts";
import { requestError } from "./problem.ts";
import { Turns } from "./turns.ts";

/** Largest body, in bytes. */
export const maxBodyBytes: number = 1024 * 1024;

/** The members of a JSON object. */
export type JsonObject = { readonly [key: string]: JsonValue };

/** Parsing, checking and encoding a larger body takes milliseconds. */
const largeBytes = 64 * 1024;
const largeBodies = new Turns();

const decoder = new TextDecoder("utf-8", { fatal: true });
const jsonType = /^application\/json[ \t]*(?:;[ \t]*charset="?utf-8"?[ \t]*)?;?$/i;

/**
 * The body as a JSON object whose members are all in `allowed`. An empty body is an empty object if `emptyAllowed`.
 *
 * Throws `QUORATE_CONTENT_TYPE`, `QUORATE_TOO_LARGE`, `QUORATE_JSON_INVALID`, `QUORATE_REQUEST_INVALID`.
 */
export async function readObject(
  request: Request,
  allowed: readonly string[],
  emptyAllowed = false,
): Promise<JsonObject> {
  const value = await readValue(request, emptyAllowed);
  return value === undefined ? {} : checkMembers(value, allowed);
}

/**
 * Returns the body as any JSON value; undefined if it is empty and `emptyAllowed`.
 *
 * Throws `QUORATE_CONTENT_TYPE`, `QUORATE_TOO_LARGE`, `QUORATE_JSON_INVALID`, `QUORATE_REQUEST_INVALID`.
 */
export async function readValue(request: Request, emptyAllowed: boolean): Promise<JsonValue | undefined> {
  const headers = request.headers;
  const contentType = headers.get("content-type");
  const length = headers.get("content-length");
  if (length !== null && Number(length) > maxBodyBytes) throw tooLarge(`${length} bytes`);
  if (contentType !== null && !jsonType.test(contentType)) {
    throw requestError("QUORATE_CONTENT_TYPE", `The content type is "${contentType}", expected application/json.`);
  }
  const encoding = headers.get("content-encoding") ?? "identity";
  if (encoding.toLowerCase() !== "identity") {
    throw requestError("QUORATE_CONTENT_TYPE", `The content encoding "${encoding.slice(0, 64)}" is not supported.`);
  }
  const bytes = await readBytes(request, length);
  // The HTTP server may not enforce the announced length.
  if (bytes.length > maxBodyBytes) throw tooLarge(`${bytes.length} bytes`);
  if (bytes.length === 0 && emptyAllowed) return undefined;
  if (contentType === null) {
    throw requestError("QUORATE_CONTENT_TYPE", "The request has no content type, expected application/json.");
  }
  if (bytes.length > largeBytes) await largeBodies.next();
  return parseJson(textOf(bytes), "The body");
}

/** The schema of a member that may be any JSON value that the state can store. */
export const storableJson: v.GenericSchema<JsonValue> = v.pipe(
  v.custom<JsonValue>((value) => value !== undefined),
  v.check(
    (value) => whyUnstorable(value) === undefined,
    ({ input }) => whyUnstorable(input) ?? "",
  ),
);

/** Returns a value that can be stored. Throws `QUORATE_REQUEST_INVALID`; `subject` names the value there. */
export function storable(value: JsonValue, subject: string): JsonValue {
  const problem = whyUnstorable(value);
  if (problem === undefined) return value;
  throw requestError("QUORATE_REQUEST_INVALID", `${subject} ${problem}.`);
}

function whyUnstorable(value: JsonValue): string | undefined {
  try {
    checkStorable(value);
    return undefined;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return `contains a value that cannot be stored: ${error.message}`;
  }
}

/** The error for a member that does not have the right type. */
export function invalidField(field: string, problem: string): Error {
  return requestError("QUORATE_REQUEST_INVALID", `The member "${field}" ${problem}.`, { field });
}

async function readBytes(request: Request, length: string | null): Promise<Uint8Array> {
  try {
    return length === null ? await readStream(request) : new Uint8Array(await request.arrayBuffer());
  } catch (error) {
    if (codeOf(error) === "QUORATE_TOO_LARGE") throw error;
    // The client is slow or gone: no defect of this node.
    throw requestError("QUORATE_REQUEST_INVALID", "The connection was closed before the end of the body.");
  }
}

/** Buffers a body of unannounced length, but not more than the limit. */
async function readStream(request: Request): Promise<Uint8Array> {
  const reader = request.body?.getReader();
  if (reader === undefined) return new Uint8Array();
  const chunks: Uint8Array[] = [];
  let sizeBytes = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    sizeBytes += part.value.length;
    if (sizeBytes > maxBodyBytes) {
      await reader.cancel();
      throw tooLarge(`more than ${maxBodyBytes} bytes`);
    }
    chunks.push(part.value);
  }
  return Buffer.concat(chunks, sizeBytes);
}

function textOf(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch {
    throw requestError("QUORATE_JSON_INVALID", "The body is not UTF-8.");
  }
}

/** Throws `QUORATE_JSON_INVALID` or `QUORATE_REQUEST_INVALID`; `subject` names the text there. */
export function parseJson(text: string, subject: string): JsonValue {
  // The body is one level around the value.
  if (isDeeperThan(maxNesting + 1, text)) {
    throw requestError(
      "QUORATE_REQUEST_INVALID",
      `The value has more than ${maxNesting} levels of arrays and objects.`,
    );
  }
  let value: JsonValue;
  try {
    value = JSON.parse(text) as JsonValue; // JSON.parse makes nothing else
  } catch {
    const position = jsonErrorPosition(text);
    const found = position < text.length ? `unexpected ${JSON.stringify(text[position])}` : "unexpected end";
    throw requestError("QUORATE_JSON_INVALID", `${subject} is not JSON: ${found} at position ${position}.`, {
      position,
    });
  }
  refuseInexactIntegers(text);
  return value;
}

function checkMembers(value: JsonValue, allowed: readonly string[]): JsonObject {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw requestError("QUORATE_REQUEST_INVALID", "The body must be a JSON object.", { field: "" });
  }
  for (const field of Object.keys(value)) {
    if (!allowed.includes(field)) {
      const list = allowed.map((name) => `"${name}"`).join(" and ");
      throw requestError("QUORATE_REQUEST_INVALID", `The member "${field.slice(0, 64)}" is unknown; known: ${list}.`, {
        field: field.slice(0, 64),
      });
    }
  }
  return value as JsonObject; // checked above: an object, and not an array
}

function tooLarge(found: string): Error {
  return requestError("QUORATE_TOO_LARGE", `The body has ${found}; ${maxBodyBytes} are allowed.`, {
    limitBytes: maxBodyBytes,
  });
}

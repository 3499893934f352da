// Request bodies: JSON of at most 1 MiB, read with its limit enforced before everything is in memory.

import * as v from "valibot";
import { refuseInexactIntegers } from "../../json/exact-integers.ts";
import { jsonErrorPosition } from "../../json/json-position.ts";
import { isDeeperThan, type JsonValue, maxNesting, whyUnstorable } from "../../json/json-value.ts";
import { requestError } from "../responses/problem.ts";

/** The members of a JSON object. */
export type JsonObject = { readonly [key: string]: JsonValue };

const maxBodyBytes = 1024 * 1024;
/** Parsing, checking and encoding a larger body takes milliseconds. */
const largeBytes = 64 * 1024;
let latestTurn: Promise<void> = Promise.resolve();

const unstorable = "contains a value that cannot be stored";
const decoder = new TextDecoder("utf-8", { fatal: true });
const jsonType = /^application\/json[ \t]*(?:;[ \t]*charset="?utf-8"?[ \t]*)?;?$/i;

/**
 * Returns the body as any JSON value; undefined if it is empty and `emptyAllowed`.
 *
 * Throws `QUORATE_CONTENT_TYPE`, `QUORATE_TOO_LARGE`, `QUORATE_JSON_INVALID`, `QUORATE_REQUEST_INVALID`.
 */
export async function readValue(
  { request, body }: { readonly request: Request; readonly body?: Uint8Array | undefined },
  emptyAllowed: boolean,
): Promise<JsonValue | undefined> {
  const { headers } = request;
  const contentType = headers.get("content-type");
  const length = headers.get("content-length");
  if (length !== null && Number(length) > maxBodyBytes) throw tooLarge(`${length} bytes`);
  refuseContentCoding(headers);
  if (contentType !== null && !jsonType.test(contentType)) {
    throw requestError(
      "QUORATE_CONTENT_TYPE",
      `The content type is "${contentType}", expected application/json.`,
    );
  }
  let bytes: Uint8Array | ArrayBuffer | undefined;
  try {
    bytes =
      body ?? (await (length === null ? readStream(request, maxBodyBytes) : request.arrayBuffer()));
  } catch {
    // The client is slow or gone: no defect of this node.
    throw requestError(
      "QUORATE_REQUEST_INVALID",
      "The connection was closed before the end of the body.",
    );
  }
  if (bytes === undefined) throw tooLarge(`more than ${maxBodyBytes} bytes`);
  // The HTTP server may not enforce the announced length.
  if (bytes.byteLength > maxBodyBytes) throw tooLarge(`${bytes.byteLength} bytes`);
  if (bytes.byteLength === 0 && emptyAllowed) return undefined;
  if (contentType === null) {
    throw requestError(
      "QUORATE_CONTENT_TYPE",
      "The request has no content type, expected application/json.",
    );
  }
  if (bytes.byteLength > largeBytes) await ownTurn();
  return parseJson(textOf(bytes), "The body");
}

/** Throws `QUORATE_CONTENT_TYPE` if the body is compressed. Its response has `Accept-Encoding`. */
export function refuseContentCoding(headers: Headers): void {
  const codings = headers.get("content-encoding");
  if (codings === null || /^(?:identity|[\t ,])*$/i.test(codings)) return;
  const contentEncoding = codings.slice(0, 64);
  const message = `The content encoding "${contentEncoding}" is not supported.`;
  throw requestError("QUORATE_CONTENT_TYPE", message, { contentEncoding });
}

/** Returns the members of a body, which must all be in `allowed`. An empty body has none. Throws `QUORATE_REQUEST_INVALID`. */
export function checkMembers(body: JsonValue | undefined, allowed: readonly string[]): JsonObject {
  if (body === undefined) return {};
  if (typeof body !== "object" || body === null || Array.isArray(body)) {
    throw requestError("QUORATE_REQUEST_INVALID", "The body must be a JSON object.", { field: "" });
  }
  const unknown = Object.keys(body).find((name) => !allowed.includes(name));
  if (unknown === undefined) return body as JsonObject; // checked above: an object, and not an array
  throw invalidField(
    unknown.slice(0, 64),
    `is unknown; known: ${allowed.map((name) => `"${name}"`).join(" and ")}`,
  );
}

/** The schema of a member that may be any JSON value that the state can store. */
export const storableJson: v.GenericSchema<JsonValue> = v.pipe(
  v.custom<JsonValue>((value) => value !== undefined),
  v.check(
    (value) => whyUnstorable(value) === undefined,
    ({ input }) => `${unstorable}: ${whyUnstorable(input)}`,
  ),
);

/** Returns a value that can be stored. Throws `QUORATE_REQUEST_INVALID`; `subject` names the value there. */
export function storable(value: JsonValue, subject: string): JsonValue {
  const reason = whyUnstorable(value);
  if (reason === undefined) return value;
  throw requestError("QUORATE_REQUEST_INVALID", `${subject} ${unstorable}: ${reason}.`);
}

/** The error for a member that does not have the right type. */
export function invalidField(field: string, problem: string): Error {
  return requestError("QUORATE_REQUEST_INVALID", `The member "${field}" ${problem}.`, { field });
}

/** Resolves in a turn of the event loop that no other caller gets. Heartbeats and votes are sent between such turns. */
export function ownTurn(): Promise<void> {
  latestTurn = latestTurn.then(() => new Promise((resolve) => setImmediate(resolve)));
  return latestTurn;
}

/** Buffers a body of unannounced length. Returns undefined as soon as it is too large. */
export async function readStream(
  { body }: Request,
  maxBytes: number,
): Promise<Uint8Array | undefined> {
  const parts: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const part of body ?? []) {
    parts.push(part);
    sizeBytes += part.length;
    if (sizeBytes > maxBytes) return undefined;
  }
  return Buffer.concat(parts);
}

function textOf(bytes: Uint8Array | ArrayBuffer): string {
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
    const message = `The value has more than ${maxNesting} levels of arrays and objects.`;
    throw requestError("QUORATE_REQUEST_INVALID", message);
  }
  let value: JsonValue;
  try {
    value = JSON.parse(text) as JsonValue; // JSON.parse makes nothing else
  } catch {
    const position = jsonErrorPosition(text);
    const found =
      position < text.length ? `unexpected ${JSON.stringify(text[position])}` : "unexpected end";
    const message = `${subject} is not JSON: ${found} at position ${position}.`;
    throw requestError("QUORATE_JSON_INVALID", message, { position });
  }
  refuseInexactIntegers(text);
  return value;
}

function tooLarge(found: string): Error {
  const message = `The body has ${found}; ${maxBodyBytes} are allowed.`;
  return requestError("QUORATE_TOO_LARGE", message, { limitBytes: maxBodyBytes });
}

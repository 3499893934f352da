// Reads the body of a request and parses JSON. The size limit is enforced before the whole body is
// in memory, and every mistake is reported with its position.

import { messageOf } from "@quorate/contracts";
import type { Context } from "hono";
import * as v from "valibot";
import { findInexactInteger } from "../../json/exact-integers.ts";
import { isDeeperThan, type JsonValue, maxNesting, whyUnstorable } from "../../json/json-value.ts";
import { findScope, rejectIfClientLeft, scopeOf, type ServiceEnv } from "../context.ts";
import { requestError } from "../responses/problem.ts";

const MAX_BODY_BYTES = 1024 * 1024;
/** Parsing, checking and encoding a larger body takes milliseconds. */
const LARGE_BODY_BYTES = 64 * 1024;

const BODY_TAKEN_KEY = "quorateBodyTaken";
const READ_TWICE =
  "the route reads the body twice: use only one of validateJson, readJson and c.req.raw, " +
  "and read it again with c.req.json()";

const unstorable = "contains a value that cannot be stored";
const decoder = new TextDecoder("utf-8", { fatal: true });
const jsonType = /^application\/json[ \t]*(?:;[ \t]*charset="?utf-8"?[ \t]*)?;?$/i;
let latestTurn: Promise<void> = Promise.resolve();

/** The schema of a field that may be any JSON value that the state can store. */
export const storableJson: v.GenericSchema<JsonValue> = v.pipe(
  v.custom<JsonValue>((value) => value !== undefined),
  v.check(
    (value) => whyUnstorable(value) === undefined,
    ({ input }) => `${unstorable}: ${whyUnstorable(input)}`,
  ),
);

/**
 * Reads a body of at most 1 MiB as any JSON value that the state can store. Returns undefined for
 * an empty body. Rejects with `QUORATE_REQUEST_INVALID/contentType`, `QUORATE_TOO_LARGE`,
 * `QUORATE_REQUEST_INVALID/json` or `QUORATE_REQUEST_INVALID`, and with `QUORATE_ABORTED` if the
 * client has left.
 *
 * With `unchecked`, the value may be one that the state cannot store, such as the infinite number
 * `1e999`. Use it for the input of a command that has a schema.
 */
export async function readJson(
  c: Context,
  options?: { readonly unchecked?: boolean },
): Promise<JsonValue | undefined> {
  // Throws if `c` is not the context of an authenticated request.
  scopeOf(c);
  const value = await readBody(c, { mayBeEmpty: true });
  if (value !== undefined && options?.unchecked !== true) checkStorable(value, "The body");
  return value;
}

/** Parses a query parameter like `readJson` parses a body. */
export function jsonInQuery(c: Context, name: string): JsonValue | undefined {
  const text = c.req.query(name);
  if (text === undefined) return undefined;
  const subject = `The parameter ${name}`;
  const value = parseJson(text, subject);
  checkStorable(value, subject);
  return value;
}

/** Works like `readJson`, but leaves it to the caller to check that the value can be stored. */
export async function readBody(
  c: Context,
  { mayBeEmpty }: { readonly mayBeEmpty: boolean },
): Promise<JsonValue | undefined> {
  const contentType = c.req.header("content-type");
  const length = c.req.header("content-length");
  if (Number(length) > MAX_BODY_BYTES) throw tooLarge(`${length} bytes`);
  rejectContentCoding(c);
  if (contentType !== undefined && !jsonType.test(contentType)) {
    const message = `The content type is "${contentType}", expected application/json.`;
    throw requestError("QUORATE_REQUEST_INVALID", message, { reason: "contentType" });
  }

  const bytes = await readBytes(c, MAX_BODY_BYTES);
  if (bytes === undefined) throw tooLarge(`more than ${MAX_BODY_BYTES} bytes`);
  if (bytes.length > LARGE_BODY_BYTES) await ownTurn();
  rejectIfClientLeft(c);

  if (bytes.length === 0 && mayBeEmpty) {
    keepForHono(c, "");
    return undefined;
  }
  if (contentType === undefined) {
    const message = "The request has no content type, expected application/json.";
    throw requestError("QUORATE_REQUEST_INVALID", message, { reason: "contentType" });
  }
  const text = decodeUtf8(bytes);
  keepForHono(c, text);
  const body = parseJson(text, "The body");
  findScope(c)?.checkBody?.(body);
  return body;
}

/** Returns false if the request certainly has no body. It is much faster than `hasBody`. */
export function mayHaveBody(c: Context<ServiceEnv>): boolean {
  if (c.req.header("transfer-encoding") !== undefined) return true;
  const length = c.req.header("content-length");
  if (length !== undefined) return Number(length) > 0;
  // A request that came through `handle` may have a body without either header.
  return c.env?.incoming === undefined && c.req.raw.body !== null;
}

/** Consumes the request, because a chunked body may turn out to be empty. */
export async function hasBody(c: Context): Promise<boolean> {
  // A `Request` hides the body of these methods, so only the headers show it.
  if (c.req.method === "GET" || c.req.method === "HEAD") return mayHaveBody(c);
  const bytes = await readBytes(c, 0);
  return bytes === undefined;
}

/**
 * Returns the body, or undefined if it exceeds the limit. Rejects with `QUORATE_REQUEST_INVALID` if
 * the body is cut off. Earlier middleware may have read the body with `c.req.text()` or its
 * relatives. This function consumes the raw request.
 *
 * Hono's `bodyLimit` would construct a real `Request` with a stream for every request.
 */
export async function readBytes(c: Context, maxBytes: number): Promise<Uint8Array | undefined> {
  // Without this check, a second read would see an empty body.
  if (c.get(BODY_TAKEN_KEY) === true) throw new Error(READ_TWICE);
  c.set(BODY_TAKEN_KEY, true);
  const length = c.req.header("content-length");
  if (Number(length) > maxBytes) return undefined;
  const arrived = takeArrivedBody(c, Number(length));
  if (arrived !== undefined) return arrived;

  const wasRead = c.req.raw.bodyUsed;
  try {
    if (!wasRead && length === undefined) return await readStream(c.req.raw, maxBytes);
    const buffer = await (wasRead ? c.req : c.req.raw).arrayBuffer();
    // Another HTTP server may not enforce the announced length.
    return buffer.byteLength > maxBytes ? undefined : new Uint8Array(buffer);
  } catch (cause) {
    if (wasRead) throw new Error(READ_TWICE, { cause });
    const message = "The connection was closed before the end of the body.";
    throw requestError("QUORATE_REQUEST_INVALID", message);
  }
}

/** Throws `QUORATE_REQUEST_INVALID/contentType` if the body is compressed. */
export function rejectContentCoding(c: Context): void {
  const codings = c.req.header("content-encoding");
  if (codings === undefined || /^(?:identity|[\t ,])*$/i.test(codings)) return;
  const contentEncoding = codings.slice(0, 64);
  const message = `The content encoding "${contentEncoding}" is not supported.`;
  throw requestError("QUORATE_REQUEST_INVALID", message, {
    reason: "contentType",
    contentEncoding,
  });
}

/**
 * Resolves in a turn of the event loop that no other caller gets. So the node sends heartbeats and
 * votes between two large bodies.
 */
export function ownTurn(): Promise<void> {
  latestTurn = latestTurn.then(() => new Promise((resolve) => setImmediate(resolve)));
  return latestTurn;
}

/** Lets later code use `c.req.json()` and its relatives, although the raw request is consumed. */
function keepForHono(c: Context, text: string): void {
  // Hono stores promises in this cache, although its type declares plain values.
  const cache: { text?: unknown } = c.req.bodyCache;
  cache.text ??= Promise.resolve(text);
}

/** Takes a body that has arrived completely from Node's buffer. That saves a stream and a copy. */
function takeArrivedBody(c: Context<ServiceEnv>, length: number): Uint8Array | undefined {
  const { incoming, request } = c.env ?? {};
  if (request !== c.req.raw || incoming?.complete !== true) return undefined;
  if (request.bodyUsed || incoming.readableLength !== length) return undefined;
  // A `Request` has no body with these methods, whenever the bytes arrive.
  if (request.method === "GET" || request.method === "HEAD") return undefined;
  return length === 0 ? new Uint8Array(0) : incoming.read(length);
}

/** Stops reading as soon as the body is too large. */
async function readStream({ body }: Request, maxBytes: number): Promise<Uint8Array | undefined> {
  const chunks: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const chunk of body ?? []) {
    chunks.push(chunk);
    sizeBytes += chunk.length;
    if (sizeBytes > maxBytes) return undefined;
  }
  return Buffer.concat(chunks);
}

function decodeUtf8(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch {
    throw requestError("QUORATE_REQUEST_INVALID", "The body is not UTF-8.", { reason: "json" });
  }
}

/** `subject` names the text in errors. */
function parseJson(text: string, subject: string): JsonValue {
  // The body is one level around the value.
  if (isDeeperThan(maxNesting + 1, text)) {
    const message = `The value has more than ${maxNesting} levels of arrays and objects.`;
    throw requestError("QUORATE_REQUEST_INVALID", message);
  }
  let value: JsonValue;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw requestError("QUORATE_REQUEST_INVALID", `${subject} is not JSON: ${messageOf(error)}.`, {
      reason: "json",
    });
  }
  const inexact = findInexactInteger(text);
  if (inexact !== undefined) {
    const { position } = inexact;
    throw requestError("QUORATE_REQUEST_INVALID", inexact.message, { position });
  }
  return value;
}

function checkStorable(value: JsonValue, subject: string): void {
  const reason = whyUnstorable(value);
  if (reason === undefined) return;
  throw requestError("QUORATE_REQUEST_INVALID", `${subject} ${unstorable}: ${reason}.`);
}

function tooLarge(found: string): Error {
  const message = `The body has ${found}; ${MAX_BODY_BYTES} are allowed.`;
  return requestError("QUORATE_TOO_LARGE", message, { limitBytes: MAX_BODY_BYTES });
}

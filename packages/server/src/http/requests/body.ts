// Reads request bodies and parses them as JSON. The size limit is enforced before the whole body is
// buffered, and parse errors include their position.

import { messageOf } from "@quorate/contracts";
import type { Context } from "hono";
import * as v from "valibot";
import { findInexactNumber } from "../../json/exact-numbers.ts";
import { isDeeperThan, type JsonValue, maxNesting, whyUnstorable } from "../../json/json-value.ts";
import { bindingsOf, findScope, hasClientLeft, rejectIfClientLeft, scopeOf } from "../context.ts";
import { withdrawBody } from "../listener/request-body.ts";
import { badRequest, requestError } from "../responses/problem.ts";

type NumberOptions = { readonly allowsInfinity?: boolean };

const MAX_BODY_BYTES = 1024 * 1024;
/**
 * Bodies larger than this take milliseconds to parse, validate and encode, so each gets its own
 * event loop iteration.
 */
const LARGE_BODY_BYTES = 64 * 1024;

const BODY_TAKEN_KEY = "quorateBodyTaken";
const READ_TWICE =
  "the route read the request body twice; use only one of `validateJson`, `readJson` and " +
  "`c.req.raw`, and call `c.req.json()` if you need the body again";

const unstorable = "contains a value that cannot be stored";
const decoder = new TextDecoder("utf-8", { fatal: true });
const jsonType = /^application\/json[ \t]*(?:;[ \t]*charset="?utf-8"?[ \t]*)?;?$/i;
let latestTurn: Promise<void> = Promise.resolve();

/** A schema that accepts any JSON value that can be stored in the state. */
export const storableJson: v.GenericSchema<JsonValue> = v.pipe(
  v.custom<JsonValue>((value) => value !== undefined),
  v.check(
    (value) => whyUnstorable(value) === undefined,
    ({ input }) => `${unstorable}: ${whyUnstorable(input)}`,
  ),
);

/**
 * Reads a JSON body of up to 1 MiB and checks that it can be stored in the state. Returns undefined
 * if the body is empty. Rejects with `QUORATE_REQUEST_INVALID/contentType`, `QUORATE_TOO_LARGE`,
 * `QUORATE_REQUEST_INVALID/json` or `QUORATE_REQUEST_INVALID` for a bad request, or with
 * `QUORATE_ABORTED` if the client has disconnected.
 *
 * Set `unchecked` to allow values that can't be stored, such as `1e999`, which parses as infinity.
 * This is useful when the body is the input to a command that has its own schema.
 */
export async function readJson(
  c: Context,
  options?: { readonly unchecked?: boolean },
): Promise<JsonValue | undefined> {
  // Called only to check that `c` belongs to an authenticated request.
  scopeOf(c);
  const value = await readBody(c, { mayBeEmpty: true, allowsInfinity: true });
  return options?.unchecked === true ? value : checkStorable(value, "The body");
}

/** Parses a query parameter as JSON, with the same checks as `readJson`. */
export function jsonInQuery(c: Context, name: string): JsonValue | undefined {
  const text = c.req.query(name);
  if (text === undefined) return undefined;
  const subject = `The "${name}" parameter`;
  return checkStorable(parseJson(text, subject, { allowsInfinity: true }), subject);
}

/** Like `readJson`, but the caller is responsible for checking that the value can be stored. */
export async function readBody(
  c: Context,
  options: NumberOptions & { readonly mayBeEmpty: boolean },
): Promise<JsonValue | undefined> {
  const contentType = c.req.header("content-type");
  const length = c.req.header("content-length");
  if (Number(length) > MAX_BODY_BYTES) throw tooLarge(`${length} bytes`);
  rejectContentCoding(c);
  if (contentType !== undefined && !jsonType.test(contentType)) {
    const message = `The content type must be application/json, but got "${contentType}".`;
    throw badRequest(message, { reason: "contentType" });
  }

  const bytes = await readBytes(c, MAX_BODY_BYTES);
  if (bytes === undefined) throw tooLarge(`more than ${MAX_BODY_BYTES} bytes`);
  if (bytes.length > LARGE_BODY_BYTES) await ownTurn();
  rejectIfClientLeft(c);

  if (bytes.length === 0 && options.mayBeEmpty) {
    keepForHono(c, "");
    return undefined;
  }
  if (contentType === undefined) {
    const message =
      "The content type must be application/json, but the request didn't specify one.";
    throw badRequest(message, { reason: "contentType" });
  }
  const text = decodeUtf8(bytes);
  keepForHono(c, text);
  const body = parseJson(text, "The body", options);
  findScope(c)?.checkBody?.(body);
  return body;
}

/** Returns false if the request definitely has no body. This is much cheaper than `hasBody`. */
export function mayHaveBody(c: Context): boolean {
  if (c.req.header("transfer-encoding") !== undefined) return true;
  const length = c.req.header("content-length");
  if (length !== undefined) return Number(length) > 0;
  // A request that didn't come straight from the listener can have a body without either header.
  return bindingsOf(c).request !== c.req.raw && c.req.raw.body !== null;
}

/**
 * Returns true if the request has a non-empty body. This consumes the request, because a chunked
 * body may turn out to be empty.
 */
export async function hasBody(c: Context): Promise<boolean> {
  // `Request` doesn't expose a body for GET or HEAD, so we have to rely on the headers.
  if (c.req.method === "GET" || c.req.method === "HEAD") return mayHaveBody(c);
  const bytes = await readBytes(c, 0);
  return bytes === undefined;
}

/**
 * Consumes the raw request and returns its body, or undefined if it exceeds `maxBytes`. Rejects
 * with `QUORATE_REQUEST_INVALID` if the body is truncated. This still works if earlier middleware
 * has read the body with `c.req.text()` or a similar method.
 *
 * We avoid Hono's `bodyLimit` because it constructs a native `Request` and a stream for every
 * request.
 */
export async function readBytes(c: Context, maxBytes: number): Promise<Uint8Array | undefined> {
  // Without this check, a second read would silently return an empty body.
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
    // Check the size again, since a third-party HTTP server might not enforce Content-Length.
    return buffer.byteLength > maxBytes ? undefined : new Uint8Array(buffer);
  } catch (cause) {
    // An abandoned upload also counts as used, but that isn't the route's mistake.
    if (wasRead && !hasClientLeft(c)) throw new Error(READ_TWICE, { cause });
    const message = "The connection closed before the whole body was received.";
    throw badRequest(message);
  }
}

/**
 * Returns the body without taking it from the route. Returns undefined if the route has consumed
 * `c.req.raw` itself, or if the body is unread and too large to buffer.
 */
export async function peekBytes(c: Context): Promise<Uint8Array | undefined> {
  const { bodyCache, raw } = c.req;
  if (bodyCache.arrayBuffer !== undefined) return c.req.bytes();
  if (bodyCache.text !== undefined) return Buffer.from(await c.req.text());
  if (!mayHaveBody(c)) return new Uint8Array(0);
  if (raw.bodyUsed || Number(c.req.header("content-length")) > MAX_BODY_BYTES) return undefined;
  const copy = raw.clone().body;
  const bytes = await readChunks(copy?.values({ preventCancel: true }) ?? [], MAX_BODY_BYTES);
  // Don't wait for this, because it only settles once the route has finished with its own copy.
  copy?.cancel().catch(() => {});
  return bytes;
}

/** Throws `QUORATE_REQUEST_INVALID/contentType` if the body is compressed. */
export function rejectContentCoding(c: Context): void {
  const codings = c.req.header("content-encoding");
  if (codings === undefined || /^(?:identity|[\t ,])*$/i.test(codings)) return;
  const contentEncoding = codings.slice(0, 64);
  const message = `The content encoding "${contentEncoding}" is not supported.`;
  throw badRequest(message, {
    reason: "contentType",
    contentEncoding,
  });
}

/**
 * Waits for an event loop iteration that isn't shared with any other caller, so that the node can
 * send heartbeats and votes in between processing large bodies.
 */
export function ownTurn(): Promise<void> {
  latestTurn = latestTurn.then(() => new Promise((resolve) => setImmediate(resolve)));
  return latestTurn;
}

/**
 * Caches the body so that `c.req.json()` and similar methods still work after the raw request has
 * been consumed.
 */
function keepForHono(c: Context, text: string): void {
  // Hono stores promises in this cache, even though its type says they're plain values.
  const cache: { text?: unknown } = c.req.bodyCache;
  cache.text ??= Promise.resolve(text);
}

/**
 * If the whole body has already arrived, reads it straight from the Node.js buffer to avoid a
 * stream and a copy.
 */
function takeArrivedBody(c: Context, length: number): Uint8Array | undefined {
  const { incoming, request } = bindingsOf(c);
  if (request !== c.req.raw || incoming?.complete !== true) return undefined;
  if (request.bodyUsed || incoming.readableLength !== length) return undefined;
  // `Request` never has a body for GET or HEAD. Match that, so the result doesn't depend on when
  // the bytes arrive.
  if (request.method === "GET" || request.method === "HEAD") return undefined;
  if (length === 0) return new Uint8Array(0);
  withdrawBody(request);
  return incoming.read(length);
}

/** Returns undefined as soon as the body exceeds `maxBytes`, without reading the rest. */
async function readStream({ body }: Request, maxBytes: number): Promise<Uint8Array | undefined> {
  const bytes = await readChunks(body ?? [], maxBytes);
  // Lock the stream again, as `Request.text` leaves it. Otherwise it would look like an empty body.
  body?.getReader();
  return bytes;
}

async function readChunks(
  source: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  maxBytes: number,
): Promise<Uint8Array | undefined> {
  const chunks: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const chunk of source) {
    chunks.push(chunk);
    sizeBytes += chunk.length;
    if (sizeBytes > maxBytes) break;
  }
  return sizeBytes > maxBytes ? undefined : Buffer.concat(chunks);
}

function decodeUtf8(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch {
    throw badRequest("The body is not valid UTF-8.", { reason: "json" });
  }
}

/** `subject` is how error messages refer to the text, such as "The body". */
function parseJson(text: string, subject: string, options: NumberOptions): JsonValue {
  // Allow one extra level for the body object that wraps the value.
  if (isDeeperThan(maxNesting + 1, text)) {
    const message = `The value has arrays or objects nested more than ${maxNesting} levels deep.`;
    throw badRequest(message);
  }
  let value: JsonValue;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw badRequest(`${subject} is not valid JSON: ${messageOf(error)}.`, { reason: "json" });
  }
  const inexact = findInexactNumber(text, options);
  if (inexact !== undefined) {
    const { position } = inexact;
    throw badRequest(inexact.message, { position });
  }
  return value;
}

function checkStorable(value: JsonValue | undefined, subject: string): JsonValue | undefined {
  const reason = whyUnstorable(value ?? null);
  if (reason === undefined) return value;
  throw badRequest(`${subject} ${unstorable}: ${reason}.`);
}

function tooLarge(found: string): Error {
  const message = `The body is ${found}, but the limit is ${MAX_BODY_BYTES} bytes.`;
  return requestError("QUORATE_TOO_LARGE", message, { limitBytes: MAX_BODY_BYTES });
}

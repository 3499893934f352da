// Builds successful responses with the standard headers.

import { validateHeaderName, validateHeaderValue } from "node:http";
import { clusterIdHeader } from "@quorate/client/protocol";
import type { EntryId } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { NodeStatus } from "@quorate/raft";
import type { Context } from "hono";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { bindingsOf, type ResponseDetails, scopeOf } from "../context.ts";
import { jsonLine } from "./format.ts";

type HeaderValues = Readonly<Record<string, string>>;

type ResponseParts = {
  readonly status: ContentfulStatusCode;
  readonly headers: HeaderValues;
};

/**
 * Headers for streaming responses. Without them, a reverse proxy may buffer or compress the stream,
 * which can delay the first chunks indefinitely.
 */
export const streamHeaders: HeaderValues = {
  "cache-control": "no-store, no-transform",
  "x-accel-buffering": "no",
};

export const eventStreamHeaders: HeaderValues = {
  "content-type": "text/event-stream",
  ...streamHeaders,
};

const plainSuccess: ResponseParts = {
  status: 200,
  headers: { "content-type": "application/json", "cache-control": "no-store" },
};

/** Sends JSON with the `Raft-…` headers, which by default describe this node's current state. */
export function jsonResponse(
  c: Context,
  body: object,
  details: Partial<ResponseDetails> = {},
  { status = 200, headers: own }: Partial<ResponseParts> = {},
): Response {
  const headers = headersOf(c, details);
  headers["content-type"] = "application/json";
  for (const name in own) addHeader(headers, name, own[name]);
  return sendJson(c, body, { status, headers });
}

/** Checks a header now, while an invalid one can still be reported as problem details. */
function addHeader(headers: Record<string, string>, name: string, value: string | undefined): void {
  if (typeof value !== "string") return checkArgument(schema.string, `headers.${name}`, value);
  validateHeaderName(name);
  validateHeaderValue(name, value);
  // The handler can't know the length, because we add fields to its body.
  if (name.toLowerCase() !== "content-length") headers[name.toLowerCase()] = value;
}

/** Returns the headers that are sent with every response to a call or query. */
export function headersOf(c: Context, details: Partial<ResponseDetails>): Record<string, string> {
  const { raft } = scopeOf(c).service.node;
  const { position = appliedBy(raft.currentStatus()), consistency = "stale", ageMs } = details;
  const headers: Record<string, string> = {
    "raft-index": String(position.index),
    "raft-term": String(position.term),
    "raft-consistency": consistency,
    "cache-control": "no-store",
  };
  const { clusterId } = raft;
  if (clusterId !== undefined) headers[clusterIdHeader] = clusterId;
  if (ageMs !== undefined) headers["raft-age-ms"] = String(Math.round(ageMs));
  return headers;
}

function appliedBy({ lastApplied, term }: NodeStatus): EntryId {
  return { index: lastApplied, term };
}

/** Like `c.json`, but faster. The headers' names must be in lower case. */
export function sendJson(
  c: Context,
  body: unknown,
  { status, headers }: ResponseParts = plainSuccess,
): Response {
  const text = jsonLine(body);
  const bindings = bindingsOf(c);
  const { LightResponse } = bindings;
  if (LightResponse === undefined) return c.body(text, status, headers);
  // Hono doesn't reveal which headers have been set so far, except by creating a response.
  const earlier = c.body(null).headers;
  const hasEarlier = earlier.keys().next().done !== true;
  if (hasEarlier) {
    earlier.delete("content-length");
    for (const [name, value] of Object.entries(headers)) earlier.set(name, value);
  }
  bindings.jsonResponse = new LightResponse(text, {
    status,
    headers: hasEarlier ? earlier : headers,
  });
  return bindings.jsonResponse;
}

/**
 * Clears `c.res` before setting it. Otherwise Hono would copy the old response's headers over the
 * new ones.
 */
export function replaceResponse(c: Context, response: Response): void {
  c.res = undefined;
  c.res = response;
}

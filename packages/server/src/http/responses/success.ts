// Builds successful responses with the headers that all of them have.

import type { Context } from "hono";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { clusterHeaderOf } from "../../node/expected-cluster.ts";
import type { ResponseDetails, ServiceEnv } from "../context.ts";

type HeaderValues = Readonly<Record<string, string>>;

type ResponseParts = {
  readonly status: ContentfulStatusCode;
  readonly headers: HeaderValues;
  readonly text: string;
};

type ResponseOptions = {
  readonly details: ResponseDetails;
  readonly status?: ContentfulStatusCode;
  readonly headers?: HeaderValues;
};

/**
 * The headers of a response that is sent in chunks. Without them, a reverse proxy collects or
 * compresses the chunks, and sends the first ones late or never.
 */
export const streamHeaders: HeaderValues = {
  "cache-control": "no-store, no-transform",
  "x-accel-buffering": "no",
};

export const eventStreamHeaders: HeaderValues = {
  "content-type": "text/event-stream",
  ...streamHeaders,
};

export function jsonResponse(
  c: Context,
  body: object,
  { details, status = 200, headers: ownHeaders }: ResponseOptions,
): Response {
  const headers = headersOf(details);
  headers["content-type"] = "application/json";
  Object.assign(headers, ownHeaders);
  return textResponse(c, { status, headers, text: JSON.stringify(body) });
}

/** Returns the headers that every response of the state has. */
export function headersOf(details: ResponseDetails): Record<string, string> {
  const { clusterId, position, consistency, ageMs } = details;
  const headers: Record<string, string> = {
    "raft-index": String(position.index),
    "raft-term": String(position.term),
    "raft-consistency": consistency,
    "cache-control": "no-store",
    ...clusterHeaderOf({ clusterId }),
  };
  if (ageMs !== undefined) headers["raft-age-ms"] = String(Math.round(ageMs));
  return headers;
}

/** Responds like `c.body`, and keeps the text for the listener. */
export function textResponse(
  c: Context<ServiceEnv>,
  { status, headers, text }: ResponseParts,
): Response {
  const response = c.body(text, status, headers);
  c.env.latestText = { response, text };
  return response;
}

/** Assigning `c.res` directly would copy the headers of the previous response over the new ones. */
export function replaceResponse(c: Context, response: Response): void {
  c.res = undefined;
  c.res = response;
}

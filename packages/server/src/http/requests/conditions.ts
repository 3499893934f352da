// Implements conditional requests with If-Match and If-None-Match (RFC 9110, sections 13.1 and
// 13.2).

import type { Context, Next } from "hono";
import * as v from "valibot";
import { scopeOf } from "../context.ts";
import { replaceResponse } from "../responses/success.ts";
import { requestError } from "../responses/problem.ts";
import { optional } from "./schemas.ts";
import { checkHeaders } from "./validators.ts";

/**
 * A list of ETags, including their quotes (such as `"17"`), or `any` to match any existing
 * resource.
 */
export type Tags = "any" | readonly string[];

/** A request's preconditions, both of which must be met. */
export type Conditions = {
  /** The resource must match one of these tags, so an empty list always fails. */
  readonly match?: Tags | undefined;
  /** The resource must not match any of these tags. */
  readonly noneMatch?: Tags | undefined;
};

type ConditionHeader = "If-Match" | "If-None-Match";

/**
 * See RFC 9110, section 8.8.3. Tags can contain commas, and lists can have empty elements (section
 * 5.6.1.2).
 */
const tag = String.raw`(?:W/)?"[!#-~\x80-\xff]*"`;
const starOrList = new RegExp(String.raw`^(?:\*|[\t ,]*${tag}(?:[\t ]*,[\t ,]*${tag})*[\t ,]*)$`);
const tagList = v.pipe(
  v.string(),
  v.regex(starOrList, 'must be * or a list of quoted tags, such as "17", "18"'),
);
const resultHeader = /^(?:raft-|x-accel-|content-(?!security-))/;

export const conditionHeaders: Record<ConditionHeader, v.GenericSchema<string | undefined>> = {
  "If-Match": optional(
    tagList,
    "Proceed only if the ETag matches one of these tags. Use * to require that the resource " +
      "exists.",
  ),
  "If-None-Match": optional(
    tagList,
    "Proceed only if the ETag doesn't match any of these tags. Use * to require that the " +
      "resource doesn't exist.",
  ),
};

/** Parses a request's preconditions. Throws `QUORATE_REQUEST_INVALID` if they're malformed. */
export function conditionsOf(c: Context): Conditions {
  // Called only to check that `c` belongs to an authenticated request.
  scopeOf(c);
  if (!hasConditions(c)) return {};
  const headers = checkHeaders(c, conditionHeaders);
  const match = parseTags(headers["If-Match"]);
  const noneMatch = parseTags(headers["If-None-Match"]);
  // If-Match uses strong comparison, so weak tags never match. If-None-Match uses weak comparison,
  // which ignores the W/ prefix.
  return {
    match: match === "any" ? match : match?.filter((each) => !each.startsWith("W/")),
    noneMatch: noneMatch === "any" ? noneMatch : noneMatch?.map(withoutWeakness),
  };
}

/** Returns the first precondition header that fails for an existing resource with this ETag. */
export function failedCondition(
  { match = "any", noneMatch = [] }: Conditions,
  etag: string,
): ConditionHeader | undefined {
  if (match !== "any" && !match.includes(etag)) return "If-Match";
  if (noneMatch === "any" || noneMatch.includes(withoutWeakness(etag))) return "If-None-Match";
  return undefined;
}

/**
 * Middleware that checks a read's preconditions against the response's ETag. If one fails, it
 * either responds with a 304 or rejects with `QUORATE_PRECONDITION`.
 */
export function conditionalRead(c: Context, next: Next): Promise<void> {
  return hasConditions(c) ? checkResponse(c, next) : next();
}

async function checkResponse(c: Context, next: () => Promise<Response | void>): Promise<void> {
  const conditions = conditionsOf(c);
  // On a strict route, `next` may be the handler itself.
  const returned = await next();
  if (returned && !c.finalized) c.res = returned;

  const response = c.res;
  // Errors and redirects take precedence over preconditions (RFC 9110, section 13.2.1).
  if (!response.ok) return;
  const failed = failedCondition(conditions, response.headers.get("etag") ?? "");
  if (failed === undefined) return;
  // Cancel the discarded body so that a stream doesn't leak its resources.
  await response.body?.cancel();
  if (failed === "If-Match" || c.req.method === "POST") {
    // Hono copies the headers from `c.res` to the error response. Keep the ETag and anything set by
    // middleware, but drop the headers that describe the discarded result.
    const kept = [...response.headers].filter(([name]) => !resultHeader.test(name));
    replaceResponse(c, new Response(null, { headers: kept }));
    throw requestError("QUORATE_PRECONDITION", `The ${failed} precondition failed.`);
  }
  const headers = [...response.headers].filter(([name]) => !name.startsWith("content-"));
  replaceResponse(c, new Response(null, { status: 304, headers }));
}

function hasConditions({ req }: Context): boolean {
  return req.header("if-match") !== undefined || req.header("if-none-match") !== undefined;
}

function parseTags(header: string | undefined): Tags | undefined {
  if (header === undefined) return undefined;
  if (header === "*") return "any";
  return header.match(new RegExp(tag, "g")) ?? [];
}

function withoutWeakness(etag: string): string {
  return etag.replace(/^W\//, "");
}

// Conditional requests: the headers If-Match and If-None-Match. RFC 9110, sections 13.1 and 13.2.

import type { Context, Next } from "hono";
import * as v from "valibot";
import { scopeOf } from "../context.ts";
import { replaceResponse } from "../responses/success.ts";
import { requestError } from "../responses/problem.ts";
import { optional } from "./schemas.ts";
import { checkHeaders } from "./validators.ts";

/** Entity tags with their quotes, such as `"17"`. `any` matches every resource that exists. */
export type Tags = "any" | readonly string[];

/** The conditions of a request. Both must hold. */
export type Conditions = {
  /** The resource must match one of these tags. An empty list never holds. */
  readonly match?: Tags | undefined;
  /** The resource must match none of these tags. */
  readonly noneMatch?: Tags | undefined;
};

type ConditionHeader = "If-Match" | "If-None-Match";

/** RFC 9110 8.8.3. A tag may contain commas, and a list may have empty elements (5.6.1.2). */
const tag = String.raw`(?:W/)?"[!#-~\x80-\xff]*"`;
const starOrList = new RegExp(String.raw`^(?:\*|[\t ,]*${tag}(?:[\t ]*,[\t ,]*${tag})*[\t ,]*)$`);
const tagList = v.pipe(v.string(), v.regex(starOrList, 'must be * or tags in quotes: "17", "18"'));
const resultHeader = /^(?:raft-|x-accel-|content-(?!security-))/;

export const conditionHeaders: Record<ConditionHeader, v.GenericSchema<string | undefined>> = {
  "If-Match": optional(tagList, "Only if the ETag is one of these. With *, only if it exists."),
  "If-None-Match": optional(tagList, "Only if the ETag is none of these. With *, only if absent."),
};

/** Returns the conditions of a request. Throws `QUORATE_REQUEST_INVALID` if they are malformed. */
export function conditionsOf(c: Context): Conditions {
  // Throws if `c` is not the context of an authenticated request.
  scopeOf(c);
  if (!hasConditions(c)) return {};
  const headers = checkHeaders(c, conditionHeaders);
  const match = parseTags(headers["If-Match"]);
  const noneMatch = parseTags(headers["If-None-Match"]);
  // If-Match compares strongly, so a weak tag never matches. If-None-Match ignores the weakness.
  return {
    match: match === "any" ? match : match?.filter((each) => !each.startsWith("W/")),
    noneMatch: noneMatch === "any" ? noneMatch : noneMatch?.map(withoutWeakness),
  };
}

/** Returns the first header that does not hold for an existing resource with this ETag. */
export function failedCondition(
  { match = "any", noneMatch = [] }: Conditions,
  etag: string,
): ConditionHeader | undefined {
  if (match !== "any" && !match.includes(etag)) return "If-Match";
  if (noneMatch === "any" || noneMatch.includes(withoutWeakness(etag))) return "If-None-Match";
  return undefined;
}

/**
 * The middleware that compares the conditions of a read with the ETag of its response. It replaces
 * the response with 304, or rejects with `QUORATE_PRECONDITION`, if a condition does not hold.
 */
export async function conditionalRead(c: Context, next: Next): Promise<void> {
  if (!hasConditions(c)) return next();
  const conditions = conditionsOf(c);
  await next();

  const response = c.res;
  // RFC 9110 13.2.1: a failure or a redirect takes precedence over the conditions.
  if (!response.ok) return;
  const failed = failedCondition(conditions, response.headers.get("etag") ?? "");
  if (failed === undefined) return;
  // A stream would otherwise keep its resources.
  await response.body?.cancel();
  if (failed === "If-Match" || c.req.method === "POST") {
    // Hono copies the headers of `c.res` to the problem. It keeps the ETag and the headers of
    // middleware, but none that describe the result.
    const kept = [...response.headers].filter(([name]) => !resultHeader.test(name));
    replaceResponse(c, new Response(null, { headers: kept }));
    throw requestError("QUORATE_PRECONDITION", `The condition in ${failed} does not hold.`);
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

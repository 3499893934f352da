// Conditional requests: the headers If-Match and If-None-Match. RFC 9110, sections 13.1 and 13.2.

import { checkArgument, shape } from "@quorate/contracts/internal";
import * as v from "valibot";
import { checkHeaders, optional } from "./validators.ts";
import { requestError } from "../responses/problem.ts";

/** Entity tags with their quotes, such as `"17"`. `any` matches every resource that exists. */
export type Tags = "any" | readonly string[];

/** The conditions of a request. Both must hold. */
export type Conditions = {
  /** The resource must match one of these. An empty list never holds. */
  readonly match?: Tags;
  /** The resource must match none of these. */
  readonly noneMatch?: Tags;
};

type ConditionField = v.GenericSchema<string | undefined>;

/** RFC 9110 8.8.3. A tag may contain commas, and a list may have empty elements (5.6.1.2). */
const tag = String.raw`(?:W/)?"[!#-~\x80-\xff]*"`;
const starOrList = new RegExp(String.raw`^(?:\*|[\t ,]*${tag}(?:[\t ]*,[\t ,]*${tag})*[\t ,]*)$`);
const tagList = v.pipe(v.string(), v.regex(starOrList, 'must be * or tags in quotes: "17", "18"'));

/** The `headers` of a write that evaluates conditions. Pass its input to `conditionsOf`. */
export const conditionHeaders: Record<"If-Match" | "If-None-Match", ConditionField> = {
  "If-Match": optional(tagList, "Only if the ETag is one of these. With *, only if it exists."),
  "If-None-Match": optional(tagList, "Only if the ETag is none of these. With *, only if absent."),
};

/** Returns the conditions in the checked headers of a request. */
export function conditionsOf(headers: {
  readonly "If-Match"?: string | undefined;
  readonly "If-None-Match"?: string | undefined;
}): Conditions {
  checkArgument(shape.anyObject, "headers", headers);
  const { "If-Match": match, "If-None-Match": noneMatch } = headers;
  // If-Match compares strongly, so a weak tag never matches. If-None-Match ignores the weakness.
  const strongTags = (text: string) => tagsIn(text).filter((each) => !each.startsWith("W/"));
  const allTags = (text: string) => tagsIn(text).map(withoutWeakness);
  return {
    ...(match !== undefined && { match: match === "*" ? "any" : strongTags(match) }),
    ...(noneMatch !== undefined && { noneMatch: noneMatch === "*" ? "any" : allTags(noneMatch) }),
  };
}

/** Returns the first header that does not hold for an existing resource with this ETag. */
export function failedCondition(
  { match = "any", noneMatch = [] }: Conditions,
  etag: string,
): "If-Match" | "If-None-Match" | undefined {
  if (match !== "any" && !match.includes(etag)) return "If-Match";
  if (noneMatch === "any" || noneMatch.includes(withoutWeakness(etag))) return "If-None-Match";
  return undefined;
}

export function hasConditions({ headers }: Request): boolean {
  return headers.has("if-match") || headers.has("if-none-match");
}

/**
 * Answers a read that has conditions: with the response of `read`, or with 304.
 *
 * Rejects with `QUORATE_PRECONDITION` or `QUORATE_REQUEST_INVALID`.
 */
export async function readOnCondition(
  request: Request,
  read: () => Response | Promise<Response>,
): Promise<Response> {
  const conditions = conditionsOf(checkHeaders(conditionHeaders, request.headers));
  const response = await read();
  // RFC 9110 13.2.1: a failure or a redirect takes precedence over the conditions.
  if (!response.ok) return response;
  const failed = failedCondition(conditions, response.headers.get("etag") ?? "");
  if (failed === undefined) return response;
  // A stream would keep its resources.
  await response.body?.cancel();
  if (failed === "If-Match" || request.method === "POST") {
    throw requestError("QUORATE_PRECONDITION", `The condition in ${failed} does not hold.`);
  }
  const headers = [...response.headers].filter(([name]) => !name.startsWith("content-"));
  return new Response(null, { status: 304, headers });
}

function tagsIn(list: string): readonly string[] {
  return list.match(new RegExp(tag, "g")) ?? [];
}

function withoutWeakness(etag: string): string {
  return etag.replace(/^W\//, "");
}

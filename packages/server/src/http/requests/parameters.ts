// The standard headers and query parameters for reads, writes, watches, change feeds and paginated
// lists.

import { consistencies, needsLeader } from "@quorate/contracts/internal";
import type { QueryOptions } from "@quorate/raft";
import { maxPageEntries } from "@quorate/state";
import type { CallIdentity } from "@quorate/state/protocol";
import type { Context } from "hono";
import * as v from "valibot";
import { requestError } from "../responses/problem.ts";
import type { Declaration, Fields } from "../route-list.ts";
import { type ClusterIndex, clusterIndexPattern, parseClusterIndex } from "./cluster-index.ts";
import { decimal, flag, optional } from "./schemas.ts";
import { checkHeaders, checkQuery } from "./validators.ts";

type Field<Value> = v.GenericSchema<string | undefined, Value | undefined>;

const levels = v.picklist(consistencies, `must be one of ${consistencies.join(", ")}`);
const readQuery = {
  consistency: optional(levels, "Default: linearizable."),
  forward: optional(flag, "A follower responds instead of redirecting. Not for stale reads."),
  max_age_ms: optional(
    decimal(0),
    "The longest time since the node had contact with a leader. Only for stale reads.",
  ),
  max_wait_ms: optional(decimal(1, 60_000), "How long the node may wait until it can respond."),
};
const readHeaders = {
  "Raft-Min-Index": optional(decimal(0), "Waits for this index, such as that of your last write."),
};
const watchHeaders = {
  "Last-Event-ID": optional(
    v.pipe(v.string(), v.regex(clusterIndexPattern, "must be the id of an event")),
    "The id of the last event that the client received.",
  ),
};
const changesHeaders = {
  "Last-Event-ID": optional(v.string(), "A cursor. It takes precedence over `after`."),
};
const idempotencyKey = optional(
  v.pipe(v.string(), v.regex(/^[!-~]{1,128}$/)),
  "A write takes effect once per key.",
);
const retryHeaders = {
  "Raft-Retry": optional(
    flag,
    "True if an earlier attempt with this Idempotency-Key got no response.",
  ),
};
// Treat an empty string as the default, because HTML forms submit fields even when they're blank.
const pageLimit = v.pipe(
  v.string(),
  v.transform((text) => text || "100"),
  decimal(1, maxPageEntries),
);

/** Query parameters for routes where a follower may redirect to the leader. */
export const redirectQuery: { redirect: Field<"never"> } = {
  redirect: optional(
    v.literal("never", "must be never"),
    "With `never`, a follower responds with 421 instead of 307.",
  ),
};

/** Headers that every route supports. */
export const commonHeaders: Fields = {
  "Raft-Cluster-Id": optional(
    v.string(),
    "The same header of an earlier response. Another cluster rejects the request with 412.",
  ),
};

/** The parameters that this file handles for each kind of route. */
export const sharedParameters: Record<
  "read" | "write" | "watch" | "changes",
  Pick<Declaration, "query" | "headers">
> = {
  read: { query: { ...readQuery, ...redirectQuery }, headers: readHeaders },
  write: { query: redirectQuery, headers: { "Idempotency-Key": idempotencyKey, ...retryHeaders } },
  watch: { headers: watchHeaders },
  changes: { headers: changesHeaders },
};

/**
 * Query parameters for a route that lists keys. Pass the parsed values to a table's `page` method.
 */
export const pageQuery: { prefix: Field<string>; after: Field<string>; limit: Field<number> } = {
  prefix: optional(v.string(), "Only keys that begin with this string."),
  after: optional(v.string(), "Only greater keys: the `next` of the previous page."),
  limit: optional(
    pageLimit,
    "The largest number of keys, by default 100. A page also ends at 1 MiB.",
  ),
};

/** Query parameters for a route that responds with `streamChanges`. */
export const changesQuery: { after: Field<string>; prefix: Field<string> } = {
  after: optional(v.string(), "A cursor. Without it, the feed begins with a copy."),
  prefix: optional(v.string(), "Only keys that begin with this string."),
};

/**
 * Returns the identity used to deduplicate a retried write, or undefined if the request has no
 * idempotency key. Throws `QUORATE_REQUEST_INVALID/idempotencyKey` or `QUORATE_REQUEST_INVALID` if
 * the headers are invalid.
 */
export function callIdentityOf(c: Context): CallIdentity | undefined {
  const key = c.req.header("idempotency-key");
  if (key !== undefined && !v.is(idempotencyKey, key)) {
    const message = "The Idempotency-Key must be 1 to 128 visible ASCII characters.";
    throw requestError("QUORATE_REQUEST_INVALID", message, { reason: "idempotencyKey" });
  }
  const hasRetryHeader = c.req.header("raft-retry") !== undefined;
  const isRetry = hasRetryHeader && checkHeaders(c, retryHeaders)["Raft-Retry"] === true;
  // Raft-Retry doesn't say how many attempts were lost, so assume there may have been more than
  // one.
  if (key !== undefined) return { key, isRetry, wasLostTwice: isRetry };
  if (!isRetry) return undefined;
  const message = "Raft-Retry needs the Idempotency-Key of the earlier attempt.";
  throw requestError("QUORATE_REQUEST_INVALID", message, { field: "Raft-Retry" });
}

/** Parses the read options from a request. Throws `QUORATE_REQUEST_INVALID` if they're invalid. */
export function queryOptionsOf(c: Context): QueryOptions {
  const minIndex = checkHeaders(c, readHeaders)["Raft-Min-Index"];
  const query = c.req.url.includes("?") ? checkQuery(c, readQuery) : undefined;
  const consistency = query?.consistency ?? "linearizable";
  const field = needsLeader[consistency] ? "max_age_ms" : "forward";
  if (query?.[field] !== undefined) {
    const message = `${field} is not for consistency=${consistency}.`;
    throw requestError("QUORATE_REQUEST_INVALID", message, { field });
  }
  const options: { -readonly [Name in keyof QueryOptions]: QueryOptions[Name] } = {
    consistency,
    forward: query?.forward === true,
  };
  if (minIndex !== undefined) options.minIndex = minIndex;
  if (query?.max_wait_ms !== undefined) options.timeoutMs = query.max_wait_ms;
  if (query?.max_age_ms !== undefined) options.maxAgeMs = query.max_age_ms;
  return options;
}

/**
 * Returns true if the client does its own leader discovery and wants a 421 instead of a redirect.
 */
export function rejectsRedirect(c: Context): boolean {
  const preferences = c.req.header("prefer")?.split(",") ?? [];
  if (preferences.some((token) => /^\s*redirect\s*=\s*"?never"?\s*(;|$)/i.test(token))) return true;
  return c.req.query("redirect") === "never";
}

/** Parses the Last-Event-ID header. Throws `QUORATE_REQUEST_INVALID` if it's malformed. */
export function lastEventIdOf(c: Context): ClusterIndex | undefined {
  return parseClusterIndex(checkHeaders(c, watchHeaders)["Last-Event-ID"] ?? "");
}

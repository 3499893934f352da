// The headers and query parameters that many routes share: of reads, writes, watches and pages.

import { consistencies } from "@quorate/contracts/internal";
import type { QueryOptions } from "@quorate/node";
import { maxPageEntries } from "@quorate/state";
import type { CallName } from "@quorate/state/internal";
import * as v from "valibot";
import { type ClusterIndex, clusterIndexPattern, parseClusterIndex } from "./cluster-index.ts";
import { conditionHeaders } from "./conditions.ts";
import {
  checkHeaders,
  checkQuery,
  decimal,
  type Fields,
  flag,
  type Operation,
  optional,
} from "./validators.ts";
import { requestError } from "../responses/problem.ts";

type Field<Value> = v.GenericSchema<string | undefined, Value | undefined>;

const levels = v.picklist(consistencies, `must be one of ${consistencies.join(", ")}`);
const readQuery = {
  consistency: optional(levels, "Default: linearizable."),
  forward: optional(flag, "A follower answers instead of redirecting. Not for stale reads."),
  max_age_ms: optional(
    decimal(0),
    "The longest time since the node had contact to a leader. Only for stale reads.",
  ),
  max_wait_ms: optional(decimal(1, 60_000), "How long the node may wait until it can answer."),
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
const redirect = optional(v.string(), "With `never`, a follower responds with 421 instead of 307.");

/** The headers that every route checks. */
export const commonHeaders: Fields = {
  "Raft-Cluster-Id": optional(
    v.string(),
    "The same header of an earlier response. Another cluster refuses the request with 412.",
  ),
};

/** The fields that the functions below check, by the kind of route. */
export const sharedFields: Record<
  NonNullable<Operation["kind"]>,
  { query?: Fields; headers: Fields }
> = {
  read: { query: { ...readQuery, redirect }, headers: { ...readHeaders, ...conditionHeaders } },
  write: { query: { redirect }, headers: { "Idempotency-Key": idempotencyKey, ...retryHeaders } },
  watch: { headers: watchHeaders },
  changes: {
    headers: {
      "Last-Event-ID": optional(v.string(), "A cursor. It takes precedence over `after`."),
    },
  },
};

// Forms send empty fields.
const pageLimit = v.pipe(
  v.string(),
  v.transform((text) => text || "100"),
  decimal(1, maxPageEntries),
);

/** The query of a route that lists keys. Its values are the argument of a table's `page`. */
export const pageQuery: { prefix: Field<string>; after: Field<string>; limit: Field<number> } = {
  prefix: optional(v.string(), "Only keys that begin with this text."),
  after: optional(v.string(), "Only greater keys: the `next` of the previous page."),
  limit: optional(
    pageLimit,
    "The largest number of keys, by default 100. A page also ends at 1 MiB.",
  ),
};

/**
 * Returns the name that makes a write safe to repeat, if it has one. Throws `QUORATE_KEY_INVALID`
 * or `QUORATE_REQUEST_INVALID`.
 */
export function callNameOf(headers: Headers): CallName | undefined {
  const key = idempotencyKeyOf(headers);
  const isRetry = headers.has("raft-retry") && checkHeaders(retryHeaders, headers)["Raft-Retry"];
  // The header does not count the lost attempts, so there may have been several.
  if (key !== undefined) return { key, isRetry: isRetry === true, wasLostTwice: isRetry === true };
  if (isRetry !== true) return undefined;
  const message = "Raft-Retry needs the Idempotency-Key of the earlier attempt.";
  throw requestError("QUORATE_REQUEST_INVALID", message, { field: "Raft-Retry" });
}

function idempotencyKeyOf(headers: Headers): string | undefined {
  const key = headers.get("idempotency-key") ?? undefined;
  if (key === undefined || v.is(idempotencyKey, key)) return key;
  throw requestError(
    "QUORATE_KEY_INVALID",
    "The Idempotency-Key must be 1 to 128 visible ASCII characters.",
  );
}

/** Returns the options of a read. Throws `QUORATE_REQUEST_INVALID`. */
export function readRequestOf({ url, headers }: Request): QueryOptions {
  const minIndex = checkHeaders(readHeaders, headers)["Raft-Min-Index"];
  const query = url.includes("?") ? checkQuery(readQuery, url) : undefined;
  const {
    consistency = "linearizable",
    forward,
    max_age_ms: maxAgeMs,
    max_wait_ms: timeoutMs,
  } = query ?? {};
  const field = consistency === "stale" ? "forward" : "max_age_ms";
  if (query?.[field] !== undefined) {
    throw requestError(
      "QUORATE_REQUEST_INVALID",
      `${field} is not for consistency=${consistency}.`,
      { field },
    );
  }
  const waiting = {
    ...(minIndex !== undefined && { minIndex }),
    ...(timeoutMs !== undefined && { timeoutMs }),
  };
  return {
    consistency,
    forward: forward === true,
    ...waiting,
    ...(maxAgeMs !== undefined && { maxAgeMs }),
  };
}

/** Returns true if the client routes by itself and requests 421 instead of a redirect. */
export function refusesRedirect({ url, headers }: Request): boolean {
  const preferences = headers.get("prefer")?.split(",") ?? [];
  if (preferences.some((token) => /^\s*redirect\s*=\s*"?never"?\s*(;|$)/i.test(token))) return true;
  return URL.parse(url)?.searchParams.get("redirect") === "never";
}

/** Returns the last event that the client has received. Throws `QUORATE_REQUEST_INVALID`. */
export function lastEventIdOf(headers: Headers): ClusterIndex | undefined {
  return parseClusterIndex(checkHeaders(watchHeaders, headers)["Last-Event-ID"] ?? "");
}

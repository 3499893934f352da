// The parameters and response that `DELETE /v1/counters` and `DELETE /v1/registers` share.

import { flag, optional, pageQuery, responseSchema } from "@quorate/server/http";
import * as v from "valibot";
import type { Deletion } from "../state/prefix-deletion.ts";

/** The command checks that exactly one of `prefix` and `all` is given. */
export const deletionQuery = {
  prefix: optional(
    v.string(),
    "Delete keys that start with this prefix, which can't be empty. Required unless `all` is true.",
  ),
  all: optional(flag, "Set to true to delete every key. Can't be used with `prefix`."),
  after: pageQuery.after,
  limit: pageQuery.limit,
};

export const deletionResponses = {
  200: responseSchema({
    deleted: v.pipe(
      v.number(),
      v.integer(),
      v.description("The number of keys that this request deleted."),
    ),
    next: v.pipe(
      v.nullable(v.string()),
      v.description("Null if no more keys remain. Otherwise, pass it as `after` to continue."),
    ),
  }),
};

export function deletionBody({ deleted, next }: Deletion): object {
  return { deleted, next: next ?? null };
}

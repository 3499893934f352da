// Key validation and error construction shared by all archive adapters.

import { messageOf, QuorateError } from "../errors.ts";
import { hideSecrets } from "../hide-secrets.ts";
import { checkArgument, is, object, oneOf, type Schema, string, text } from "./schema.ts";

export type ArchiveFailure = {
  /** The archive's `name` property. */
  readonly archive: string;
  readonly action: "put" | "get" | "list" | "delete";
  /** The object key or, for `list`, the folder being listed. */
  readonly key: string;
  readonly reason: "unreachable" | "denied" | "missing";
  /** The underlying error, or a description of what went wrong. */
  readonly cause?: unknown;
  /** Overrides the default hint for `reason`. */
  readonly hint?: string | undefined;
};

/** Validates an object key, so that a key such as `../x` can't escape from the archive. */
export const archiveKey: Schema = /* @__PURE__ */ is(
  'a key such as "folder/name" in which no segment starts with a dot',
  (value) => typeof value === "string" && isFolder(`${value}/`),
);

/** Validates the `folder` argument to `Archive.list`. */
export const archiveFolder: Schema = /* @__PURE__ */ is(
  "an empty string or a folder path ending in a slash",
  (value) => typeof value === "string" && isFolder(value),
);

/** Creates a `QUORATE_ARCHIVE_FAILED` error describing a failed archive operation. */
export function archiveFailed(failure: ArchiveFailure): QuorateError {
  const reasons = oneOf("unreachable", "denied", "missing");
  checkArgument(object({ archive: text, key: string, reason: reasons }), "failure", failure);
  const { archive, action, key, reason, hint } = failure;
  // A client library's message may quote an endpoint that contains credentials.
  const cause = typeof failure.cause === "string" ? hideSecrets(failure.cause) : failure.cause;
  const why = reason === "missing" ? "object not found" : messageOf(cause ?? reason);
  // Don't name the folder when a listing fails. It may not exist, and an operator would waste time
  // looking for it.
  const subject = action === "list" ? "objects" : `"${key}"`;
  const message = `cannot ${action} ${subject} in archive "${archive}": ${why}`;
  const details = { archive, key };
  return new QuorateError({
    code: "QUORATE_ARCHIVE_FAILED",
    reason,
    message,
    hint,
    details,
    cause,
  });
}

function isFolder(value: string): boolean {
  return /^([\w-][\w.-]*\/)*$/.test(value);
}

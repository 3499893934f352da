// The check of keys and the errors that every archive needs.

import { messageOf, QuorateError } from "../errors.ts";
import { checkArgument, is, object, oneOf, type Schema, string, text } from "./schema.ts";

export type ArchiveFailure = {
  /** The `name` of the archive. */
  readonly archive: string;
  readonly action: "put" | "get" | "list" | "delete";
  /** The key, or the folder of `list`. */
  readonly key: string;
  readonly reason: "unreachable" | "denied" | "missing";
  /** The original error, or a description. */
  readonly cause?: unknown;
  /** Replaces the default remedy of the reason. */
  readonly hint?: string | undefined;
};

/** Accepts the key of an object. A key such as `../x` would leave the archive. */
export const archiveKey: Schema = /* @__PURE__ */ is(
  "a key such as folder/name, whose names do not begin with a dot",
  (value) => typeof value === "string" && isFolder(`${value}/`),
);

/** Accepts the first argument of `Archive.list`. */
export const archiveFolder: Schema = /* @__PURE__ */ is(
  "an empty string, or a folder with a slash at its end",
  (value) => typeof value === "string" && isFolder(value),
);

/** Returns `QUORATE_ARCHIVE_FAILED` for a call of an archive. */
export function archiveFailed(failure: ArchiveFailure): QuorateError {
  const reasons = oneOf("unreachable", "denied", "missing");
  checkArgument(object({ archive: text, key: string, reason: reasons }), "failure", failure);
  const { archive, action, key, reason, cause, hint } = failure;
  const why = reason === "missing" ? "there is no such object" : messageOf(cause ?? reason);
  // The folder of a listing may not exist, and an operator would search for it.
  const subject = action === "list" ? "the objects" : key;
  const message = `cannot ${action} ${subject} in the archive ${archive}: ${why}`;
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

// The error for an archive or object that needs a key that this process doesn't have.

import { isQuorateError, QuorateError } from "@quorate/contracts";
import { NO_KEY } from "./key-list.ts";

type Mismatch = {
  readonly archive: string;
  /** The object that can't be read. If this is omitted, the error is about the whole archive. */
  readonly key?: string;
  readonly neededId: string;
  readonly ownIds: readonly string[];
};

const ADD_KEY_HINT =
  "set QUORATE_ARCHIVE_KEY (or the `archiveKey` option) to this archive's keys, newest first. " +
  "If the key is lost, these backups can't be read, so give the cluster a new archive prefix";
const ADD_NONE_HINT =
  `if this archive used to be unencrypted, add ",${NO_KEY}" to the end of QUORATE_ARCHIVE_KEY ` +
  "(or the `archiveKey` option). Otherwise, someone may have tampered with it";

export function wrongKey({ archive, key, neededId, ownIds }: Mismatch): QuorateError {
  const subject = `${key === undefined ? "" : `object "${key}" in `}archive "${archive}"`;
  const isPlain = neededId === NO_KEY;
  const problem = isPlain
    ? "isn't encrypted, but this process only accepts encrypted objects"
    : `is encrypted with the key that has ID "${neededId}", but ${describeOwn(ownIds)}`;
  return new QuorateError({
    code: "QUORATE_ARCHIVE_FAILED",
    reason: "denied",
    message: `${subject} ${problem}`,
    hint: isPlain ? ADD_NONE_HINT : ADD_KEY_HINT,
    details: { archive, key, keyId: neededId },
  });
}

/** Tells a wrong key from other `denied` errors, such as an object that's in cold storage. */
export function isWrongKey(error: unknown): boolean {
  return isQuorateError(error) && error.details["keyId"] !== undefined;
}

function describeOwn(ownIds: readonly string[]): string {
  const quoted = ownIds.filter((id) => id !== NO_KEY).map((id) => `"${id}"`);
  if (quoted.length === 0) return "this process doesn't have an archive key";
  return `this process only has ${quoted.join(" and ")}`;
}

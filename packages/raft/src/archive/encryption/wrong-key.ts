// The errors for an archive or object that needs a key that this process doesn't have.

import { isQuorateError, QuorateError } from "@quorate/contracts";
import { NO_KEY } from "../../start/archive-key-option.ts";

type Mismatch = {
  readonly archive: string;
  /** The object that can't be read. If this is omitted, the error is about the whole archive. */
  readonly key?: string;
  readonly neededId: string;
  readonly ownIds: readonly string[];
};

const SETTING = "the `archiveKey` setting or key file";

export function wrongKey(mismatch: Mismatch): QuorateError {
  const { archive, key, neededId, ownIds } = mismatch;
  if (neededId === NO_KEY) return notEncrypted(mismatch);
  const subject = `${key === undefined ? "" : `object "${key}" in `}archive "${archive}"`;
  return denied({
    message: `${subject} is encrypted with key ID "${neededId}", but ${describeOwn(ownIds)}`,
    hint: ownIds.every((id) => id === NO_KEY)
      ? `put the archive's key in ${SETTING}`
      : `list all of this archive's keys in ${SETTING}, newest first. After a rotation, that ` +
        "includes the old key. If the key is lost, these backups can't be read, so give the " +
        "cluster a new key and a new archive prefix",
    details: { archive, key, keyId: neededId },
  });
}

/** Tells a wrong key from other `denied` errors, such as an object that's in cold storage. */
export function isWrongKey(error: unknown): boolean {
  return isQuorateError(error) && error.details["keyId"] !== undefined;
}

function notEncrypted({ archive, key }: Mismatch): QuorateError {
  const details = { archive, key, keyId: NO_KEY };
  const addNone = `add "${NO_KEY}" after the keys in ${SETTING}, as in "KEY,${NO_KEY}"`;
  if (key === undefined) {
    const message = `the leader is uploading to archive "${archive}" without encryption`;
    const hint = `give every node the key. To keep using this archive, also ${addNone}`;
    return denied({ message, hint, details });
  }
  return denied({
    message:
      `object "${key}" in archive "${archive}" isn't encrypted, but this process only accepts ` +
      "encrypted objects",
    hint:
      `if this archive was ever used without a key, ${addNone}. Otherwise, someone may ` +
      "have tampered with the archive",
    details,
  });
}

function describeOwn(ownIds: readonly string[]): string {
  const quoted = ownIds.filter((id) => id !== NO_KEY).map((id) => `"${id}"`);
  if (quoted.length === 0) return "this process doesn't have an archive key";
  return `this process only has ${quoted.join(" and ")}`;
}

function denied(fields: Pick<QuorateError, "message" | "hint" | "details">): QuorateError {
  return new QuorateError({ code: "QUORATE_ARCHIVE_FAILED", reason: "denied", ...fields });
}

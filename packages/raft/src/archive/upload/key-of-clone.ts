// Keeps a clone that changes its archive key from locking production out. All of an archive's
// branches share its key markers (see encryption/key-guard.ts), so the latest marker may come from
// a different history.

import type { Archive } from "@quorate/contracts";
import type { KeyGuard, KeyMarker } from "../encryption/key-guard.ts";
import { isWrongKey } from "../encryption/wrong-key.ts";
import { firstIn } from "../format/keys.ts";
import { readHeader } from "../format/object.ts";
import { surveyBranches } from "./choose-branch.ts";
import type { Source } from "./source.ts";

type KeyCheck = { readonly keyMarker: KeyMarker | undefined; readonly isOfClone: boolean };

/** Like `KeyGuard.check`, but ignores a marker that doesn't apply to this leader's history. */
export async function checkKeyMarker(
  archive: Archive,
  source: Source,
  keyGuard: KeyGuard,
): Promise<KeyCheck> {
  try {
    return { keyMarker: await keyGuard.check(archive), isOfClone: false };
  } catch (error) {
    if (!isWrongKey(error) || !(await hasKeyOfOwnHistory(archive, source, keyGuard))) throw error;
    return { keyMarker: undefined, isOfClone: true };
  }
}

async function hasKeyOfOwnHistory(
  archive: Archive,
  source: Source,
  keyGuard: KeyGuard,
): Promise<boolean> {
  const { surveys } = await surveyBranches(archive, source);
  // A branch only matches if we could decrypt its newest entries.
  const own = surveys.find(({ match }) => match === "same");
  if (own !== undefined) return own.branchId !== source.clusterId;
  const other = surveys.find(({ match }) => match === "different");
  if (other === undefined) return false;
  // We're about to start a branch, but must not do that with a key that was set by mistake.
  if (await keyGuard.wasMarked(archive)) return true;
  const oldest = await firstIn(archive, { clusterId: other.branchId, folder: "log" });
  if (oldest === undefined) return false;
  return readHeader(archive, oldest.key).then(
    () => true,
    () => false,
  );
}

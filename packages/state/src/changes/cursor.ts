// A cursor is the position of a reader in the change feed: the id of a cluster and a revision. A
// revision alone is not enough, because a restored cluster has different writes after the same
// revision.

import { QuorateError } from "@quorate/contracts";
import { shortened } from "../engine/failures.ts";

export function formatCursor(clusterId: string, revision: number): string {
  return `${clusterId}.${revision}`;
}

/**
 * Returns the revision of a cursor. The revision in `present` must include every acknowledged
 * write.
 *
 * Throws `QUORATE_INPUT_INVALID` if the string is not a cursor, and `QUORATE_CURSOR_EXPIRED` if
 * this cluster cannot have issued the cursor.
 */
export function revisionOf(
  cursor: string,
  present: { readonly clusterId: string; readonly revision: number },
): number {
  const [, clusterId, digits] = /^([!-~]{1,128})\.(0|[1-9]\d{0,15})$/.exec(cursor) ?? [];
  const revision = Number(digits);
  if (!Number.isSafeInteger(revision)) {
    throw new QuorateError({
      code: "QUORATE_INPUT_INVALID",
      message: `${JSON.stringify(shortened(cursor))} is not a cursor of a change feed`,
      hint: "pass the cursor of an item unchanged, or none to begin with a copy of the table",
    });
  }
  if (clusterId !== present.clusterId) {
    throw expired(`the cursor is from cluster ${clusterId}, but this is ${present.clusterId}`);
  }
  // If the reader waited for that revision, it would miss the writes until then.
  if (revision > present.revision) {
    throw expired(`the cursor is at revision ${revision}, the cluster only at ${present.revision}`);
  }
  return revision;
}

function expired(message: string): QuorateError {
  return new QuorateError({ code: "QUORATE_CURSOR_EXPIRED", message });
}

// A cursor marks a reader's position in the change feed. It includes the cluster ID as well as a
// revision, because a restored cluster can have different writes after the same revision.

import { QuorateError } from "@quorate/contracts";
import { shortened } from "../engine/failures.ts";

export function formatCursor(clusterId: string, revision: number): string {
  return `${clusterId}.${revision}`;
}

/**
 * Parses a cursor and returns its revision. `present.revision` must cover every acknowledged write.
 *
 * Throws `QUORATE_INPUT_INVALID` if the string isn't a cursor, or `QUORATE_CURSOR_EXPIRED` if this
 * cluster can't have issued it.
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
      message: `${JSON.stringify(shortened(cursor))} is not a valid change feed cursor`,
      hint: "pass an item's cursor unchanged, or omit it to start with a full copy of the table",
    });
  }
  if (clusterId !== present.clusterId) {
    throw expired(
      `the cursor belongs to cluster "${clusterId}", but this is cluster "${present.clusterId}"`,
    );
  }
  // Reject a cursor from the future. If the reader just waited for that revision, it would miss all
  // the writes in between.
  if (revision > present.revision) {
    throw expired(
      `the cursor is at revision ${revision}, but the cluster has only reached ` +
        `revision ${present.revision}`,
    );
  }
  return revision;
}

function expired(message: string): QuorateError {
  return new QuorateError({ code: "QUORATE_CURSOR_EXPIRED", message });
}

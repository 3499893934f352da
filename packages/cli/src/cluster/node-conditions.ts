// Selects and words the conditions that nodes report about themselves.

import { asSentence, withHint } from "@quorate/contracts/internal";
import type { NodeStatus } from "@quorate/server/http";

/**
 * Returns a node's conditions. Cluster mismatches are left out while it's unclear which cluster is
 * correct, because their hint could lead the operator to wipe the wrong directory.
 */
export function conditionsOf(
  status: NodeStatus,
  { dispute }: { readonly dispute: string | undefined },
): NodeStatus["conditions"] {
  if (dispute === undefined) return status.conditions;
  return status.conditions.filter(({ code }) => code !== "QUORATE_CLUSTER_MISMATCH");
}

/** Returns the lines of a node's diagnosis that aren't already covered by its conditions. */
export function diagnosisOf({ diagnosisLines = [], conditions }: NodeStatus): readonly string[] {
  return diagnosisLines
    .filter(
      (line) =>
        !conditions.some(({ code, reason }) => code === line.code && reason === line.reason),
    )
    .map(({ text }) => text);
}

/** If any node is suspended, returns the reason along with a hint. */
export function suspensionIn(statuses: readonly NodeStatus[]): string | undefined {
  const codes = new Set(["QUORATE_CLUSTER_MISMATCH", "QUORATE_DUPLICATE_ID"]);
  const conditions = statuses.flatMap((status) => status.conditions);
  const cause = conditions.find(({ code, rejectsWrites }) => rejectsWrites && codes.has(code));
  return cause && asSentence(withHint(cause.detail, cause.hint));
}

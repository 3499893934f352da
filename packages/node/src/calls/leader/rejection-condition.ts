// Describes why a leader rejects all writes, for the node's status and events.

import { type Condition, type QuorateError, reasonOf } from "@quorate/contracts";

/**
 * Leaves out what `onRestore` threw, because it may quote stored data, and clients with the
 * `monitor` role can see conditions.
 */
export function rejectionCondition(error: QuorateError): Condition {
  const { code, message, hint } = error;
  const reason = reasonOf(error);
  const detail =
    reason === "onRestore"
      ? "writes are disabled because `onRestore` threw an error, which is in the leader's log"
      : message;
  return { code, reason, detail, hint };
}

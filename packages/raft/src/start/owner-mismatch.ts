// Builds the error for when a node or recovery tool is given data that has a different owner.

import { QuorateError } from "@quorate/contracts";
import type { DataOwner } from "../owner/owner.ts";

const descriptions: Readonly<Record<DataOwner, string>> = {
  application: "a `RaftNode` that has its own state machine",
  quorate: "Quorate's tables, locks or SQLite database, not by your own state machine",
};

/** `owner` is the data's actual owner, and `hint` names the tool to use instead. */
export function ownerMismatch(owner: DataOwner, hint: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_STORAGE_MISMATCH",
    reason: "owner",
    message: `this data was written by ${descriptions[owner]}`,
    hint,
    details: { owner },
  });
}

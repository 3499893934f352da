// Rejects a transaction that the disks of the voters cannot finish. SQLite has run it by then, so
// its size is known, but no part of it is in the log yet.
//
// A committed transaction cannot be rejected. If its checkpoint did not fit, neither the WAL nor
// the log could ever shrink, and nodes with equal disks would all stop writing together.

import { QuorateError } from "@quorate/contracts";
import { describeShortage, type Shortage, type Space } from "./disk.ts";

export type TransactionSize = {
  /** The size of the pages that it has changed. */
  readonly sizeBytes: number;
  /** See `BatchLimits.largeFrames`. */
  readonly isLarge: boolean;
  /** True if it makes the database file longer. */
  readonly grows: boolean;
};

/** The space of each voter before the transaction. Undefined for a voter that does not respond. */
export type VoterSpaces = ReadonlyMap<string, Space | undefined>;

/**
 * A changed page is in the WAL, in the log, in the spool or later in the checkpoint, and in a
 * snapshot that is taken between the parts of its transaction.
 */
const COPIES = 4;

/** Throws `SQLITE_FULL`. */
export function checkTransaction(transaction: TransactionSize, voters: VoterSpaces): void {
  let fitting = 0;
  let shortage: Shortage | undefined;
  for (const [place, space] of voters) {
    if (space === undefined) continue;
    const { freeBytes, reserveBytes } = space;
    // Only growth must leave the reserve, so that rows can still be deleted from a full database.
    const sizeBytes = COPIES * transaction.sizeBytes + (transaction.grows ? reserveBytes : 0);
    if (sizeBytes <= freeBytes) {
      fitting += 1;
      continue;
    }
    shortage = { work: "the transaction", place, sizeBytes, freeBytes };
    // One transaction must not cost a healthy voter. But a voter whose disk is full already must
    // not stop the others.
    if (transaction.isLarge && freeBytes >= reserveBytes) throw rejected(shortage);
  }
  if (shortage !== undefined && fitting <= voters.size / 2) throw rejected(shortage);
}

function rejected(shortage: Shortage): QuorateError {
  return new QuorateError({
    code: "SQLITE_FULL",
    message: describeShortage(shortage),
    hint: "change fewer rows in one transaction, or enlarge that disk. Nothing was written",
    outcome: "none",
    details: { errcode: 13, nodeId: shortage.place },
  });
}

// Rejects transactions that the voters don't have enough disk space for. The check runs after
// SQLite has executed the transaction, so its size is known, but before any of it is appended to
// the log.
//
// Once a transaction has committed, it's too late to reject it. If there were no room to checkpoint
// it, neither the WAL nor the log could ever shrink, and nodes with equally sized disks would all
// stop accepting writes at the same time.

import { QuorateError } from "@quorate/contracts";
import { bytesText } from "@quorate/contracts/internal";
import { describeShortage, type Shortage, type Space } from "./disk.ts";

export type TransactionSize = {
  /** The total size of the pages that the transaction changed. */
  readonly sizeBytes: number;
  /** See `BatchLimits.largeFrames`. */
  readonly isLarge: boolean;
  /** True if the transaction grows the database file. */
  readonly grows: boolean;
};

/** Each voter's disk space before the transaction, or undefined if the voter isn't responding. */
export type VoterSpaces = ReadonlyMap<string, Space | undefined>;

/** `keptBytes` is the part of `sizeBytes` that has to stay free afterwards. */
type Rejection = Shortage & { readonly keptBytes: number };

/**
 * A changed page can be on disk up to four times: in the WAL, in the log, in the spool (or later
 * the checkpoint), and in a snapshot taken partway through its transaction.
 */
const COPIES = 4;

/** Throws `SQLITE_FULL` if the voters don't have enough space for the transaction. */
export function checkTransaction(transaction: TransactionSize, voters: VoterSpaces): void {
  let fitting = 0;
  let shortage: Rejection | undefined;
  for (const [place, space] of voters) {
    if (space === undefined) continue;
    const { freeBytes, reserveBytes } = space;
    // Only transactions that grow the file have to leave the reserve untouched, so that rows can
    // still be deleted from a full database.
    const keptBytes = transaction.grows ? reserveBytes : 0;
    const sizeBytes = COPIES * transaction.sizeBytes + keptBytes;
    if (sizeBytes <= freeBytes) {
      fitting += 1;
      continue;
    }
    shortage = { work: "the transaction", place, sizeBytes, freeBytes, keptBytes };
    // Don't let one large transaction fill up a healthy voter's disk. A voter that's already full
    // is ignored here, because it shouldn't block the others.
    if (transaction.isLarge && freeBytes >= reserveBytes) throw rejected(shortage);
  }
  if (shortage !== undefined && fitting <= voters.size / 2) throw rejected(shortage);
}

function rejected(shortage: Rejection): QuorateError {
  const { freeBytes, keptBytes } = shortage;
  const fix =
    keptBytes > 0 && freeBytes <= keptBytes
      ? "increase the size of that disk, free some space on it or delete rows, because the " +
        `database can't grow into the disk's reserve of ${bytesText(keptBytes)}`
      : "change fewer rows per transaction, or increase the size of that disk";
  return new QuorateError({
    code: "SQLITE_FULL",
    message: describeShortage(shortage),
    hint: `${fix}. Nothing was written`,
    outcome: "none",
    details: { errcode: 13, nodeId: shortage.place },
  });
}

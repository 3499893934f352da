// Produces the initial copy of a table for a change feed reader. The copy is read in parts while
// writes continue, and the node doesn't keep any state between parts.
//
// Each part starts with any new writes to the keys that the reader already has. This ensures that
// after the last part, the reader has a consistent copy of the table as of a single revision.

import { sizeOfChange, type StoredChange } from "./change-feed.ts";
import type { CommittedTables } from "./committed-tables.ts";

/** The progress of a copy. The reader has every key before `nextKey`, as of `revision`. */
export type CopyPosition = { readonly nextKey: string; readonly revision: number };

export type CopyRequest = {
  /** The table's stored name. */
  readonly table: string;
  /** Only copy keys that start with this prefix. */
  readonly prefix?: string | undefined;
  /** The previous part's `next` value. Omit it for the first part. */
  readonly position?: CopyPosition | undefined;
  /** The approximate size limit for a part's new records. */
  readonly maxBytes: number;
  /** The same for its updates to keys that were already copied. Defaults to `maxBytes`. */
  readonly maxUpdateBytes?: number;
};

export type CopyPart = {
  /**
   * The writes, in the order they must be applied. They may overwrite or delete keys from earlier
   * parts.
   */
  readonly writes: readonly StoredChange[];
  /** After the last part, the reader should follow the feed from this revision. */
  readonly revision: number;
  /** Undefined if this is the last part. */
  readonly next: CopyPosition | undefined;
};

/**
 * Returns the next part of a table copy. Throws `QUORATE_CURSOR_EXPIRED` if a write made since the
 * previous part has already been trimmed from the feed.
 */
export function copyPart({ store, feed }: CommittedTables, request: CopyRequest): CopyPart {
  const { table, prefix = "", maxBytes, maxUpdateBytes = maxBytes } = request;
  const { position = { nextKey: prefix, revision: feed.lastRevision } } = request;
  const { nextKey } = position;
  const updates = { table, prefix, revision: position.revision, maxBytes: maxUpdateBytes };
  const { items, revision } = feed.changesAfter(updates);
  const isCopied = ({ key }: StoredChange) => key < nextKey;
  const writes = items.flatMap((item) => item.writes.filter(isCopied));
  // The store only has the latest version of each record, so we can only add records if the reader
  // is at exactly the same revision. The reader may be behind, or even ahead if it got its previous
  // part from another node.
  if (revision !== feed.lastRevision) return { writes, revision, next: { nextKey, revision } };

  let recordBytes = 0;
  for (const { key, value } of store.table(table).from(nextKey)) {
    if (!key.startsWith(prefix)) break;
    if (recordBytes > 0 && recordBytes >= maxBytes) {
      return { writes, revision, next: { nextKey: key, revision } };
    }
    writes.push({ key, value });
    recordBytes += sizeOfChange({ key, value });
  }
  return { writes, revision, next: undefined };
}

// The initial copy of a table for a reader of the change feed. The copy is read in parts while
// writes continue, and the node stores nothing between two parts.
//
// Each part begins with the new writes to the keys that the reader already has. So after the last
// part, the reader has exactly the table of one revision.

import { sizeOfChange, type StoredChange } from "./change-feed.ts";
import type { CommittedTables } from "./committed-tables.ts";

/** The reader has all keys before `nextKey`, as they were at `revision`. */
export type CopyPosition = { readonly nextKey: string; readonly revision: number };

export type CopyRequest = {
  /** The stored name of the table. */
  readonly table: string;
  /** The `next` of the previous part. Absent for the first part. */
  readonly position?: CopyPosition | undefined;
  /** The approximate size of the new records in a part, and of its repeated writes. */
  readonly maxBytes: number;
};

export type CopyPart = {
  /** Apply the writes in order. They can replace or delete the keys of earlier parts. */
  readonly writes: readonly StoredChange[];
  /** After the last part, continue with the changes after this revision. */
  readonly revision: number;
  /** Undefined in the last part. */
  readonly next: CopyPosition | undefined;
};

/**
 * Returns the next part of a copy. Throws `QUORATE_CURSOR_EXPIRED` if the feed has dropped a write
 * that followed the previous part.
 */
export function copyPart({ store, feed }: CommittedTables, request: CopyRequest): CopyPart {
  const { table, maxBytes, position = { nextKey: "", revision: feed.lastRevision } } = request;
  const { nextKey } = position;
  const { items, revision } = feed.changesAfter({ table, revision: position.revision, maxBytes });
  const writes = items.flatMap((item) => item.writes.filter(({ key }) => key < nextKey));
  // The store has only its latest records, so they can be added only if the reader is at the same
  // revision. The reader can be behind, or ahead if its previous part came from another node.
  if (revision !== feed.lastRevision) return { writes, revision, next: { nextKey, revision } };

  let recordBytes = 0;
  for (const { key, value } of store.table(table).from(nextKey)) {
    if (recordBytes > 0 && recordBytes >= maxBytes) {
      return { writes, revision, next: { nextKey: key, revision } };
    }
    writes.push({ key, value });
    recordBytes += sizeOfChange({ key, value });
  }
  return { writes, revision, next: undefined };
}

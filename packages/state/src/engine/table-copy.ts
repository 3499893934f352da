// The first copy of a table for a reader of the change feed. It comes in parts while writes go on,
// and holds no memory between them. Each part first repeats the latest writes of the keys that were
// already sent. So after the last part, the reader has exactly the table of one revision.

import { sizeOfChange, type StoredChange } from "./change-feed.ts";
import type { CommittedState } from "./committed-state.ts";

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
  /** Apply them in order. They can repeat or delete the keys of earlier parts. */
  readonly writes: readonly StoredChange[];
  /** After the last part, continue with the changes after this revision. */
  readonly revision: number;
  /** Undefined in the last part. */
  readonly next: CopyPosition | undefined;
};

/** Throws `QUORATE_CURSOR_EXPIRED` if the feed no longer reaches back to the previous part. */
export function copyPart({ store, feed }: CommittedState, request: CopyRequest): CopyPart {
  const { table, maxBytes, position = { nextKey: "", revision: feed.lastRevision } } = request;
  const { nextKey } = position;
  const { items, revision } = feed.changesAfter({ table, revision: position.revision, maxBytes });
  const writes = items.flatMap((item) => item.writes.filter(({ key }) => key < nextKey));
  // Records may be added only at the revision of the store. The reader can be behind it, or ahead
  // of it if the previous part came from another member.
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

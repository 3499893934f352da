// The origin of a restored cluster. Each node stores it together with the cluster id, so that any
// leader can tell the archive which cluster this one continues.

import { schema } from "@quorate/contracts/adapter-kit";

export type Descent = {
  /** The cluster that the restored cluster replaces. */
  readonly parentId: string;
  /** The last index of the parent at the time of the restore. */
  readonly parentEndIndex: number;
  /** The cluster whose data was restored: the parent, or an ancestor with the requested moment. */
  readonly sourceId: string;
  /** The index of the last entry that was restored from the source. */
  readonly index: number;
  /** The time of the restore in ms since 1970, or 0 if the data did not come from an archive. */
  readonly restoredAtMs: number;
};

export const descentSchema: schema.Schema = schema.object<Descent>({
  parentId: schema.id,
  parentEndIndex: schema.count,
  sourceId: schema.id,
  index: schema.count,
  restoredAtMs: schema.count,
});

// Records where a restored cluster came from. Every node saves this along with the cluster ID, so
// that whichever node is leader can tell the archive which cluster this one replaces.

import { schema } from "@quorate/contracts/adapter-kit";

export type Descent = {
  /** The ID of the cluster that this one replaces. */
  readonly parentId: string;
  /** The parent's last log index at the time of the restore. */
  readonly parentEndIndex: number;
  /** The cluster the data came from: the parent, or the ancestor that covers the restore point. */
  readonly sourceId: string;
  /** The index of the last entry restored from the source cluster. */
  readonly index: number;
  /** The Unix time of the restore in milliseconds, or 0 if the data didn't come from an archive. */
  readonly restoredAtMs: number;
};

export const descentSchema: schema.Schema = schema.object<Descent>({
  parentId: schema.id,
  parentEndIndex: schema.count,
  sourceId: schema.id,
  index: schema.count,
  restoredAtMs: schema.count,
});

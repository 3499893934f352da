// A *descent* records which cluster a restored cluster replaces, and where the old cluster's log
// ended. All of the fields are encoded in the key, so a single listing reveals the whole lineage:
//
//   descents/<cluster id>-<parent id>-<parent's end>-<source id>-<index>-<restored at ms>

import type { Archive } from "@quorate/contracts";
import type { Descent } from "../../members/identity/descent.ts";

const KEY = /^descents\/(\w+)-(\w+)-(\d+)-(\w+)-(\d+)-(\d+)$/;

export function descentKeyOf(clusterId: string, descent: Descent): string {
  const { parentId, parentEndIndex, sourceId, index, restoredAtMs } = descent;
  return `descents/${clusterId}-${parentId}-${parentEndIndex}-${sourceId}-${index}-${restoredAtMs}`;
}

/** Returns all descents in the archive, keyed by cluster ID. */
export async function descentsIn(archive: Archive): Promise<ReadonlyMap<string, Descent>> {
  const descents = new Map<string, Descent>();
  for await (const { key } of archive.list("descents/")) {
    const match = KEY.exec(key);
    if (match === null) continue;
    const [, clusterId = "", parentId = "", endIndex, sourceId = "", index, restoredAtMs] = match;
    descents.set(clusterId, {
      parentId,
      parentEndIndex: Number(endIndex),
      sourceId,
      index: Number(index),
      restoredAtMs: Number(restoredAtMs),
    });
  }
  return descents;
}

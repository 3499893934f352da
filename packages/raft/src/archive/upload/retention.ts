// Deletes the objects that only a restore to an expired moment would need.
//
// No wall clock takes part, because a clock that is a year ahead would expire the whole history.
// Each leader continues the `elapsedMs` of the latest object with its monotonic clock. That count
// omits some time at each election, so an object may expire late, but never early.

import { type Archive, reasonOf } from "@quorate/contracts";
import type { Cluster } from "../format/clusters.ts";
import { descentKeyOf } from "../format/descents.ts";
import { type Listed, listFolder, objectsFrom } from "../format/keys.ts";
import { readBody } from "../format/object.ts";

export const DEFAULT_RETENTION_MS: number = 7 * 86_400_000;

export class Retention {
  readonly #archive: Archive;
  /** No object before this index is left. */
  #clearedIndex = 0;
  /** The latest check of a snapshot. A retry of the deletions must not download it again. */
  #checked: { readonly key: string; readonly corruption?: unknown } | undefined;

  constructor(archive: Archive) {
    this.#archive = archive;
  }

  /**
   * Keeps the latest snapshot whose `elapsedMs` is at most `expiredMs`, and everything after it.
   * `snapshots` are all snapshots of one cluster, ascending by index.
   */
  async deleteExpired(snapshots: readonly Listed[], expiredMs: number): Promise<void> {
    const kept = snapshots.findLast(({ elapsedMs }) => elapsedMs <= expiredMs);
    if (kept === undefined || kept.index === this.#clearedIndex) return;
    for await (const { key } of this.#objectsBefore(kept, snapshots)) {
      await this.#checkIntact(kept);
      await this.#archive.delete(key);
    }
    this.#clearedIndex = kept.index;
  }

  /** Deletes a whole cluster in favour of the snapshot `kept` of a later cluster. */
  async deleteAncestor({ clusterId, descent, snapshots }: Cluster, kept: Listed): Promise<void> {
    const archive = this.#archive;
    await this.#checkIntact(kept);
    const index = snapshots.at(-1)?.index ?? 0;
    for await (const { key } of this.#objectsBefore({ clusterId, index }, snapshots)) {
      await archive.delete(key);
    }
    // Delete the rest backwards, or a crash would leave segments without their beginning.
    const tail = await listFolder(archive, { clusterId, folder: "log", index });
    const rest = [...snapshots.filter((snapshot) => snapshot.index === index), ...tail];
    for (const { key } of rest.toReversed()) await archive.delete(key);
    if (descent !== undefined) await archive.delete(descentKeyOf(clusterId, descent));
  }

  /** The oldest come first. A crash then shortens the history, and leaves no hole in it. */
  async *#objectsBefore(
    { clusterId, index }: Pick<Listed, "clusterId" | "index">,
    snapshots: readonly Listed[],
  ) {
    let older = snapshots.filter((snapshot) => snapshot.index < index);
    const segments = objectsFrom(this.#archive, { clusterId, folder: "log", index: 0 });
    for await (const segment of segments) {
      if (segment.index >= index) break;
      yield* older.filter((snapshot) => snapshot.index < segment.index);
      older = older.filter((snapshot) => snapshot.index >= segment.index);
      yield segment;
    }
    yield* older;
  }

  /** If the snapshot is corrupted, the expired objects are the only way to the later entries. */
  async #checkIntact({ key }: Listed): Promise<void> {
    if (this.#checked?.key !== key) {
      try {
        for await (const _ of readBody(this.#archive, key)) continue;
        this.#checked = { key };
      } catch (error) {
        if (reasonOf(error) !== "corrupt") throw error;
        this.#checked = { key, corruption: error };
      }
    }
    if (this.#checked.corruption !== undefined) throw this.#checked.corruption;
  }
}

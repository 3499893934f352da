// Deletes objects that are only needed for restoring to a point outside the retention period.
//
// Expiry never uses the wall clock, because a clock set a year ahead would wipe out the entire
// history. Instead, each leader takes `elapsedMs` from the latest object and advances it with its
// monotonic clock. Some time goes uncounted at each election, so objects can expire late but never
// early.

import { type Archive, reasonOf } from "@quorate/contracts";
import type { Cluster } from "../format/clusters.ts";
import { descentKeyOf } from "../format/descents.ts";
import { type Listed, listFolder, objectsFrom } from "../format/keys.ts";
import { readBody } from "../format/object.ts";

export const DEFAULT_RETENTION_MS: number = 7 * 86_400_000;

export class Retention {
  readonly #archive: Archive;
  /** All objects before this index have been deleted. */
  #clearedIndex = 0;
  /**
   * Caches the result of the last snapshot verification, so that retrying a deletion doesn't
   * download the snapshot again.
   */
  #checked: { readonly key: string; readonly corruption?: unknown } | undefined;

  constructor(archive: Archive) {
    this.#archive = archive;
  }

  /**
   * Deletes everything before the latest snapshot whose `elapsedMs` is at most `expiredMs`.
   * `snapshots` must list all of the cluster's snapshots in index order. Deletes nothing if
   * `isShared`, which is only called if something may have expired, resolves to true.
   */
  async deleteExpired(
    snapshots: readonly Listed[],
    expiredMs: number,
    isShared: () => Promise<boolean>,
  ): Promise<void> {
    const kept = snapshots.findLast(({ elapsedMs }) => elapsedMs <= expiredMs);
    if (kept === undefined || kept.index === this.#clearedIndex || (await isShared())) return;
    for await (const { key } of this.#objectsBefore(kept, snapshots)) {
      await this.#checkIntact(kept);
      await this.#archive.delete(key);
    }
    this.#clearedIndex = kept.index;
  }

  /**
   * Deletes an entire cluster that has been superseded by `kept`, a snapshot from a later cluster.
   */
  async deleteAncestor({ clusterId, descent, snapshots }: Cluster, kept: Listed): Promise<void> {
    const archive = this.#archive;
    await this.#checkIntact(kept);
    const index = snapshots.at(-1)?.index ?? 0;
    for await (const { key } of this.#objectsBefore({ clusterId, index }, snapshots)) {
      await archive.delete(key);
    }
    // Delete the remaining objects newest first, so that a crash can't leave segments without the
    // snapshot they build on.
    const tail = await listFolder(archive, { clusterId, folder: "log", index });
    const rest = [...snapshots.filter((snapshot) => snapshot.index === index), ...tail];
    for (const { key } of rest.toReversed()) await archive.delete(key);
    if (descent !== undefined) await archive.delete(descentKeyOf(clusterId, descent));
  }

  /**
   * Yields objects oldest first, so that a crash during deletion shortens the history instead of
   * leaving a hole in it.
   */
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

  /**
   * Verifies a snapshot before anything older is deleted. If it's corrupted, the expired objects
   * are the only way to restore the entries that follow it.
   */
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

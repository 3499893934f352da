// Checks the archive when a node starts.
//
// A node with no data can't tell whether it's starting for the first time or has lost its disk.
// Only the archive can answer that, so the node refuses to bootstrap unless a recent listing showed
// that the archive has no clusters.
//
// A node that has data never waits for this check. It only runs it to report bad credentials or a
// wrong encryption key early, which a follower otherwise wouldn't notice until it became leader.
// (With the `witness` option, it does wait for a different check. See witness/catch-up.ts.)

import { type Archive, isQuorateError, messageOf } from "@quorate/contracts";
import { sleep } from "@quorate/contracts/internal";
import type { Loop } from "../loop/loop.ts";
import type { ArchiveWaitReason } from "../members/bootstrap/bootstrap.ts";
import { BoundedArchive } from "./bounded-archive.ts";
import type { KeyGuard } from "./encryption/key-guard.ts";
import { clusterIdsIn } from "./format/clusters.ts";
import type { Reports } from "./upload/reports.ts";

type Parts = {
  readonly loop: Loop;
  readonly archive: Archive;
  readonly keyGuard: KeyGuard;
  readonly reports: Reports;
};

const REPEAT_MS = 5000;
/** How long to trust an empty listing, since another cluster could start uploading at any time. */
const EMPTY_FOR_MS = 2 * REPEAT_MS;

export class StartCheck {
  readonly #parts: Parts;
  /**
   * The reason that the latest listing blocks bootstrapping, or undefined if the archive was empty.
   */
  #obstacle: ArchiveWaitReason | undefined;
  #listedAtMs = Number.NEGATIVE_INFINITY;
  #isComplete = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** The reason that an empty node can't bootstrap yet, or undefined if the archive allows it. */
  get waitReason(): ArchiveWaitReason | undefined {
    if (this.#obstacle !== undefined) return this.#obstacle;
    const { loop, archive } = this.#parts;
    const isRecent = loop.clock.now() - this.#listedAtMs < EMPTY_FOR_MS;
    return isRecent ? undefined : { type: "archivePending", archive: archive.name };
  }

  /**
   * Polls the archive until a check succeeds or the signal is aborted. Only checks that start after
   * the node has data count, because an earlier one could miss the key marker written by a peer
   * that started later.
   */
  async run(signal: AbortSignal): Promise<void> {
    const { loop, reports } = this.#parts;
    const archive = new BoundedArchive(this.#parts.archive, { clock: loop.clock, signal });
    while (!signal.aborted && !this.#isComplete) {
      try {
        const hasData = this.#hasData;
        this.#obstacle = await this.#check(archive, hasData);
        this.#isComplete = hasData;
        this.#listedAtMs = loop.clock.now();
        reports.end("access");
      } catch (error) {
        if (signal.aborted) return;
        const hint = isQuorateError(error) ? error.hint : undefined;
        this.#obstacle = { type: "archiveFailed", detail: messageOf(error), hint };
        reports.onFailure("access", error);
      }
      if (!this.#hasData) loop.scheduleTurn();
      if (!this.#isComplete) await sleep(loop.clock, REPEAT_MS, signal);
    }
  }

  get #hasData(): boolean {
    return this.#parts.loop.raft.status().lastIndex > 0;
  }

  async #check(archive: Archive, hasData: boolean): Promise<ArchiveWaitReason | undefined> {
    const { keyGuard } = this.#parts;
    const keyMarker = await keyGuard.check(archive);
    const mayNeedMarker = keyMarker === undefined && keyGuard.needsMarker(keyMarker);
    if (hasData && !mayNeedMarker) return undefined;
    for await (const _ of clusterIdsIn(archive)) {
      return hasData ? undefined : { type: "archiveUsed", archive: archive.name };
    }
    // Write the key marker to an unused archive now, in case the first leader doesn't have the key.
    if (mayNeedMarker) await keyGuard.mark(archive, keyMarker);
    return undefined;
  }
}

// Checks the archive when a node starts.
//
// A node with no data can't tell whether it's starting for the first time or has lost its disk.
// Only the archive can answer that, so the node refuses to bootstrap unless a recent listing showed
// that the archive has no clusters.
//
// A node that has data never waits for this check. It only runs it to report bad credentials early,
// which a follower otherwise wouldn't notice until it became leader. (With the `witness` option, it
// does wait for a different check. See witness/catch-up.ts.)

import { type Archive, isQuorateError, messageOf } from "@quorate/contracts";
import type { Loop } from "../loop/loop.ts";
import type { ArchiveWaitReason } from "../members/bootstrap/bootstrap.ts";
import { BoundedArchive } from "./bounded-archive.ts";
import { clusterIdsIn } from "./format/clusters.ts";
import { pause } from "./upload/pause.ts";
import type { Reports } from "./upload/reports.ts";

type Parts = { readonly loop: Loop; readonly archive: Archive; readonly reports: Reports };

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
   * Polls the archive until the node has data and a listing has succeeded, or until the signal is
   * aborted.
   */
  async run(signal: AbortSignal): Promise<void> {
    const { loop, reports } = this.#parts;
    const archive = new BoundedArchive(this.#parts.archive, { clock: loop.clock, signal });
    while (!signal.aborted && !this.#isComplete) {
      try {
        this.#obstacle = await this.#list(archive);
        this.#listedAtMs = loop.clock.now();
        reports.end("access");
      } catch (error) {
        if (signal.aborted) return;
        const hint = isQuorateError(error) ? error.hint : undefined;
        this.#obstacle = { type: "archiveFailed", detail: messageOf(error), hint };
        reports.onFailure("access", error);
      }
      if (!this.#hasData) loop.scheduleTurn();
      if (!this.#isComplete) await pause(loop.clock, REPEAT_MS, signal);
    }
  }

  get #hasData(): boolean {
    return this.#parts.loop.raft.status().lastIndex > 0;
  }

  get #isComplete(): boolean {
    const hasAccess = Number.isFinite(this.#listedAtMs) && this.#obstacle?.type !== "archiveFailed";
    return hasAccess && this.#hasData;
  }

  async #list(archive: BoundedArchive): Promise<ArchiveWaitReason | undefined> {
    if (this.#hasData) {
      // We only need to test access, so list a folder that's always empty to keep the request
      // cheap.
      for await (const _ of archive.list("access-check/")) break;
      return undefined;
    }
    for await (const _ of clusterIdsIn(archive)) {
      return { type: "archiveUsed", archive: archive.name };
    }
    return undefined;
  }
}

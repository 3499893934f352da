// Lists the archive after the start of a node.
//
// To an empty node, a lost disk looks like a first start. Only the archive shows the difference, so
// such a node bootstraps no cluster unless a recent listing has found none.
//
// A node with data never waits for the listing. It only reports wrong credentials, which a follower
// would otherwise notice when it becomes the leader.

import { type Archive, isQuorateError, messageOf } from "@quorate/contracts";
import type { Loop } from "../loop/loop.ts";
import type { ArchiveWaitReason } from "../members/bootstrap/bootstrap.ts";
import { BoundedArchive } from "./bounded-archive.ts";
import { clusterIdsIn } from "./format/clusters.ts";
import { pause } from "./upload/pause.ts";
import type { Reports } from "./upload/reports.ts";

type Parts = { readonly loop: Loop; readonly archive: Archive; readonly reports: Reports };

const REPEAT_MS = 5000;
/** An empty listing expires, because another cluster may begin to upload after it. */
const EMPTY_FOR_MS = 2 * REPEAT_MS;

export class StartCheck {
  readonly #parts: Parts;
  /** The result of the latest listing, unless the archive was empty. */
  #obstacle: ArchiveWaitReason | undefined;
  #listedAtMs = Number.NEGATIVE_INFINITY;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Why the archive does not permit an empty node to bootstrap a cluster now. */
  get waitReason(): ArchiveWaitReason | undefined {
    if (this.#obstacle !== undefined) return this.#obstacle;
    const { loop, archive } = this.#parts;
    const isRecent = loop.clock.now() - this.#listedAtMs < EMPTY_FOR_MS;
    return isRecent ? undefined : { type: "archivePending", archive: archive.name };
  }

  /** Resolves when the node has data and a listing has succeeded, or when the signal aborts. */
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
      // No object is in this folder, so the listing is short.
      for await (const _ of archive.list("access-check/")) break;
      return undefined;
    }
    for await (const _ of clusterIdsIn(archive)) {
      return { type: "archiveUsed", archive: archive.name };
    }
    return undefined;
  }
}

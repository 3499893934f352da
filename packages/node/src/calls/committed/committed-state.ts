// The state that every node derives from the log: the engines, the cached results, the revision
// and the time. No user code runs here. A node applies an effect batch by copying its bytes.

import type { EntryId } from "@quorate/contracts";
import type { Engine } from "@quorate/state";
import { type EffectBatch, DATABASE } from "../format/effect-batch.ts";
import { type BatchName, databaseFound, isSameName, versionUnknown } from "../format/entries.ts";
import { FragmentAssembler } from "../format/fragments.ts";
import { ResultCache } from "./result-cache.ts";

/** A restore skips at least this many revisions, because the lost cluster may have used them. */
const RESTORE_MARGIN = 2 ** 40;
/** Keeps revisions safe integers even if the clock is far in the future. */
const MAX_REVISION_BY_CLOCK = 2 ** 52;

/** The part of an engine that follows the log. */
export type CopyingEngine = Pick<Engine, "apply" | "confirm" | "restore">;

export class CommittedState<E extends CopyingEngine = Engine> {
  readonly engines: readonly E[];
  results: ResultCache = new ResultCache();
  readonly assembler: FragmentAssembler = new FragmentAssembler();
  lastBatch: BatchName = { term: 0, counter: 0 };
  revision = 0;
  elapsedMs = 0;
  /** The time of a restore whose `onRestore` has not taken effect yet, in ms since 1970. */
  restoredAt: number | undefined;

  constructor(engines: readonly E[]) {
    this.engines = engines;
  }

  /**
   * Returns false for a batch that every node must skip.
   *
   * The calls of a batch have run on the writes of its predecessor. Suppose that the proposal of
   * batch 1 is rejected, and batch 2 commits. Applying batch 2 would publish values that were
   * computed from writes that never took effect.
   */
  accepts({ name, predecessor }: EffectBatch, entry: EntryId): boolean {
    // A delayed proposal can reach Raft after its node was elected again. The `elapsedMs` of that
    // batch would be outdated.
    if (name.term !== entry.term) return false;
    return isSameName(predecessor, this.lastBatch);
  }

  /** Commits a batch whose writes are pending in the engines of this node. */
  confirm(batch: EffectBatch, entryId: EntryId): void {
    this.#advance(batch, entryId);
    for (const engine of this.engines) engine.confirm();
  }

  /** Commits a batch by copying its effects. Returns a promise only if an engine does. */
  apply(batch: EffectBatch, entryId: EntryId): Promise<void> | undefined {
    this.#advance(batch, entryId);
    let applying: Promise<void> | undefined;
    for (const [number, section] of batch.sections.entries()) {
      if (section.length === 0) continue;
      const engine = this.engines[number];
      if (engine === undefined && number === DATABASE) throw databaseFound("log");
      if (engine === undefined) throw versionUnknown(`effects for the engine ${number}`);
      // If an earlier engine is asynchronous, this engine waits for it.
      const applied = applying?.then(() => engine.apply(section)) ?? engine.apply(section);
      if (applied instanceof Promise) applying = applied;
    }
    return applying;
  }

  /**
   * Applies the first entry of a restored cluster.
   *
   * The lost cluster may have continued after the backup. So all sessions end, and the revision
   * jumps beyond those that the lost cluster may have used. The jump depends on the time, so that
   * two restores of one backup use different revisions.
   */
  restore(restoredAt: number): void {
    for (const session of this.results.sessions.keys()) this.results.end(session);
    const byClock = Math.min(restoredAt * 1000, MAX_REVISION_BY_CLOCK);
    // The revision of a cluster that was itself restored is near the clock, or ahead of it. With a
    // fixed jump from there, two restores of that cluster would use the same revisions.
    const missingMargins = Math.ceil((this.revision + RESTORE_MARGIN - byClock) / RESTORE_MARGIN);
    this.revision = byClock + Math.max(0, missingMargins) * RESTORE_MARGIN;
    this.restoredAt = restoredAt;
    this.assembler.discard();
  }

  #advance(batch: EffectBatch, entryId: EntryId): void {
    this.lastBatch = batch.name;
    this.revision = batch.revision;
    this.elapsedMs = batch.elapsedMs;
    if (batch.endsRestore) this.restoredAt = undefined;
    this.results.commit(batch.results, entryId, batch.elapsedMs);
  }
}

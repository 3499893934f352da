// The state that every node derives from the log: the engines, the result cache, the revision and
// the cluster time. No user code runs here, since applying an effect batch only involves copying
// its data.

import type { EntryId } from "@quorate/contracts";
import type { Engine } from "@quorate/state";
import { type EffectBatch, DATABASE } from "../format/effect-batch.ts";
import { type BatchName, databaseFound, isSameName, versionUnknown } from "../format/entries.ts";
import { FragmentAssembler } from "../format/fragments.ts";
import { ResultCache } from "./result-cache.ts";

/**
 * The minimum number of revisions to skip after a restore, since the original cluster may have used
 * them after the backup was taken.
 */
const RESTORE_MARGIN = 2 ** 40;
/** Keeps revisions within the safe integer range even if the clock is set far in the future. */
const MAX_REVISION_BY_CLOCK = 2 ** 52;

/** The subset of an engine that's needed to replay the log. */
export type CopyingEngine = Pick<Engine, "apply" | "confirm" | "restore">;

export class CommittedState<E extends CopyingEngine = Engine> {
  readonly engines: readonly E[];
  results: ResultCache = new ResultCache();
  readonly assembler: FragmentAssembler = new FragmentAssembler();
  lastBatch: BatchName = { term: 0, counter: 0 };
  revision = 0;
  elapsedMs = 0;
  /**
   * When the cluster was restored, in ms since the Unix epoch. Cleared once `onRestore` has taken
   * effect.
   */
  restoredAt: number | undefined;

  constructor(engines: readonly E[]) {
    this.engines = engines;
  }

  /**
   * Returns false if the batch must be skipped. Every node reaches the same decision.
   *
   * The calls in a batch were executed on top of the previous batch's writes. If the proposal for
   * batch 1 is rejected but batch 2 commits, applying batch 2 would expose values computed from
   * writes that never took effect.
   */
  accepts({ name, predecessor }: EffectBatch, entry: EntryId): boolean {
    // A delayed proposal can reach Raft after its node has been re-elected in a later term. Skip
    // the batch, because its `elapsedMs` would be stale.
    if (name.term !== entry.term) return false;
    return isSameName(predecessor, this.lastBatch);
  }

  /**
   * Commits a batch that this node executed itself, whose writes are already pending in its
   * engines.
   */
  confirm(batch: EffectBatch, entryId: EntryId): void {
    this.#advance(batch, entryId);
    for (const engine of this.engines) engine.confirm();
  }

  /**
   * Commits a batch by copying its effects into the engines. Runs synchronously unless an engine
   * returns a promise.
   */
  apply(batch: EffectBatch, entryId: EntryId): Promise<void> | undefined {
    this.#advance(batch, entryId);
    let applying: Promise<void> | undefined;
    for (const [number, section] of batch.sections.entries()) {
      if (section.length === 0) continue;
      const engine = this.engines[number];
      if (engine === undefined && number === DATABASE) throw databaseFound("log");
      if (engine === undefined) throw versionUnknown(`effects for engine ${number}`);
      // Apply the sections in order, waiting for any earlier engine that's asynchronous.
      const applied = applying?.then(() => engine.apply(section)) ?? engine.apply(section);
      if (applied instanceof Promise) applying = applied;
    }
    return applying;
  }

  /**
   * Applies the first entry of a cluster that was restored from a backup.
   *
   * The original cluster may have kept running after the backup was taken, so this ends all
   * sessions and advances the revision past any that it could have used. The new revision is based
   * on the time of the restore, so that restoring the same backup twice doesn't reuse revisions.
   */
  restore(restoredAt: number): void {
    for (const session of this.results.sessions.keys()) this.results.end(session);
    const byClock = Math.min(restoredAt * 1000, MAX_REVISION_BY_CLOCK);
    // If the cluster has been restored before, its revision is already close to or ahead of the
    // clock. Add whole margins to the clock value in that case, because a fixed jump from the
    // current revision would give two restores the same revisions.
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

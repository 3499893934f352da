// Monitors the database for operators. It provides the `database` field of the node status, and the
// conditions shown by `healthOf`, `quorate doctor` and the dashboard. It never affects the engine's
// behaviour.

import { type Clock, codeOf, type StoredSnapshot } from "@quorate/contracts";
import type { DatabaseStatus } from "@quorate/node";
import type { Condition } from "@quorate/raft";
import { ownerOfTicket } from "../engine/requests.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { PAGE_BYTES } from "../pages/page.ts";

export class DatabaseMonitor {
  /** Explains why the cluster doesn't have a database yet. */
  notCreated: Condition | undefined;
  /** See `DatabaseStatus.activeNodeId`. */
  activeNodeId: string | undefined;
  readonly #engine: SqlEngine;
  readonly #clock: Clock;
  #checkpoints = 0;
  #lastCheckpointMs: number | undefined;
  #isCheckpointPostponed = false;

  constructor(engine: SqlEngine, clock: Clock) {
    this.#engine = engine;
    this.#clock = clock;
  }

  /** Runs a checkpoint and records its outcome and duration. */
  async observe(checkpoint: () => Promise<StoredSnapshot>): Promise<StoredSnapshot> {
    const startMs = this.#clock.now();
    try {
      const stored = await checkpoint();
      this.#checkpoints += 1;
      this.#lastCheckpointMs = Math.round(this.#clock.now() - startMs);
      this.#isCheckpointPostponed = false;
      return stored;
    } catch (error) {
      this.#isCheckpointPostponed = codeOf(error) === "QUORATE_STORAGE_FULL";
      throw error;
    }
  }

  /**
   * Returns the database status. `waitingWrites` and `elapsedMs` are supplied by the call layer.
   */
  status(layer: { readonly waitingWrites: number; readonly elapsedMs: number }): DatabaseStatus {
    const { summary, unstoredFrames, lockHolder } = this.#engine;
    return {
      sizeBytes: summary.pageCount * PAGE_BYTES,
      walBytes: unstoredFrames * PAGE_BYTES,
      hash: summary.hash,
      checkpoints: this.#checkpoints,
      lastCheckpointMs: this.#lastCheckpointMs,
      transaction: lockHolder && {
        nodeId: ownerOfTicket(lockHolder.id).nodeId,
        openMs: Math.max(0, layer.elapsedMs - lockHolder.sinceMs),
      },
      waitingWrites: layer.waitingWrites,
      activeNodeId: this.activeNodeId,
    };
  }

  *conditions(): Generator<Condition> {
    if (this.#engine.isSuspended) {
      const detail =
        "the database has corrupted pages; this node can't run SQL until they are repaired";
      yield { code: "QUORATE_PAGE_CORRUPT", detail, rejectsWrites: true };
    }
    const code = "QUORATE_STORAGE_FULL";
    if (this.#engine.isWaitingForSpace) {
      const detail =
        "this node can't apply any more writes because the database disk is full or the " +
        "process is out of file descriptors";
      yield { code, detail, rejectsWrites: true };
    }
    // Only report the failure while a checkpoint is still due. Otherwise it won't be retried, and
    // the condition would never clear.
    if (this.#isCheckpointPostponed && this.#engine.isCheckpointDue) {
      const detail =
        "the Raft log and the WAL keep growing because there isn't enough disk space for a " +
        "checkpoint or the process is out of file descriptors";
      yield { code, detail };
    }
    if (this.notCreated !== undefined && !this.#engine.summary.catalog.isCreated) {
      yield this.notCreated;
    }
  }
}

// Detects when this node's storage files have been deleted, moved or replaced. Writes to those
// files can still succeed, but the entries and votes would be gone after a restart.
//
// When that happens, the node stops persisting anything (log-work.ts) and lets its peers take over
// (members/suspension/suspension.ts). It keeps running, because it may hold the only copy of the
// state.

import { isQuorateError, type LogStorage, type QuorateError } from "@quorate/contracts";
import { storageLost } from "../errors.ts";

type Store = Pick<LogStorage, "findLostFile">;

/**
 * Check less often when idle. An idle node isn't acknowledging anything, and frequent checks would
 * account for a tenth of its work.
 */
const checkEveryMs = { writing: 1000, idle: 3000 };

export class LostFiles {
  /**
   * The `QUORATE_STORAGE_LOST` error, once a file is lost. It's never cleared, even if the file
   * comes back, because writes have been dropped in the meantime.
   */
  error: QuorateError | undefined;
  #stores: readonly (Store | undefined)[];
  readonly #onLost: (error: QuorateError) => void;
  #checkedAtMs = Number.NEGATIVE_INFINITY;

  constructor(stores: readonly (Store | undefined)[], onLost: (error: QuorateError) => void) {
    this.#stores = stores;
    this.#onLost = onLost;
  }

  checkIfDue(nowMs: number, activity: keyof typeof checkEveryMs): void {
    if (nowMs < this.#checkedAtMs + checkEveryMs[activity]) return;
    this.#checkedAtMs = nowMs;
    this.check();
  }

  check(): void {
    for (const store of this.#stores) {
      const file = store?.findLostFile?.();
      if (file !== undefined) this.report(file);
    }
  }

  /** Stops checking, because a store deletes some of its own files when it closes. */
  stop(): void {
    this.#stores = [];
  }

  report(file: string): void {
    if (this.error !== undefined) return;
    this.error = storageLost(file);
    this.#onLost(this.error);
  }

  /**
   * Returns true if lost files could explain the failure. A busy store may hit an error on a
   * missing file before the next scheduled check notices.
   */
  explains(failure: unknown): boolean {
    if (isQuorateError(failure) && failure.code === "QUORATE_STORAGE_LOST") {
      this.report(String(failure.details["file"]));
    }
    this.check();
    return this.error !== undefined;
  }

  /**
   * Runs `work`, which depends on the stores. Rejects with `QUORATE_STORAGE_LOST` if any of their
   * files have been lost.
   */
  async guard<Result>(work: () => Promise<Result> | undefined): Promise<Result | undefined> {
    this.check();
    if (this.error !== undefined) throw this.error;
    try {
      return await work();
    } catch (failure) {
      throw this.explains(failure) ? this.error : failure;
    }
  }
}

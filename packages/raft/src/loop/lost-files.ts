// Notices that files of this node's stores were deleted, moved or replaced. Writes to them may
// still succeed, but the next start would lack those entries and votes.
//
// The node then stores nothing more (log-work.ts), and leaves the work to its peers
// (members/suspension/suspension.ts). It does not stop, because its state may be the only copy.

import { isQuorateError, type LogStorage, type QuorateError } from "@quorate/contracts";
import { storageLost } from "../errors.ts";

type Store = Pick<LogStorage, "findLostFile">;

/** An idle node acknowledges nothing, and frequent checks would be a tenth of its work. */
const checkEveryMs = { writing: 1000, idle: 3000 };

export class LostFiles {
  /** `QUORATE_STORAGE_LOST`. It stays even if the file returns, because writes were dropped. */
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

  /** A store that closes removes some of its files itself. */
  stop(): void {
    this.#stores = [];
  }

  report(file: string): void {
    if (this.error !== undefined) return;
    this.error = storageLost(file);
    this.#onLost(this.error);
  }

  /** Returns true if files are lost. A busy store may fail on them before the next check. */
  explains(failure: unknown): boolean {
    if (isQuorateError(failure) && failure.code === "QUORATE_STORAGE_LOST") {
      this.report(String(failure.details["file"]));
    }
    this.check();
    return this.error !== undefined;
  }

  /** Runs work that needs the stores. Rejects with `QUORATE_STORAGE_LOST` if files are lost. */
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

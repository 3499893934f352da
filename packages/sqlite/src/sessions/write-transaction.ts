// A session's write transaction, which runs on the leader. It notifies stray-writes.ts whenever
// it's idle and waiting for its caller.

import { codeOf } from "@quorate/contracts";
import type { CallOptions } from "@quorate/raft";
import type { StatementRouter } from "../calls/statement-router.ts";
import type { OpenTransaction } from "../calls/open-transaction.ts";
import type { StrayWrites } from "../calls/stray-writes.ts";
import type { Result, Statement } from "../sql/statement.ts";

/** Not safe for concurrent use: await each method call before making the next. */
export class WriteTransaction {
  /** True once a statement has been sent to the leader. */
  hasBegun = false;
  readonly #open: OpenTransaction;
  readonly #strayWrites: StrayWrites;
  readonly #client: string;
  #isLossReported = false;

  constructor(router: StatementRouter, bounds: CallOptions, client: string) {
    this.#open = router.begin(bounds, client);
    this.#strayWrites = router.strayWrites;
    this.#client = client;
    // Register the transaction now, because a stray write could arrive before the first statement
    // takes the lock.
    this.#strayWrites.onActive(this.#open, client);
    this.#strayWrites.onIdle(this.#open);
  }

  /** See `Step.version`. */
  get version(): string | undefined {
    return this.#open.version;
  }

  /**
   * True while this transaction is blocking other writes. This also becomes false if the caller
   * abandons the transaction.
   */
  get blocksWrites(): boolean {
    return this.#strayWrites.positionOfOpen(this.#open) !== undefined;
  }

  async execute(statements: readonly Statement[]): Promise<readonly Result[]> {
    this.hasBegun = true;
    this.#strayWrites.onActive(this.#open, this.#client);
    try {
      return await this.#open.execute(statements);
    } catch (error) {
      this.#isLossReported ||= codeOf(error) === "QUORATE_TRANSACTION_LOST";
      throw error;
    } finally {
      this.#strayWrites.onIdle(this.#open);
    }
  }

  commit(): Promise<void> {
    this.#strayWrites.onEnd(this.#open);
    return this.#open.commit();
  }

  async rollback(): Promise<void> {
    this.#strayWrites.onEnd(this.#open);
    try {
      await this.#open.rollback();
    } catch (error) {
      // Don't report a lost transaction twice. Tools roll back after an error, and throwing here
      // would replace the original error.
      if (!this.#isLossReported) throw error;
    }
  }
}

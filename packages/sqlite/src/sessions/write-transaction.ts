// A session's transaction on the leader. It tells stray-writes.ts when it waits for its caller.

import { codeOf } from "@quorate/contracts";
import type { CallOptions } from "@quorate/raft";
import type { StatementRouter } from "../calls/statement-router.ts";
import type { OpenTransaction } from "../calls/open-transaction.ts";
import type { StrayWrites } from "../calls/stray-writes.ts";
import type { Result, Statement } from "../sql/statement.ts";

/** Await each call of a method before the next one. */
export class WriteTransaction {
  /** True once a statement was sent. */
  hasBegun = false;
  readonly #open: OpenTransaction;
  readonly #strayWrites: StrayWrites;
  readonly #client: string;
  #isLossReported = false;

  constructor(router: StatementRouter, bounds: CallOptions, client: string) {
    this.#open = router.begin(bounds, client);
    this.#strayWrites = router.strayWrites;
    this.#client = client;
    // A stray write may come before the first statement, which takes the lock.
    this.#strayWrites.onActive(this.#open, client);
    this.#strayWrites.onIdle(this.#open);
  }

  /** See `Step.version`. */
  get version(): string | undefined {
    return this.#open.version;
  }

  /** True while other writes wait for this transaction. It ends if the caller forgets it. */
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
      // Tools roll back after an error. A second report of the loss would replace the first.
      if (!this.#isLossReported) throw error;
    }
  }
}

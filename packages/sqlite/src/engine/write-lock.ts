// The leader's write lock. SQLite has one writer, so an open transaction keeps all other writes
// waiting. The lock is not replicated: it ends with its leader.

import type { QuorateError, Random } from "@quorate/contracts";
import { transactionLost } from "../sql/errors.ts";
import type { Ticket } from "./requests.ts";

/** A holder that sends no request for this long loses the lock. */
export const IDLE_LIMIT_MS = 5000;
/** An import waits for checkpoints between its requests, and keeps no other writer waiting. */
export const IDLE_LIMIT_OF_IMPORT_MS = 60_000;
/** The number of ended holders that are remembered. */
const MAX_ENDED = 4096;

export type Holder = {
  readonly id: string;
  /**
   * Step 0 can run twice, on two leaders, and read different rows each time. The token makes the
   * later steps continue only the run whose rows the caller has received.
   */
  readonly token: number;
  /** The `elapsedMs` at which the holder has taken the lock. */
  readonly sinceMs: number;
  /** The `elapsedMs` at which the holder loses the lock. */
  deadlineMs: number;
  idleLimitMs: number;
  /** The time of the node's clock at which the last provisional request has ended. */
  idleSinceMs?: number;
  /** The last provisional request. A duplicate gets this completion. */
  last?: { readonly step: number; readonly completion: Uint8Array };
  /** See `Step.version`. */
  version?: string | undefined;
  /** The chunks of a payload that is not complete yet. */
  uploaded: Uint8Array[];
  /** The rest of the last response. */
  undelivered: Uint8Array;
  /** `aborted` if a failed statement has made SQLite roll the transaction back. */
  transaction: "none" | "open" | "aborted";
};

/** Creates the error for a holder that has lost the lock. */
export type Loss = () => QuorateError;

export class WriteLock {
  #holder: Holder | undefined;
  readonly #random: Random;
  /** Why each recent holder has lost the lock. A late copy of its step 0 must not take it again. */
  readonly #ended = new Map<string, Loss>();

  constructor(random: Random) {
    this.#random = random;
  }

  get holder(): Holder | undefined {
    return this.#holder;
  }

  /** True if a request can run only while no other caller has the lock. */
  isNeededBy(ticket: Ticket | undefined): boolean {
    if (ticket === undefined) return true;
    return ticket.step === 0 && ticket.id !== this.#holder?.id && !this.#ended.has(ticket.id);
  }

  /** Takes or keeps the lock for a request. Throws `QUORATE_TRANSACTION_LOST`. */
  use(ticket: Ticket, elapsedMs: number): Holder {
    if (this.#holder === undefined && this.isNeededBy(ticket)) {
      const token = 1 + Math.floor(this.#random() * 2 ** 48);
      const empty = { uploaded: [], undelivered: new Uint8Array(0), transaction: "none" as const };
      const times = { sinceMs: elapsedMs, deadlineMs: 0, idleLimitMs: IDLE_LIMIT_MS };
      this.#holder = { id: ticket.id, token, ...times, ...empty };
    }
    const holder = this.#holder;
    if (holder?.id !== ticket.id || (ticket.token !== 0 && ticket.token !== holder.token)) {
      throw this.#ended.get(ticket.id)?.() ?? transactionLost("the leader has changed");
    }
    holder.deadlineMs = elapsedMs + holder.idleLimitMs;
    return holder;
  }

  /** Frees the lock if `id` has it, and keeps `id` from taking it later. */
  end(id: string, loss: Loss): void {
    if (this.#holder?.id === id) this.#holder = undefined;
    if (this.#ended.has(id)) return;
    this.#ended.set(id, loss);
    if (this.#ended.size > MAX_ENDED) this.#ended.delete(this.#ended.keys().next().value ?? id);
  }
}

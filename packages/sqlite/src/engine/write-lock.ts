// The leader's write lock. SQLite only allows one writer, so an open transaction blocks all other
// writes. The lock isn't replicated, and is lost when the leader changes.

import type { QuorateError, Random } from "@quorate/contracts";
import { transactionLost } from "../sql/errors.ts";
import type { Ticket } from "./requests.ts";

/**
 * A lock holder that hasn't sent a request for this long loses the lock as soon as something else
 * is waiting for it. See start/holder-watch.ts.
 */
export const IDLE_LIMIT_MS = 5000;
/**
 * Imports get a longer idle limit, because they wait for checkpoints between requests and there are
 * no other writers to block.
 */
export const IDLE_LIMIT_OF_IMPORT_MS = 60_000;
/** How many former lock holders to remember. */
const MAX_ENDED = 4096;

export type Holder = {
  readonly id: string;
  /**
   * Step 0 can run on two different leaders and read different rows on each. The token ensures that
   * later steps only continue the attempt whose rows the caller actually received.
   */
  readonly token: number;
  /** When the lock was acquired, in terms of `elapsedMs`. */
  readonly sinceMs: number;
  /** The time since the last request finished, as counted by `HolderWatch`. */
  idleMs: number;
  idleLimitMs: number;
  /** The last provisional request and its completion, which is resent if a duplicate arrives. */
  last?: { readonly step: number; readonly completion: Uint8Array };
  /** See `Step.version`. */
  version?: string | undefined;
  /** The chunks received so far for a partially uploaded payload. */
  uploaded: Uint8Array[];
  /** The part of the last response that hasn't been downloaded yet. */
  undelivered: Uint8Array;
  /** `aborted` means that a statement failed and caused SQLite to roll back the transaction. */
  transaction: "none" | "open" | "aborted";
};

/** Creates the error that tells a former holder why it lost the lock. */
export type Loss = () => QuorateError;

export class WriteLock {
  #holder: Holder | undefined;
  readonly #random: Random;
  /**
   * Why each recent holder lost the lock. This also stops a delayed duplicate of step 0 from
   * acquiring the lock again.
   */
  readonly #ended = new Map<string, Loss>();

  constructor(random: Random) {
    this.#random = random;
  }

  get holder(): Holder | undefined {
    return this.#holder;
  }

  /** Returns true if a request has to wait until no one else holds the lock. */
  isNeededBy(ticket: Ticket | undefined): boolean {
    if (ticket === undefined) return true;
    return ticket.step === 0 && ticket.id !== this.#holder?.id && !this.#ended.has(ticket.id);
  }

  /**
   * Acquires or renews the lock for a request. Throws `QUORATE_TRANSACTION_LOST` if the ticket no
   * longer holds it.
   */
  use(ticket: Ticket, elapsedMs: number): Holder {
    if (this.#holder === undefined && this.isNeededBy(ticket)) {
      const token = 1 + Math.floor(this.#random() * 2 ** 48);
      const empty = { uploaded: [], undelivered: new Uint8Array(0), transaction: "none" as const };
      const times = { sinceMs: elapsedMs, idleMs: 0, idleLimitMs: IDLE_LIMIT_MS };
      this.#holder = { id: ticket.id, token, ...times, ...empty };
    }
    const holder = this.#holder;
    if (holder?.id !== ticket.id || (ticket.token !== 0 && ticket.token !== holder.token)) {
      throw this.#ended.get(ticket.id)?.() ?? transactionLost("the leader changed");
    }
    holder.idleMs = 0;
    return holder;
  }

  /** Releases the lock if `id` holds it, and prevents `id` from acquiring it in the future. */
  end(id: string, loss: Loss): void {
    if (this.#holder?.id === id) this.#holder = undefined;
    if (this.#ended.has(id)) return;
    this.#ended.set(id, loss);
    if (this.#ended.size > MAX_ENDED) this.#ended.delete(this.#ended.keys().next().value ?? id);
  }
}

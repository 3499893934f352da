// Confirms that this node is still the leader, in the same way as a linearizable read (thesis 6.4).

import type { Ready } from "@quorate/core";
import type { Loop } from "../../loop/loop.ts";

export class LeadershipChecks {
  readonly #loop: Loop;
  readonly #pending = new Map<number, (isLeader: boolean) => void>();
  #isClosed = false;

  constructor(loop: Loop) {
    this.#loop = loop;
  }

  /** Resolves to true if no leader had been elected for a later term by the time of the call. */
  async confirm(term: number): Promise<boolean> {
    const { raft, scheduleTurn } = this.#loop;
    if (raft.term !== term) return false;
    // Nobody else can be elected in a cluster of one, even while its node is shutting down.
    const voters = raft.configurationsInUse.flatMap(({ configuration }) => configuration.voters);
    if (voters.every((id) => id === raft.options.id)) return true;
    if (this.#isClosed || !raft.isLeader) return false;
    const read = raft.readIndex();
    if (!read.accepted) return false;
    scheduleTurn();
    return new Promise((resolve) => this.#pending.set(read.readId, resolve));
  }

  perform({ confirmedReads, rejectedReads }: Ready): void {
    if (this.#pending.size === 0) return;
    for (const { readId } of confirmedReads) this.#settle(readId, true);
    for (const { readId } of rejectedReads) this.#settle(readId, false);
  }

  close(): void {
    this.#isClosed = true;
    for (const readId of this.#pending.keys()) this.#settle(readId, false);
  }

  #settle(readId: number, isLeader: boolean): void {
    this.#pending.get(readId)?.(isLeader);
    this.#pending.delete(readId);
  }
}

// A replicated state whose log commits every entry at once. For tests of servers without Raft.

import { QuorateError, systemClock } from "@quorate/contracts";
import type { State, StateLimits } from "@quorate/state";
import { resolveLimits } from "@quorate/state/internal";
import {
  type CallOrigin,
  type CallResult,
  decodeCompletion,
  decodeRequest,
  resultOf,
} from "@quorate/state/protocol";
import { encodeEntry } from "../../src/calls/format/entries.ts";
import { withOrigin } from "../../src/calls/submission.ts";
import { ReplicatedState } from "../../src/state/replicated-state.ts";

/** The term of all entries. The first entry is the leader's barrier. */
const TERM = 2;

export class InstantState {
  readonly machine: ReplicatedState;
  #index = 0;

  constructor(state: State, limits: Partial<StateLimits> = {}) {
    this.machine = new ReplicatedState(state, {
      limits: resolveLimits(limits),
      clock: systemClock,
      wallClock: Date.now,
      random: Math.random,
      timeLimit: (run) => run(),
      onCommandFailed: () => {},
      onCondition: () => {},
    });
    this.machine.layer.connect({
      propose: (data) => this.#commit(data),
      activeMs: () => systemClock.now(),
      expectPause: () => {},
      notLeading: () => new QuorateError({ code: "QUORATE_NO_LEADER", message: "no leader" }),
      fail: (error) => {
        throw error;
      },
      maxCommandBytes: 4 * 1024 * 1024,
      maxUncommittedBytes: Infinity,
    });
    this.machine.layer.setRole(TERM);
  }

  /** The index of the last entry. The barrier counts from the start. */
  get index(): number {
    return Math.max(1, this.#index);
  }

  /** Like `StateNode.runRequest`, but resolves with the result alone. */
  runRequest(data: Uint8Array, origin?: CallOrigin): Promise<CallResult> {
    return new Promise((resolve, reject) => {
      this.machine.layer.submit({
        request: withOrigin(decodeRequest(data), origin),
        isCancelled: false,
        onResult: (end) => resolve(resultOf(decodeCompletion(end.completion), end, end.replayed)),
        onFailure: reject,
      });
    });
  }

  /** Commits the first entry of a cluster that was restored at this time, in ms since 1970. */
  restore(restoredAt: number): Promise<void> {
    return this.#commit(encodeEntry({ type: "restore", restoredAt }));
  }

  async #commit(data: Uint8Array): Promise<void> {
    // The leader does not expect an entry to be applied while it proposes the entry.
    await Promise.resolve();
    this.#index += 1;
    await this.machine.apply([{ index: this.#index, term: TERM, data }]);
  }
}

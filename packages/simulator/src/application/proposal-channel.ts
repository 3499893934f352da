// Passes the leader's proposals from the call layer to Raft, injecting faults along the way. The
// channel can stall, reject a proposal or report a timeout, but it never reorders proposals.

import { QuorateError } from "@quorate/contracts";
import type { Process } from "../ports/process.ts";
import type { SeededRandom } from "../world/random.ts";
import type { FaultInjector } from "./faults.ts";

type ChannelParts = {
  readonly process: Process;
  readonly faults: FaultInjector;
  readonly random: SeededRandom;
  /**
   * Returns true once the run is ending. From then on, proposals are dropped so that the nodes can
   * converge.
   */
  readonly isClosed: () => boolean;
};

export class ProposalChannel {
  readonly #parts: ChannelParts;
  /** Proposals queued behind a stall, oldest first. Undefined when the channel isn't stalled. */
  #stalled: (() => void)[] | undefined;

  constructor(parts: ChannelParts) {
    this.#parts = parts;
  }

  /**
   * Calls `propose` immediately, after a stall, or not at all, depending on which faults are
   * injected.
   */
  send<Result>(propose: () => Promise<Result>): Promise<Result> {
    const { process, faults, random, isClosed } = this.#parts;
    const { promise, resolve, reject } = Promise.withResolvers<Result>();
    const pass = (): void => {
      if (isClosed()) return;
      if (faults.strikes("rejectedProposal", random)) reject(rejected());
      else propose().then(resolve, reject);
    };
    if (this.#stalled === undefined && faults.strikes("stalledProposal", random)) this.#stall();
    if (faults.strikes("timedOutProposal", random)) {
      process.post(random.between(0, 5), () => reject(timedOut()));
    }
    if (this.#stalled === undefined) pass();
    else this.#stalled.push(pass);
    return promise;
  }

  #stall(): void {
    const { process, random } = this.#parts;
    const stalled: (() => void)[] = [];
    this.#stalled = stalled;
    process.post(random.heavyTail(100, 2000), () => {
      this.#stalled = undefined;
      for (const pass of stalled) pass();
    });
  }
}

function rejected(): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: "simulated: Raft rejected the proposal",
  });
}

function timedOut(): QuorateError {
  const message =
    "simulated: the proposal timed out before it was committed; its outcome is unknown";
  return new QuorateError({ code: "QUORATE_PROPOSAL_TIMEOUT", message });
}

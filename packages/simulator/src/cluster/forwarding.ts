// Proposes client commands with the `forward` option, and tracks which bundles each one ends up in
// when a follower forwards it to the leader.
//
// A proposal can be held back and bundled several times, and two proposals can contain the same
// bytes. To tell them apart we give each one a slightly different timeout, which a bundle carries
// along with the command.

import { isQuorateError, type Message, reasonOf } from "@quorate/contracts";
import { ENTRY_OVERHEAD_BYTES } from "@quorate/core/internal";
import type { Proposed } from "@quorate/raft";
import type { SimulatedNode } from "../builds/build.ts";
import { recordForwarding } from "../checkers/command-identity.ts";
import type { NodeSettings } from "../options/node-settings.ts";
import { bundleOf } from "../ports/wire.ts";
import type { SeededRandom } from "../world/random.ts";
import type { ReachedCounters } from "../world/reached.ts";

/**
 * How many microtask rounds to allow for a leader to send its response and for a follower to pass
 * it on.
 */
export const FORWARDING_HOPS = 12;

/** The difference between two proposals' timeouts. A billion steps add less than a millisecond. */
const TIMEOUT_STEP_MS = 2 ** -30;

type NewProposal = {
  readonly node: SimulatedNode<unknown, unknown, unknown>;
  readonly data: Uint8Array;
  readonly timeoutMs: number;
};

/** `bundle` is the latest one that the proposal was sent in. */
type Proposal = { readonly data: Uint8Array; bundle?: Bundle };

/** `endings` holds the outcomes seen so far for the proposals in the bundle. */
type Bundle = { readonly term: number; readonly endings: Set<Ending> };

type Ending = "committed" | "none" | "unknown";

export class Forwarding {
  readonly #reached: ReachedCounters;
  /**
   * Every proposal, keyed by its timeout. Finished proposals are kept too, so that the checkers
   * notice if a node forwards one after rejecting it.
   */
  readonly #proposals = new Map<number, Proposal>();
  #largestBytes = 0;

  constructor(reached: ReachedCounters) {
    this.#reached = reached;
  }

  propose({ node, data, timeoutMs }: NewProposal): Promise<Proposed<unknown>> {
    this.#largestBytes = Math.max(this.#largestBytes, data.byteLength);
    const proposal: Proposal = { data };
    const uniqueTimeoutMs = timeoutMs + this.#proposals.size * TIMEOUT_STEP_MS;
    this.#proposals.set(uniqueTimeoutMs, proposal);
    const proposed = node.propose(data, { forward: true, timeoutMs: uniqueTimeoutMs });
    const onCommitted = ({ term }: Proposed<unknown>): void => {
      // The terms differ if the bundle was rejected and the node then became the leader itself.
      this.#onEnd(proposal, term === proposal.bundle?.term ? "committed" : "none");
    };
    const onError = (error: unknown): void => {
      if (isQuorateError(error)) this.#onEnd(proposal, error.outcome, reasonOf(error));
    };
    proposed.then(onCommitted, onError);
    return proposed;
  }

  /** Must be called for every message that a process sends. */
  onSend(message: Message): void {
    const request = bundleOf(message);
    if (request === undefined) return;
    const bundle = { term: request.term, endings: new Set<Ending>() };
    for (const { timeoutMs, data: sent } of request.commands) {
      const proposal = this.#proposals.get(timeoutMs);
      if (proposal === undefined) continue;
      if (proposal.bundle !== undefined) {
        this.#reached.proposalsForwardedAgain += 1;
        this.#onEnd(proposal, "none");
      }
      proposal.bundle = bundle;
      recordForwarding({ proposed: proposal.data, sent });
    }
  }

  /**
   * Randomly limits a starting node to two uncommitted commands, so that as leader it will reject
   * part of a bundle.
   */
  narrow(settings: NodeSettings | undefined, random: SeededRandom): Partial<NodeSettings> {
    if (this.#largestBytes === 0 || random.chance(0.5)) return { ...settings };
    const maxUncommittedBytes = 2 * (this.#largestBytes + ENTRY_OVERHEAD_BYTES);
    return { ...settings, limits: { ...settings?.limits, maxUncommittedBytes } };
  }

  /** Counts the outcome of the proposal's latest attempt that was sent in a bundle, if any. */
  #onEnd(proposal: Proposal, ending: Ending, reason?: string): void {
    const reached = this.#reached;
    const endings = proposal.bundle?.endings;
    if (endings === undefined) return;
    if (ending === "committed") reached.proposalsForwarded += 1;
    if (ending === "unknown") reached.forwardedUnknown += 1;
    if (ending === "unknown" && reason === "resultLost") reached.forwardedInSnapshot += 1;
    if (ending === "unknown" || endings.has(ending)) return;
    endings.add(ending);
    if (endings.size > 1) reached.bundlesPartlyRejected += 1;
  }
}

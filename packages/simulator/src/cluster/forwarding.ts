// Proposes client commands with the `forward` option, and tracks which bundle each one ends up in
// when a follower forwards it to the leader.

import { isQuorateError, type Message, reasonOf } from "@quorate/contracts";
import { ENTRY_OVERHEAD_BYTES } from "@quorate/core/internal";
import type { Proposed } from "@quorate/raft";
import type { SimulatedNode } from "../builds/build.ts";
import { isSameBytes } from "../checkers/checker.ts";
import { recordForwarding } from "../checkers/command-identity.ts";
import type { NodeSettings } from "../options/node-settings.ts";
import type { Process } from "../ports/process.ts";
import { bundledCommandsOf } from "../ports/wire.ts";
import type { SeededRandom } from "../world/random.ts";
import type { ReachedCounters } from "../world/reached.ts";

/**
 * How many microtask rounds to allow for a leader to send its response and for a follower to pass
 * it on.
 */
export const FORWARDING_HOPS = 12;

type Proposal = {
  readonly node: SimulatedNode<unknown, unknown, unknown>;
  readonly process: Process;
  readonly data: Uint8Array;
  readonly timeoutMs: number;
};

type Ending = "committed" | "none" | "unknown";

export class Forwarding {
  readonly #reached: ReachedCounters;
  /** Proposals that have been made since their node's last turn, oldest first. */
  readonly #unsent = new Set<Proposal>();
  /** Maps each forwarded proposal to the outcomes seen so far for the proposals in its bundle. */
  readonly #endings = new WeakMap<Proposal, Set<Ending>>();
  #largestBytes = 0;

  constructor(reached: ReachedCounters) {
    this.#reached = reached;
  }

  propose(proposal: Proposal): Promise<Proposed<unknown>> {
    const { node, data, timeoutMs } = proposal;
    this.#largestBytes = Math.max(this.#largestBytes, data.byteLength);
    const proposed = node.propose(data, { forward: true, timeoutMs });
    this.#unsent.add(proposal);
    const onError = (error: unknown): void => {
      if (isQuorateError(error)) this.#onEnd(proposal, error.outcome, reasonOf(error));
    };
    proposed.then(() => this.#onEnd(proposal, "committed"), onError);
    return proposed;
  }

  /** Must be called for every message that a process sends. */
  onSend(sender: Process, message: Message): void {
    const commands = bundledCommandsOf(message);
    if (commands.length === 0) return;
    const endings = new Set<Ending>();
    for (const sent of commands) {
      const proposal = [...this.#unsent].find(
        ({ process, data }) => process === sender && isSameBytes(data, sent),
      );
      if (proposal === undefined) continue;
      this.#unsent.delete(proposal);
      this.#endings.set(proposal, endings);
      recordForwarding({ proposed: proposal.data, sent });
    }
  }

  /**
   * Forgets proposals that weren't bundled during the turn. Either they were made on the leader, or
   * their bundle was dropped.
   */
  afterTurn(process: Process): void {
    for (const proposal of this.#unsent) {
      if (proposal.process === process) this.#unsent.delete(proposal);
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

  #onEnd(proposal: Proposal, ending: Ending, reason?: string): void {
    const reached = this.#reached;
    this.#unsent.delete(proposal);
    const endings = this.#endings.get(proposal);
    if (endings === undefined) return;
    if (ending === "committed") reached.proposalsForwarded += 1;
    if (ending === "unknown") reached.forwardedUnknown += 1;
    if (ending === "unknown" && reason === "resultLost") reached.forwardedInSnapshot += 1;
    if (ending === "unknown" || endings.has(ending)) return;
    endings.add(ending);
    if (endings.size > 1) reached.bundlesPartlyRejected += 1;
  }
}

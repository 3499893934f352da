// Monitors the membership of this node and reports changes: it waits to be added, it was removed,
// or there is no leader and why.

import type { Clock } from "@quorate/contracts";
import type {
  AddressBook,
  MemberAddress,
  NodeEvent,
  NodeStatus,
  Notice,
  RaftNode,
} from "@quorate/node";
import { CommitHistory } from "./commit-history.ts";

export type MonitorParts = {
  readonly nodeId: string;
  readonly clock: Clock;
  readonly node: Pick<RaftNode<never, unknown, unknown>, "currentStatus" | "explain">;
  readonly addresses: AddressBook;
  readonly joins: boolean;
  readonly onNotice: (notice: Notice) => void;
};

/** Time without a leader until it is reported, in ms. An election takes much less. */
const leaderlessMs = 3000;
const answersWithinMs = 100;
/** Limit of different reasons to report while there is no leader. */
const maxReasons = 16;

/** Derives notices from the events of one node. */
export class MembershipMonitor {
  readonly commits: CommitHistory = new CommitHistory();
  readonly #parts: MonitorParts;
  #leaderlessSinceMs: number;
  readonly #reportedReasons = new Set<string>();
  #cancelTimer: (() => void) | undefined;
  #removed: string | undefined;
  #isWaiting: boolean;
  /** The newest configuration of the log does not contain this node; it may not be committed yet. */
  #isLeftOut: boolean;

  constructor(parts: MonitorParts) {
    const { node } = parts;
    this.#parts = parts;
    this.#leaderlessSinceMs = parts.clock.now();
    this.#isLeftOut = !isMember(node.currentStatus(), parts.nodeId);
    this.#isWaiting = parts.joins && this.#isLeftOut;
    if (this.#isWaiting) parts.onNotice({ type: "joining", detail: this.#howToAdd() });
  }

  /** Returns why this node is not part of the cluster, or why there is no leader; undefined without a problem. */
  explain(): string | undefined {
    if (this.#removed !== undefined) return this.#removed;
    if (this.#isWaiting) return this.#howToAdd();
    return this.#parts.node.currentStatus().leaderId === undefined
      ? this.#parts.node.explain()
      : undefined;
  }

  /** Listens to the node as long as it runs. */
  async follow(events: AsyncIterable<NodeEvent>): Promise<void> {
    for await (const event of events) this.onEvent(event);
  }

  onEvent(event: NodeEvent): void {
    const { clock } = this.#parts;
    switch (event.type) {
      case "commitAdvanced":
        this.commits.note(event.commitIndex, clock.now());
        return this.#checkRemoval();
      case "leaderChanged":
        this.#leaderlessSinceMs =
          event.leaderId === undefined ? clock.now() : Number.POSITIVE_INFINITY;
        if (event.leaderId === undefined) return;
        this.#reportedReasons.clear();
        return this.commits.forget();
      case "configurationChanged":
        return this.#onConfiguration();
      case "removed":
        return this.#onRemoved(`as of index ${event.index}`);
      case "electionStarted":
        if (clock.now() - this.#leaderlessSinceMs < leaderlessMs) return;
        // A missing leader is reported with a delay in which the peers can respond.
        this.#cancelTimer?.();
        this.#cancelTimer = clock.schedule(clock.now() + answersWithinMs, () => this.#onNoLeader());
        return;
      default:
    }
  }

  close(): void {
    this.#cancelTimer?.();
  }

  #onConfiguration(): void {
    this.#isLeftOut = !isMember(this.#parts.node.currentStatus(), this.#parts.nodeId);
    if (this.#isLeftOut) return this.#checkRemoval();
    this.#removed = undefined;
    if (!this.#isWaiting) return;
    this.#isWaiting = false;
    this.#parts.onNotice({
      type: "joined",
      detail: `${this.#parts.nodeId} is now a member of the cluster`,
    });
  }

  /** Checks the log: it contains the removal if this node led the change or received it in time. */
  #checkRemoval(): void {
    if (!this.#isLeftOut) return;
    const { configuration, configurationIndex, commitIndex } = this.#parts.node.currentStatus();
    if (configurationIndex > commitIndex || configuration.outgoing !== undefined) return;
    const names = [...configuration.voters, ...configuration.learners].join(", ");
    this.#onRemoved(`its members are ${names} since index ${configurationIndex}`);
  }

  #onRemoved(since: string): void {
    const { nodeId, onNotice } = this.#parts;
    if (this.#isWaiting) return;
    const detail = `${nodeId} was removed from the cluster: ${since}. Stop this node, or add it again.`;
    if (this.#removed === undefined) onNotice({ type: "removed", detail });
    this.#removed = detail;
  }

  #onNoLeader(): void {
    const { node, onNotice } = this.#parts;
    if (node.currentStatus().leaderId !== undefined) return;
    // Report each reason once, not once for each election.
    const detail = node.explain();
    const reason = detail.replaceAll(/\d+ ms|term \d+/g, "");
    if (this.#reportedReasons.has(reason) || this.#reportedReasons.size >= maxReasons) return;
    this.#reportedReasons.add(reason);
    onNotice({ type: "noLeader", detail });
  }

  #howToAdd(): string {
    const { nodeId, addresses } = this.#parts;
    const options = optionsFor(addresses.of(nodeId) ?? { http: "ADDRESS" });
    return `${nodeId} waits to be added to the cluster: quorate members add ${nodeId} ${options}`;
  }
}

function optionsFor({ peer, http, client }: MemberAddress): string {
  const known = { peer, http: http?.replace(/^http:\/\//, ""), client };
  return Object.entries(known)
    .flatMap(([name, address]) => (address === undefined ? [] : [`--${name} ${address}`]))
    .join(" ");
}

function isMember({ configuration }: NodeStatus, id: string): boolean {
  return configuration.voters.includes(id) || configuration.learners.includes(id);
}

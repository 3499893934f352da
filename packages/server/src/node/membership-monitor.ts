// Emits an event when this node's membership changes: when it's waiting to be added, when it joins
// and when it's removed.

import type { Clock } from "@quorate/contracts";
import { shellWord } from "@quorate/contracts/internal";
import type {
  AddressBook,
  DiagnosisLine,
  MemberAddress,
  NodeEvent,
  NodeStatus,
  ServerEvent,
  RaftNode,
} from "@quorate/raft";
import { plainLines } from "@quorate/raft/internal";

export type MonitorParts = {
  readonly clock: Clock;
  readonly node: Pick<RaftNode<never, unknown, unknown>, "currentStatus" | "diagnose">;
  readonly addresses: AddressBook;
  readonly onEvent: (event: ServerEvent) => void;
};

/**
 * How often to poll the status while there's no leader. Polling is needed because a node that isn't
 * allowed to campaign doesn't emit any events.
 */
const REVIEW_MS = 250;
const REVIEWED_EVENTS = new Set(["leaderChanged", "configurationChanged", "removed"]);

/** Derives membership events from a node's status. */
export class MembershipMonitor {
  readonly #parts: MonitorParts;
  /**
   * The last membership event emitted. Undefined if the node has been a member since it started.
   */
  #place: "joining" | "joined" | "removed" | undefined;
  #cancelTimer: (() => void) | undefined;
  #isClosed = false;

  constructor(parts: MonitorParts) {
    this.#parts = parts;
    this.#review();
  }

  /**
   * Explains why this node isn't a member or doesn't have a leader. Returns undefined if neither
   * applies.
   */
  diagnose(): readonly DiagnosisLine[] | undefined {
    const { node } = this.#parts;
    const status = node.currentStatus();
    if (status.isRemoved) return plainLines(this.#describeRemoval());
    if (status.isWaitingToBeAdded) return plainLines(this.#describeWaiting());
    return status.leaderId === undefined ? node.diagnose() : undefined;
  }

  /** Rechecks the node's membership after each relevant event, until the node stops. */
  async follow(events: AsyncIterable<NodeEvent>): Promise<void> {
    for await (const event of events) {
      if (REVIEWED_EVENTS.has(event.type)) this.#review();
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelTimer?.();
  }

  get #nodeId(): string {
    return this.#parts.node.currentStatus().id;
  }

  #review(): void {
    const { node, clock } = this.#parts;
    const status = node.currentStatus();
    this.#cancelTimer?.();
    if (this.#isClosed || status.state !== "running") return;
    this.#reviewPlace(status);
    const isOutside = this.#place === "joining" || this.#place === "removed";
    if (status.leaderId === undefined || isOutside) {
      this.#cancelTimer = clock.schedule(clock.now() + REVIEW_MS, () => this.#review());
    }
  }

  #reviewPlace(status: NodeStatus): void {
    if (status.isRemoved && status.isLeaving) return;
    if (status.isRemoved) {
      this.#changePlace("removed", this.#describeRemoval());
    } else if (status.isWaitingToBeAdded) {
      this.#changePlace("joining", this.#describeWaiting());
    } else if (this.#place !== undefined && isInLog(status)) {
      this.#changePlace("joined", `node "${status.id}" is now a member of the cluster`);
    }
  }

  #changePlace(type: "joining" | "joined" | "removed", detail: string): void {
    if (this.#place === type) return;
    this.#place = type;
    this.#parts.onEvent({ type, detail });
  }

  #describeRemoval(): string {
    const removal = `node "${this.#nodeId}" was removed from the cluster`;
    if (this.#isAddedByLeader) {
      return `${removal}. The leader will add it back unless the node is leaving`;
    }
    return `${removal}. Stop this node, or add it back by running \`${this.#commandToAdd()}\``;
  }

  #describeWaiting(): string {
    const waiting = `node "${this.#nodeId}" is waiting to be added to the cluster`;
    return this.#isAddedByLeader
      ? `${waiting} by the leader`
      : `${waiting}; to add it, run \`${this.#commandToAdd()}\``;
  }

  get #isAddedByLeader(): boolean {
    return this.#parts.node.currentStatus().desiredVoters !== undefined;
  }

  #commandToAdd(): string {
    const { addresses } = this.#parts;
    const nodeId = this.#nodeId;
    const flags = flagsFor(addresses.of(nodeId) ?? {});
    const operand = shellWord(nodeId, "operand");
    const words = nodeId.startsWith("-") ? [flags, operand] : [operand, flags];
    return `quorate members add ${words.join(" ")}`;
  }
}

/**
 * Builds the flags for `quorate members add`. The command requires `--http`, so a placeholder is
 * used if no HTTP address is configured.
 */
function flagsFor({ peer, http = "HOST:PORT", client }: MemberAddress): string {
  const known = { peer, http: http.replace(/^http:\/\//, ""), client };
  return Object.entries(known)
    .flatMap(([name, address]) =>
      address === undefined ? [] : [`--${name} ${shellWord(address, "value")}`],
    )
    .join(" ");
}

/**
 * Returns true if this node appears in a configuration that came from the log. An empty node's
 * initial configuration doesn't count, because it always includes the node itself.
 */
function isInLog({ id, configuration, configurationIndex }: NodeStatus): boolean {
  const isListed = configuration.voters.includes(id) || configuration.learners.includes(id);
  return isListed && configurationIndex > 0;
}

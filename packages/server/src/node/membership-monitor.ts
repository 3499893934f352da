// Emits an event when this node's membership changes: when it's waiting to be added, when it joins
// and when it's removed.

import type { Clock } from "@quorate/contracts";
import { shellWord } from "@quorate/contracts/internal";
import type {
  AddressBook,
  DiagnosisLine,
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
    const { node, addresses } = this.#parts;
    const status = node.currentStatus();
    if (status.isRemoved) return plainLines(describeRemoval(status, addresses));
    if (status.isWaitingToBeAdded) return plainLines(describeWaiting(status, addresses));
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
    const { addresses } = this.#parts;
    if (status.isRemoved && status.isLeaving) return;
    if (status.isRemoved) {
      this.#changePlace("removed", describeRemoval(status, addresses));
    } else if (status.isWaitingToBeAdded) {
      this.#changePlace("joining", describeWaiting(status, addresses));
    } else if (this.#place !== undefined && isInLog(status)) {
      this.#changePlace("joined", `node "${status.id}" is now a member of the cluster`);
    }
  }

  #changePlace(type: "joining" | "joined" | "removed", detail: string): void {
    if (this.#place === type) return;
    this.#place = type;
    this.#parts.onEvent({ type, detail });
  }
}

function describeRemoval({ id, desiredVoters }: NodeStatus, addresses: AddressBook): string {
  const removal = `node "${id}" was removed from the cluster`;
  return desiredVoters === undefined
    ? `${removal}. Stop this node, or add it back by running \`${commandToAdd(id, addresses)}\``
    : `${removal}. The leader will add it back unless the node is leaving`;
}

function describeWaiting({ id, desiredVoters }: NodeStatus, addresses: AddressBook): string {
  const waiting = `node "${id}" is waiting to be added to the cluster`;
  return desiredVoters === undefined
    ? `${waiting}; to add it, run \`${commandToAdd(id, addresses)}\``
    : `${waiting} by the leader`;
}

/** The command requires `--http`, so it gets a placeholder if no HTTP address is configured. */
function commandToAdd(id: string, addresses: AddressBook): string {
  const { peer, http = "HOST:PORT", client } = addresses.of(id) ?? {};
  const flags = Object.entries({ peer, http: http.replace(/^http:\/\//, ""), client }).flatMap(
    ([name, address]) => (address === undefined ? [] : `--${name} ${shellWord(address, "value")}`),
  );
  const operand = shellWord(id, "operand");
  const words = id.startsWith("-") ? [...flags, operand] : [operand, ...flags];
  return `quorate members add ${words.join(" ")}`;
}

/**
 * Returns true if this node appears in a configuration that came from the log. An empty node's
 * initial configuration doesn't count, because it always includes the node itself.
 */
function isInLog({ id, configuration, configurationIndex }: NodeStatus): boolean {
  const isListed = configuration.voters.includes(id) || configuration.learners.includes(id);
  return isListed && configurationIndex > 0;
}

// Stores the latest announcement of each process that has contacted this node.
//
// Several processes can claim one node id: a member and its replacement on an empty disk, or the
// members "n1" of two clusters. So announcements are stored by node id and incarnation, and no
// process can replace the announcement of another.

import type { NodeId } from "@quorate/core";
import { currentRun, stampOf } from "../identity/store-history.ts";
import type { Announcement } from "./announcement.ts";

/** Another process, with its latest announcement. Times are from this node's monotonic clock. */
export type Contact = {
  readonly nodeId: NodeId;
  readonly incarnation: string;
  readonly announcement: Announcement;
  /** The stamp that the process puts on its messages. */
  readonly stamp: number;
  /** The stamp of its preceding generation. Messages with that stamp are valid until `untilMs`. */
  readonly previous: { readonly stamp: number; readonly untilMs: number } | undefined;
  readonly receivedAtMs: number;
  /**
   * When the process last replied to an announcement of this node; -Infinity if never.
   *
   * Only a reply proves that the process is running now, at the address that this node uses. Any
   * other announcement may have been delayed.
   */
  readonly repliedAtMs: number;
};

export type ReceivedAnnouncement = Pick<Contact, "nodeId" | "incarnation" | "announcement"> & {
  readonly isReply: boolean;
};

/** How long a message or an announcement may be in flight. */
const MAX_DELAY_MS = 5000;
/** Remote hosts choose their own ids, so this table needs a bound. */
const MAX_NODE_IDS = 256;
const MAX_PROCESSES_PER_ID = 4;

export class Contacts {
  /** The most recent contact of each node id comes first. */
  readonly #byNodeId = new Map<NodeId, readonly Contact[]>();
  readonly #isMember: (id: NodeId) => boolean;

  constructor(isMember: (id: NodeId) => boolean) {
    this.#isMember = isMember;
  }

  /** Returns the updated contact, or undefined if a later announcement has arrived first. */
  record(
    { nodeId, incarnation, announcement, isReply }: ReceivedAnnouncement,
    nowMs: number,
  ): Contact | undefined {
    const all = this.of(nodeId);
    const replaced = all.find((contact) => contact.incarnation === incarnation);
    const run = currentRun(announcement.history);
    const isSameRun = replaced !== undefined && currentRun(replaced.announcement.history) === run;
    const earlier = isSameRun ? replaced : undefined;
    if (earlier !== undefined && isOvertaken(announcement, earlier, nowMs)) return undefined;
    const stamp = stampOf(announcement.history);
    const contact = {
      nodeId,
      incarnation,
      announcement,
      stamp,
      previous: earlier && previousStamp(earlier, announcement, nowMs),
      receivedAtMs: nowMs,
      repliedAtMs: isReply ? nowMs : (earlier?.repliedAtMs ?? Number.NEGATIVE_INFINITY),
    };
    const others = all.filter((other) => other !== replaced);
    this.#byNodeId.set(nodeId, [contact, ...others].slice(0, MAX_PROCESSES_PER_ID));
    if (this.#byNodeId.size > MAX_NODE_IDS) this.#forgetOneNonMember();
    return contact;
  }

  /** Returns the process that puts this stamp on its messages, if its announcement has arrived. */
  withStamp(nodeId: NodeId, stamp: number | undefined, nowMs: number): Contact | undefined {
    for (const contact of this.of(nodeId)) {
      const { previous } = contact;
      if (contact.stamp === stamp) return contact;
      if (previous !== undefined && previous.stamp === stamp && nowMs < previous.untilMs) {
        return contact;
      }
    }
    return undefined;
  }

  /** Returns the processes that claim a node id, the most recent contact first. */
  of(nodeId: NodeId): readonly Contact[] {
    return this.#byNodeId.get(nodeId) ?? [];
  }

  /** Returns the most recent contact of each node id. */
  latest(): readonly Contact[] {
    const latest: Contact[] = [];
    for (const [contact] of this.#byNodeId.values()) {
      if (contact !== undefined) latest.push(contact);
    }
    return latest;
  }

  filter(isWanted: (contact: Contact) => boolean): readonly Contact[] {
    const wanted: Contact[] = [];
    for (const contacts of this.#byNodeId.values()) wanted.push(...contacts.filter(isWanted));
    return wanted;
  }

  #forgetOneNonMember(): void {
    const oldest = [...this.#byNodeId.keys()].find((id) => !this.#isMember(id));
    if (oldest !== undefined) this.#byNodeId.delete(oldest);
  }
}

/**
 * True if a later announcement of the same run has arrived first.
 *
 * Sequence numbers are compared only for a while. A machine that was set back with its memory
 * repeats lower numbers, and its announcements must not be ignored for ever.
 */
function isOvertaken(
  announcement: Announcement,
  { announcement: known, receivedAtMs }: Contact,
  nowMs: number,
): boolean {
  const { generation } = announcement.history;
  if (generation !== known.history.generation) return generation < known.history.generation;
  return announcement.sequence <= known.sequence && nowMs - receivedAtMs < MAX_DELAY_MS;
}

function previousStamp(
  earlier: Contact,
  announcement: Announcement,
  nowMs: number,
): Contact["previous"] {
  if (earlier.stamp === stampOf(announcement.history)) return earlier.previous;
  // If the sender has changed its cluster id, its earlier messages were meant for another cluster.
  if (earlier.announcement.clusterId !== announcement.clusterId) return undefined;
  return { stamp: earlier.stamp, untilMs: nowMs + MAX_DELAY_MS };
}

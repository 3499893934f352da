// Keeps the latest announcement from each process that has contacted this node.
//
// Several processes can claim the same node ID, such as a member and its replacement on an empty
// disk, or the "n1" members of two different clusters. Announcements are therefore keyed by both
// node ID and incarnation, so that one process can't overwrite another's.

import type { Message } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import { currentRun, stampOf } from "../identity/store-history.ts";
import type { Announcement } from "./announcement.ts";

/**
 * A remote process and its latest announcement. Times are measured on this node's monotonic clock.
 */
export type Contact = {
  readonly nodeId: NodeId;
  readonly incarnation: string;
  readonly announcement: Announcement;
  /** The stamp that the process attaches to its messages. */
  readonly stamp: number;
  /**
   * The stamp from the process's previous generation, which remains valid until `untilMs` for
   * messages that are still in flight.
   *
   * Entries can take much longer on a slow link, and resending them would make their leader look
   * stuck. Append requests are therefore valid until `appendsUntilMs`, which moves forward while
   * other messages arrive with the current stamp. A leader ends that period by sending an append
   * request as soon as its stamp changes, because a reverted VM would use the previous stamp too.
   */
  readonly previous:
    | { readonly stamp: number; readonly untilMs: number; appendsUntilMs: number }
    | undefined;
  readonly receivedAtMs: number;
  /**
   * When the process last replied to one of our announcements, or -Infinity if it never has.
   *
   * Only a reply proves that the process is currently running at the address we use for it, because
   * any other announcement could have been delayed.
   */
  readonly repliedAtMs: number;
};

export type ReceivedAnnouncement = Pick<Contact, "nodeId" | "incarnation" | "announcement"> & {
  readonly isReply: boolean;
};

/** The longest we expect a message or announcement to be in flight. */
const MAX_DELAY_MS = 5000;
/**
 * Remote hosts choose their own IDs, so the contact table could grow without bound if it had no
 * limit.
 */
const MAX_NODE_IDS = 256;
const MAX_PROCESSES_PER_ID = 4;

export class Contacts {
  /** Each node ID's contacts, most recent first. */
  readonly #byNodeId = new Map<NodeId, readonly Contact[]>();
  readonly #isMember: (id: NodeId) => boolean;

  constructor(isMember: (id: NodeId) => boolean) {
    this.#isMember = isMember;
  }

  /**
   * Records an announcement and returns the updated contact, or undefined if a newer announcement
   * has already arrived.
   */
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

  /** Returns the process that sent a message, or undefined if its announcement hasn't arrived. */
  identify(
    { type, from, stamp }: Pick<Message, "type" | "from" | "stamp">,
    nowMs: number,
  ): Contact | undefined {
    const isAppend = type === "appendRequest";
    for (const contact of this.of(from)) {
      const { previous } = contact;
      if (contact.stamp === stamp && previous !== undefined && nowMs < previous.appendsUntilMs) {
        previous.appendsUntilMs = isAppend ? nowMs : nowMs + MAX_DELAY_MS;
      }
      if (contact.stamp === stamp) return contact;
      if (previous === undefined || previous.stamp !== stamp) continue;
      if (nowMs < previous.untilMs || (isAppend && nowMs < previous.appendsUntilMs)) return contact;
    }
    return undefined;
  }

  /** Returns the processes that claim a node ID, most recently heard from first. */
  of(nodeId: NodeId): readonly Contact[] {
    return this.#byNodeId.get(nodeId) ?? [];
  }

  /** Returns the most recent contact for each node ID. */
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
 * Returns true if a newer announcement from the same run has already arrived.
 *
 * Sequence numbers are only compared for a limited time. A VM that's reverted to a memory snapshot
 * reuses lower numbers, and we mustn't ignore its announcements forever.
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
  // If the sender has changed its cluster ID, its earlier messages were meant for a different
  // cluster, so stop accepting the old stamp.
  if (earlier.announcement.clusterId !== announcement.clusterId) return undefined;
  const untilMs = nowMs + MAX_DELAY_MS;
  return { stamp: earlier.stamp, untilMs, appendsUntilMs: announcement.isLeader ? untilMs : nowMs };
}

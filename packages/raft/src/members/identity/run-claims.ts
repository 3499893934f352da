// Decides whether a new run of a peer's store replaces the run that this node knows.
//
// A restart and a fresh copy of the directory send the same announcement. If this node stored the
// run of a copy, the healthy original would look like an older copy, and would stop for good. So:
//
// 1. A new run counts only when it replies. Announcements go to the address of the original for as
//    long as the original responds there.
// 2. Meanwhile, those announcements "contest" the known generation. An original that still runs
//    begins a new generation, which turns the copy into an older copy.
// 3. A broker delivers each announcement to both processes, so the original gets time for step 2.
// 4. A copy that stops before it has promised anything is forgotten, so its original can return.

import type { Message } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import type { Contacts, ReceivedAnnouncement } from "../announcements/contacts.ts";
import { findKnownStore, type KnownStore, type MetadataStore, withKnownStore } from "./metadata.ts";
import { continues, currentRun } from "./store-history.ts";

/**
 * - `accepted`: the sender speaks for its store.
 * - `contested`: the announcement is the first of a new run, and an announcement to the peer is due
 *   at once.
 * - `rejected`: the announcement was delayed, comes from an older copy, or its run does not count
 *   yet.
 */
type Verdict = "accepted" | "contested" | "rejected";

/** The claim of a new run to continue `predecessor`. */
type Claim = { readonly run: number; readonly predecessor: KnownStore; readonly sinceMs: number };

/**
 * How long an original has to respond to a contest over a broker. It must sync its disk for that.
 */
const CONTEST_MS = 1000;

export class RunClaims {
  isOverBroker = false;
  readonly #metadataStore: MetadataStore;
  readonly #contacts: Contacts;
  /** The latest claim to each node id. */
  readonly #claims = new Map<NodeId, Claim>();

  constructor(metadataStore: MetadataStore, contacts: Contacts) {
    this.#metadataStore = metadataStore;
    this.#contacts = contacts;
  }

  judge(received: ReceivedAnnouncement, nowMs: number): Verdict {
    const { nodeId, announcement, isReply } = received;
    const known = findKnownStore(this.#metadataStore.latest, received);
    if (known === undefined) return "accepted";
    if (!continues(announcement.history, known)) return "rejected";
    const run = currentRun(announcement.history);
    if (run === known.run) return "accepted";

    const earlier = this.#claims.get(nodeId);
    const isRepeated = earlier?.predecessor === known;
    const sinceMs = isRepeated ? earlier.sinceMs : nowMs;
    this.#forgetUnknownNodes();
    this.#claims.set(nodeId, { run, predecessor: known, sinceMs });
    const waitMs = this.isOverBroker && !this.#hasLeft(known) ? CONTEST_MS : 0;
    if (isReply && nowMs - sinceMs >= waitMs) return "accepted";
    return isRepeated ? "rejected" : "contested";
  }

  /** Returns the field `contestedMark` of an announcement to this peer. */
  contestedMark(id: NodeId): number | undefined {
    const predecessor = this.#claims.get(id)?.predecessor;
    return this.#metadataStore.latest.peers.find((known) => known === predecessor)?.mark;
  }

  /** Handles the last announcement of an older copy. */
  onCopyStopped(received: ReceivedAnnouncement): void {
    const { nodeId, announcement } = received;
    const metadata = this.#metadataStore.latest;
    const claim = this.#claims.get(nodeId);
    const run = currentRun(announcement.history);
    const wasAccepted = claim?.run === run && findKnownStore(metadata, received)?.run === run;
    if (!wasAccepted || announcement.hasPromised) return;
    this.#claims.delete(nodeId);
    this.#metadataStore.change(withKnownStore(metadata, claim.predecessor));
  }

  #hasLeft({ nodeId, run }: KnownStore): boolean {
    const contact = this.#contacts
      .of(nodeId)
      .find(({ announcement }) => currentRun(announcement.history) === run);
    return contact?.announcement.leaving !== undefined;
  }

  #forgetUnknownNodes(): void {
    const { peers } = this.#metadataStore.latest;
    for (const id of this.#claims.keys()) {
      if (!peers.some(({ nodeId }) => nodeId === id)) this.#claims.delete(id);
    }
  }
}

/** True for a message after which no earlier state of the sender's store may take part again. */
export function isPromise(message: Message): boolean {
  if (message.type === "appendResponse") return message.accepted;
  if (message.type === "voteResponse") return message.granted;
  return ["voteRequest", "appendRequest", "snapshotResponse"].includes(message.type);
}

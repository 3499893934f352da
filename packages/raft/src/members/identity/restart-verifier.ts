// Decides whether to accept a *claim*: the announcement of a new run of a peer's store.
//
// A restart and a fresh copy of the directory send the same announcement. If this node stored the
// run of a copy, the healthy original would look like an older copy, and would stop for good. So:
//
// 1. A claim is accepted only in a reply. A copy gets no announcement to reply to, because this
//    node keeps the original's address for as long as the original replies there.
// 2. Meanwhile, this node's announcements *contest* the stored generation: they name its mark. A
//    running original then begins a new generation, which turns the copy into an older copy.
// 3. A broker delivers each announcement to both processes, so the claim first waits for rule 2.
// 4. An accepted claim is undone if its process stops as an older copy before it has made a promise
//    (`makesPromise` below). The original can then return.

import type { Message } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import type { Contacts, ReceivedAnnouncement } from "../announcements/contacts.ts";
import { findKnownStore, type KnownStore, type MetadataStore, withKnownStore } from "./metadata.ts";
import { containsVersion, currentRun } from "./store-history.ts";

/**
 * - `accepted`: the sender counts as the process that owns its store.
 * - `contested`: the claim is new, so the announcement of rule 2 is due at once.
 * - `rejected`: the announcement is late, is from an older copy, or has a claim that must wait.
 */
type RestartVerdict = "accepted" | "contested" | "rejected";

/** `predecessor` is the version of the store that this node had stored before the claim. */
type Restart = { readonly run: number; readonly predecessor: KnownStore; readonly sinceMs: number };

/** Rule 3. The time in which an original must sync a new generation, and announce it. */
const CONTEST_WINDOW_MS = 1000;

export class RestartVerifier {
  usesBroker = false;
  readonly #metadataStore: MetadataStore;
  readonly #contacts: Contacts;
  /** The latest claim to each node id. */
  readonly #restarts = new Map<NodeId, Restart>();

  constructor(metadataStore: MetadataStore, contacts: Contacts) {
    this.#metadataStore = metadataStore;
    this.#contacts = contacts;
  }

  check(received: ReceivedAnnouncement, nowMs: number): RestartVerdict {
    const { nodeId, announcement, isReply } = received;
    const known = findKnownStore(this.#metadataStore.latest, received);
    if (known === undefined) return "accepted";
    if (!containsVersion(announcement.history, known)) return "rejected";
    const run = currentRun(announcement.history);
    if (run === known.run) return "accepted";

    const earlier = this.#restarts.get(nodeId);
    const isRepeated = earlier?.predecessor === known;
    const sinceMs = isRepeated ? earlier.sinceMs : nowMs;
    this.#forgetUnknownNodes();
    this.#restarts.set(nodeId, { run, predecessor: known, sinceMs });
    const waitMs = this.usesBroker && !this.#hasLeft(known) ? CONTEST_WINDOW_MS : 0;
    if (isReply && nowMs - sinceMs >= waitMs) return "accepted";
    return isRepeated ? "rejected" : "contested";
  }

  /** Rule 2. Returns the mark of the stored generation while a claim to this peer's id waits. */
  contestedMark(id: NodeId): number | undefined {
    const predecessor = this.#restarts.get(id)?.predecessor;
    return this.#metadataStore.latest.peers.find((known) => known === predecessor)?.mark;
  }

  /** Rule 4. Handles the announcement with which an older copy reports that it stops. */
  onOlderCopyStopped(received: ReceivedAnnouncement): void {
    const { nodeId, announcement } = received;
    const metadata = this.#metadataStore.latest;
    const restart = this.#restarts.get(nodeId);
    const run = currentRun(announcement.history);
    const wasAccepted = restart?.run === run && findKnownStore(metadata, received)?.run === run;
    if (!wasAccepted || announcement.hasPromised) return;
    this.#restarts.delete(nodeId);
    this.#metadataStore.change(withKnownStore(metadata, restart.predecessor));
  }

  #hasLeft({ nodeId, run }: KnownStore): boolean {
    const contact = this.#contacts
      .of(nodeId)
      .find(({ announcement }) => currentRun(announcement.history) === run);
    return contact?.announcement.leaving !== undefined;
  }

  #forgetUnknownNodes(): void {
    const { peers } = this.#metadataStore.latest;
    for (const id of this.#restarts.keys()) {
      if (!peers.some(({ nodeId }) => nodeId === id)) this.#restarts.delete(id);
    }
  }
}

/** True if the sender votes, leads, or acknowledges data. Its store must never forget that. */
export function makesPromise(message: Message): boolean {
  if (message.type === "appendResponse") return message.accepted;
  if (message.type === "voteResponse") return message.granted;
  return ["voteRequest", "appendRequest", "snapshotResponse"].includes(message.type);
}

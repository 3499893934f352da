// Decides whether to believe a peer that appears to have restarted.
//
// A real restart and a fresh clone both announce a new run of a store that we already know. If we
// saved the clone's run, the healthy original would look like an older copy and stop permanently.
// We prevent that in four steps:
//
// 1. We only accept a new run when it replies to us. We keep sending to the original's address for
//    as long as it responds there, so a clone never gets anything to reply to.
// 2. In the meantime we *contest* the restart, by putting the mark of the last generation we saved
//    in our announcements. If the original is still running, it responds by starting a new
//    generation, which turns the clone into an older copy.
// 3. A broker delivers our announcements to both processes, so the clone can reply too. In that
//    case we give the original time to complete step 2 before we accept the restart.
// 4. If an accepted process stops as an older copy before it has promised anything (see
//    `makesPromise`), we roll back to the previous run so that the original can return.

import type { Message } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import type { Contacts, ReceivedAnnouncement } from "../announcements/contacts.ts";
import { findKnownStore, type KnownStore, type MetadataStore, withKnownStore } from "./metadata.ts";
import { containsVersion, currentRun } from "./store-history.ts";

/**
 * - `accepted`: we treat the sender as the rightful owner of its store.
 * - `contested`: this is a new restart, so the caller should announce immediately (step 2).
 * - `rejected`: the announcement is delayed, comes from an older copy, or belongs to a restart
 *   that's still contested.
 */
type RestartVerdict = "accepted" | "contested" | "rejected";

/** `predecessor` is the version of the peer's store that we had saved before the restart. */
type Restart = { readonly run: number; readonly predecessor: KnownStore; readonly sinceMs: number };

/** How long the original has to fsync and announce a new generation over a broker (step 3). */
const CONTEST_WINDOW_MS = 1000;

export class RestartVerifier {
  usesBroker = false;
  readonly #metadataStore: MetadataStore;
  readonly #contacts: Contacts;
  /** The most recent restart seen for each node ID. */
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

  /** Returns the mark to send to this peer while its restart is contested (step 2). */
  contestedMark(id: NodeId): number | undefined {
    const predecessor = this.#restarts.get(id)?.predecessor;
    return this.#metadataStore.latest.peers.find((known) => known === predecessor)?.mark;
  }

  /**
   * Handles an older copy's last announcement, and rolls back its restart if that's safe (step 4).
   */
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

/**
 * True if sending this message means voting, leading or acknowledging data. Raft's safety depends
 * on the sender's store never forgetting that it did so.
 */
export function makesPromise(message: Message): boolean {
  if (message.type === "appendResponse") return message.accepted;
  if (message.type === "voteResponse") return message.granted;
  return ["voteRequest", "appendRequest", "snapshotResponse"].includes(message.type);
}

// Decides whether a message from another process may reach this node's core or its calls.
//
// The decision depends on the announcement that has the stamp of the message, and not on
// connections. So it works for every transport, and for a virtual machine that is set back to an
// earlier state while its connections stay open.

import type { Message } from "@quorate/contracts";
import { areSameInitialVoters } from "../bootstrap/bootstrap.ts";
import type { Identity } from "../identity/identity.ts";
import { findKnownStore, type MetadataStore } from "../identity/metadata.ts";
import { currentRun } from "../identity/store-history.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";
import type { Contact } from "./contacts.ts";
import { initialVotersOf } from "./announcement.ts";

/**
 * - `accept`: the message is handled.
 * - `needsDisk`: the message may be accepted as soon as a write of the metadata is complete.
 * - `needsAnnouncement`: the message may be accepted after an exchange of announcements.
 * - `reject`: the message is dropped. An announcement tells its sender why.
 */
export type Admission = "accept" | "needsDisk" | "needsAnnouncement" | "reject";

export type Receiver = {
  readonly identity: Identity;
  readonly metadataStore: MetadataStore;
  readonly peers: PeerRegistry;
};

const voteMessages = new Set<Message["type"]>([
  "preVoteRequest",
  "preVoteResponse",
  "voteRequest",
  "voteResponse",
]);

/** `sender` is undefined if no announcement with the stamp of the message was accepted. */
export function admissionOf(
  message: Message,
  sender: Contact | undefined,
  { identity, metadataStore, peers }: Receiver,
): Admission {
  if (sender === undefined) return "needsAnnouncement";
  const { clusterId } = identity;
  if (clusterId === undefined) return "needsDisk";
  if (
    sender.announcement.clusterId !== clusterId &&
    !isOfFirstElection(message, sender, identity)
  ) {
    return identity.hasData ? "reject" : "needsAnnouncement";
  }
  // A removed node must not disrupt elections (thesis 4.2.3). But a node with a later
  // configuration may be a new member that this node's log does not contain yet (thesis 4.1).
  const mayBeMember =
    peers.isMember(sender.nodeId) ||
    sender.announcement.configurationIndex > peers.oldestConfigurationIndex;
  if (!mayBeMember) return "reject";
  // The sender's current run must be on this node's disk first. Then this node can detect any older
  // copy of the sender's store, even after its own crash.
  const stored = findKnownStore(metadataStore.durable, sender);
  if (stored?.run === currentRun(sender.announcement.history)) return "accept";
  return metadataStore.latest === metadataStore.durable ? "needsAnnouncement" : "needsDisk";
}

/** True for a vote between initial voters, which have no common cluster id until one has won. */
function isOfFirstElection(
  message: Message,
  { announcement }: Contact,
  identity: Identity,
): boolean {
  if (identity.stage !== "bootstrap" || announcement.stage !== "bootstrap") return false;
  return (
    voteMessages.has(message.type) &&
    areSameInitialVoters(initialVotersOf(announcement), identity.listedVoters)
  );
}

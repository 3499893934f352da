// Decides whether to admit a message from another process, before it reaches the Raft core or this
// node's call handling.
//
// The decision is based on the announcement that matches the message's stamp rather than on the
// connection it arrived over. That way it works with any transport, and even when a VM is reverted
// to an earlier state while its connections stay open.

import type { Message } from "@quorate/contracts";
import { areSameInitialVoters } from "../bootstrap/bootstrap.ts";
import type { Identity } from "../identity/identity.ts";
import { findKnownStore, type MetadataStore } from "../identity/metadata.ts";
import { currentRun } from "../identity/store-history.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";
import type { Contact } from "./contacts.ts";
import { initialVotersOf } from "./announcement.ts";

/**
 * - `accept`: handle the message.
 * - `needsDisk`: check the message again once the pending metadata write has finished.
 * - `needsAnnouncement`: check the message again after exchanging announcements with its sender.
 * - `reject`: drop the message. An announcement will tell the sender why.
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

/**
 * Decides whether to admit a message. `sender` is undefined if the message's stamp doesn't match
 * any accepted announcement.
 */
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
  // Reject non-members so that a removed node can't disrupt elections (thesis 4.2.3). Make an
  // exception for a sender with a newer configuration, since it may be a new member that isn't in
  // our log yet (thesis 4.1).
  const mayBeMember =
    peers.isMember(sender.nodeId) ||
    sender.announcement.configurationIndex > peers.oldestConfigurationIndex;
  if (!mayBeMember) return "reject";
  // Don't admit the message until the sender's current run is on our disk, so that we can still
  // detect an older copy of its store after we crash.
  const stored = findKnownStore(metadataStore.durable, sender);
  if (stored?.run === currentRun(sender.announcement.history)) return "accept";
  return metadataStore.latest === metadataStore.durable ? "needsAnnouncement" : "needsDisk";
}

/**
 * Returns true for a vote message between initial voters, which don't share a cluster ID until one
 * of them wins the first election.
 */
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

// Decides whether a message from another process may reach this node's core or its calls. The
// decision is made for each message, from the stamp that links it to a hello. It does not depend on
// connections, so it holds for every transport, and for a machine that is set back while it runs.

import type { Message } from "@quorate/contracts";
import type { Contact } from "./contacts.ts";
import { areSameFounders } from "../forming/forming.ts";
import { foundersOf } from "./hello.ts";
import type { Identity } from "../identity/identity.ts";
import { findKnownStore, type Notebook } from "../identity/notes.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";
import { currentRun } from "../identity/store-history.ts";

/**
 * - `accept`: the message is handled.
 * - `needsDisk`: the message may be accepted as soon as a write of the notes is complete.
 * - `needsHello`: the message may be accepted after an exchange of hellos.
 * - `refuse`: the message is dropped. A hello tells its sender why.
 */
export type Admission = "accept" | "needsDisk" | "needsHello" | "refuse";

export type Receiver = {
  readonly identity: Identity;
  readonly notebook: Notebook;
  readonly peers: PeerRegistry;
};

const voteMessages = new Set<Message["type"]>([
  "preVoteRequest",
  "preVoteResponse",
  "voteRequest",
  "voteResponse",
]);

/** `sender` is undefined if no hello with the stamp of the message was accepted. */
export function admissionOf(
  message: Message,
  sender: Contact | undefined,
  { identity, notebook, peers }: Receiver,
): Admission {
  if (sender === undefined) return "needsHello";
  // A majority with an ephemeral member can lose a write that members with disks have acknowledged.
  if (sender.hello.isEphemeral !== identity.isEphemeral) return "refuse";
  const { clusterId } = identity;
  if (clusterId === undefined) return "needsDisk";
  if (sender.hello.clusterId !== clusterId && !isOfFirstElection(message, sender, identity)) {
    return identity.hasData ? "refuse" : "needsHello";
  }
  // A removed server must not disrupt elections (thesis 4.2.3). A server with a later configuration
  // may be a new member that this node's log does not have yet (thesis 4.1).
  const mayBeMember =
    peers.isMember(sender.nodeId) || sender.hello.configurationIndex > peers.committedIndex;
  if (!mayBeMember) return "refuse";
  // Before this node takes part in anything with a run of the sender, it stores that run. It can
  // then recognise every older copy of the sender's store, even after a crash.
  const stored = findKnownStore(notebook.durable, sender);
  if (stored?.run === currentRun(sender.hello.history)) return "accept";
  return notebook.latest === notebook.durable ? "needsHello" : "needsDisk";
}

/** The founders of a new cluster have no common id until one of them has won. */
function isOfFirstElection(message: Message, { hello }: Contact, identity: Identity): boolean {
  if (identity.stage !== "forming" || hello.stage !== "forming") return false;
  return voteMessages.has(message.type) && areSameFounders(foundersOf(hello), identity.listed);
}

// Sends this node's announcements and handles incoming ones. See announcement.ts for what they
// contain and timer.ts for when they're sent.

import type { Random } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import { incarnationOf } from "@quorate/core/internal";
import { storeOutdated } from "../../errors.ts";
import type { Loop } from "../../loop/loop.ts";
import type { AutomaticChanges } from "../changes/automatic-changes.ts";
import type { Duplicates } from "../conditions/duplicates.ts";
import { peerWasOlderCopy } from "../conditions/messages.ts";
import { isOfOtherCluster } from "../conditions/other-clusters.ts";
import type { Suspension } from "../suspension/suspension.ts";
import type { Identity } from "../identity/identity.ts";
import { findKnownStore, type MetadataStore, withKnownStore } from "../identity/metadata.ts";
import { containsVersion, currentRun, versionOf } from "../identity/store-history.ts";
import type { RestartVerifier } from "../identity/restart-verifier.ts";
import type { Peer, PeerRegistry } from "../peers/peer-registry.ts";
import {
  decodeAnnouncement,
  type Announcement,
  type Introduction,
  isSameIntroduction,
  encodeAnnouncement,
  MAX_LISTED,
} from "./announcement.ts";
import type { Contact, Contacts, ReceivedAnnouncement } from "./contacts.ts";
import { RETRY_MS } from "./timer.ts";
import type { Received } from "./waiting-messages.ts";

type Dependencies = {
  readonly loop: Loop;
  readonly incarnation: string;
  /** The `advertise.version` option. */
  readonly version: string | undefined;
  readonly random: Random;
  readonly identity: Identity;
  readonly metadataStore: MetadataStore;
  readonly contacts: Contacts;
  readonly duplicates: Duplicates;
  readonly restartVerifier: RestartVerifier;
  readonly suspension: Suspension;
  readonly peers: PeerRegistry;
  /**
   * True when using `peers` or a broker, in which case announcements also include non-members'
   * addresses.
   */
  readonly usesDiscovery: boolean;
  readonly changes: AutomaticChanges;
  /**
   * Returns the highest term that the core has sent. Announcements use this because the current
   * term may not be durable yet.
   */
  readonly sentTerm: () => number;
  readonly hasAdmittedMessage: () => boolean;
  /** See `Announcement.hasPromised`. */
  readonly hasPromised: () => boolean;
};

export class AnnouncementExchange {
  readonly #dependencies: Dependencies;
  /**
   * Chosen at random so that a reply meant for an earlier run of this node isn't mistaken for a
   * reply to this run.
   */
  readonly #firstSequence: number;
  #nextSequence: number;
  /** The latest sequence number from each peer that's waiting for a reply. */
  readonly #owedReplies = new Map<NodeId, number>();
  /** The introduction we last sent, used to detect changes. */
  #announced: Introduction | undefined;
  #isOlderCopy = false;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.#firstSequence = Math.floor(dependencies.random() * 2 ** 48);
    this.#nextSequence = this.#firstSequence;
  }

  /**
   * Handles an incoming announcement. Throws `QUORATE_STORE_OUTDATED` if it proves that our store
   * is an older copy.
   */
  receive(message: Received & { readonly type: "announcement" }, nowMs: number): void {
    const { loop, identity, metadataStore, peers } = this.#dependencies;
    const { from: nodeId, incarnation } = message;
    const announcement = decodeAnnouncement(message.data);
    if (announcement === undefined) {
      const detail = "its announcement is malformed, so it probably runs an incompatible version";
      const code = "QUORATE_DECODE_FAILED";
      loop.publish({ type: "garbageReceived", from: nodeId, peer: nodeId, code, detail });
      return;
    }
    const peer = peers.keep(nodeId, nowMs);
    if (peer === undefined) return;
    const { replyTo = -1 } = announcement;
    const isReply = replyTo >= this.#firstSequence && replyTo < this.#nextSequence;
    if (announcement.wantsReply) this.#owedReplies.set(nodeId, announcement.sequence);
    if (isReply) {
      peer.announcementTimer.onReply(replyTo, nowMs);
      peer.route.onReply();
    }
    const received = { nodeId, incarnation, announcement, isReply };
    if (identity.hasData && isOfOtherCluster(announcement, metadataStore.durable.clusterId)) {
      this.#onForeignNode(peer, received, nowMs);
      return;
    }
    identity.onContest(announcement.contestedMark);
    // Verify the sender first. A sender that's itself a copy may report a version it saw from a
    // copy of our store, which would make this node stop even though it's the original.
    if (!this.#checkSender(peer, received, nowMs)) return;
    if (!this.#namesForgottenVersion(announcement)) {
      this.#onAccepted(peer, received, nowMs);
      return;
    }
    // Any process can send an announcement, so only stop once the peer has confirmed the version in
    // a reply.
    if (isReply) this.#stopAsOlderCopy(message, nowMs);
    peer.announcementTimer.sendSoon(nowMs);
  }

  /** Tells every peer that this node is stopping because its store is an older copy. */
  announceOlderCopy(nowMs: number): void {
    const { identity, peers } = this.#dependencies;
    this.#isOlderCopy = true;
    for (const peer of peers.all()) this.#sendTo(peer, identity.introduction(), nowMs);
  }

  /**
   * Sends any announcements that are due, including replies, retries and changes to this node's
   * state.
   */
  send(nowMs: number): void {
    const { identity, peers, changes, suspension } = this.#dependencies;
    if (suspension.isQuarantined) return;
    const introduction = { ...identity.introduction(), ...changes.introduction() };
    const hasChanged =
      this.#announced === undefined || !isSameIntroduction(introduction, this.#announced);
    this.#announced = introduction;
    for (const { announcementTimer, route } of peers.all()) {
      if (hasChanged) announcementTimer.sendNow(nowMs);
      if (announcementTimer.waitingSinceMs !== undefined) {
        route.onSilence(announcementTimer.waitingSinceMs, nowMs);
      }
    }
    peers.updateTransport();
    for (const peer of peers.all()) {
      const isDue = nowMs >= peer.announcementTimer.dueAtMs || this.#owedReplies.has(peer.id);
      if (isDue) this.#sendTo(peer, introduction, nowMs);
    }
    this.#owedReplies.clear();
  }

  /** Returns the time at which {@link send} next needs to be called. */
  nextDeadline(): number {
    let deadlineMs = Number.POSITIVE_INFINITY;
    if (this.#dependencies.suspension.isQuarantined) return deadlineMs;
    for (const { announcementTimer } of this.#dependencies.peers.all()) {
      deadlineMs = Math.min(deadlineMs, announcementTimer.dueAtMs);
    }
    return deadlineMs;
  }

  /**
   * Records a node from another cluster so that we can reply to it and raise a condition. Anything
   * it reports about stores and members is ignored.
   */
  #onForeignNode({ route }: Peer, received: ReceivedAnnouncement, nowMs: number): void {
    const { contacts, peers } = this.#dependencies;
    contacts.record(received, nowMs);
    if (peers.isMember(received.nodeId)) return;
    route.learn("announced", peers.peerAddressOf(received.announcement.address));
  }

  /**
   * Returns true if the sender has seen a version of our store that's missing from the store's own
   * history.
   */
  #namesForgottenVersion({ known }: Announcement): boolean {
    const { incarnation, metadataStore } = this.#dependencies;
    const version = known.find((each) => each.incarnation === incarnation);
    return version !== undefined && !containsVersion(metadataStore.latest.history, version);
  }

  #stopAsOlderCopy({ from: peer, term }: Received, nowMs: number): never {
    const { loop, metadataStore, hasAdmittedMessage } = this.#dependencies;
    // If our term is higher than the sender's, this copy may have helped to elect a leader,
    // possibly before its last restart.
    const writesMayBeLost = hasAdmittedMessage() || loop.raft.status().term > term;
    const rejection = { nodeId: loop.raft.options.id, peer, writesMayBeLost };
    metadataStore.markUnusable({ rejection });
    this.announceOlderCopy(nowMs);
    throw storeOutdated(rejection);
  }

  /**
   * Returns true if the restart verifier accepts the sender. If it doesn't, the announcement isn't
   * recorded, so messages with its stamp aren't admitted. Our next announcement then tells the
   * sender which version of its store we have on record, which makes an older copy stop.
   */
  #checkSender(peer: Peer, received: ReceivedAnnouncement, nowMs: number): boolean {
    const { loop, duplicates, restartVerifier } = this.#dependencies;
    const { nodeId, announcement } = received;
    if (announcement.isOlderCopy) {
      restartVerifier.onOlderCopyStopped(received);
      loop.publish({ type: "incident", ...peerWasOlderCopy(nodeId) });
      return false;
    }
    duplicates.onAnnouncement(nodeId, currentRun(announcement.history), nowMs);
    this.#learnAddress(peer, received, nowMs);
    const verdict = restartVerifier.check(received, nowMs);
    if (verdict === "contested") peer.announcementTimer.sendNow(nowMs);
    if (verdict === "rejected") peer.announcementTimer.sendSoon(nowMs);
    return verdict === "accepted";
  }

  #onAccepted(peer: Peer, received: ReceivedAnnouncement, nowMs: number): void {
    const { loop, identity, metadataStore, contacts } = this.#dependencies;
    const { nodeId, incarnation, announcement } = received;
    const { history, initialVoters } = announcement;
    const earlier = contacts.of(nodeId).find((each) => each.incarnation === incarnation);
    const contact = contacts.record(received, nowMs);
    if (contact === undefined) return;
    identity.onContact(contact);
    if (announcement.leaving === "cluster" && earlier?.announcement.leaving !== "cluster") {
      loop.publish({ type: "peerStopping", peer: nodeId });
    }
    const hasReplied = Number.isFinite(contact.repliedAtMs);
    if (earlier === undefined && !hasReplied) peer.announcementTimer.sendNow(nowMs);
    // Only a reply proves that the sender is at the address we use, and an empty node needs that
    // proof to be recent. Ask at most once a second, or two empty nodes would exchange
    // announcements in a tight loop.
    const needsReply = identity.hasData ? !hasReplied : nowMs - contact.repliedAtMs >= RETRY_MS;
    if (needsReply) peer.announcementTimer.sendSoon(nowMs);
    const store = { nodeId, ...versionOf(incarnation, history), initialVoters };
    // Wait for a reply before saving a peer's store version for the first time. Otherwise a copy
    // could displace the original.
    const isVerified = hasReplied || findKnownStore(metadataStore.latest, received) !== undefined;
    if (isVerified) metadataStore.change(withKnownStore(metadataStore.latest, store));
    if (announcement.stage === "member" || this.#dependencies.usesDiscovery) {
      this.#learnMembers(announcement, nowMs);
    }
  }

  #learnAddress(peer: Peer, { nodeId, announcement }: ReceivedAnnouncement, nowMs: number): void {
    const { contacts, peers } = this.#dependencies;
    const run = currentRun(announcement.history);
    // Compare the address as well as the run, because with `peers` a process only discovers its own
    // address after it has started.
    const isRepeated = ({ announcement: earlier }: Contact) =>
      currentRun(earlier.history) === run && earlier.address === announcement.address;
    if (peer.route.address !== undefined && contacts.of(nodeId).some(isRepeated)) return;
    peer.route.onStarted(peers.peerAddressOf(announcement.address), nowMs);
  }

  /**
   * Learns the addresses that a peer reports for other nodes.
   *
   * Unknown nodes are normally only added if the peer has a newer configuration. An empty node
   * using `peers` adds them all, because its own DNS results may be missing the nodes that have
   * data.
   */
  #learnMembers(
    { configurationIndex, routes, excludedAtIndex }: Announcement,
    nowMs: number,
  ): void {
    const { loop, identity, peers, usesDiscovery } = this.#dependencies;
    if (excludedAtIndex !== undefined) loop.raft.reportRemoval(excludedAtIndex);
    const isNewer = configurationIndex > loop.raft.latestConfiguration.index;
    const addsNodes = isNewer || (usesDiscovery && !identity.hasData);
    for (const { id, address } of routes) {
      const peer = addsNodes ? peers.keep(id, nowMs) : peers.get(id);
      peer?.route.learn("reported", address);
    }
  }

  #sendTo({ id: to, announcementTimer }: Peer, introduction: Introduction, nowMs: number): void {
    const { loop, identity, restartVerifier, peers, changes, sentTerm } = this.#dependencies;
    const { raft, transport } = loop;
    const { id } = raft.options;
    const sequence = this.#nextSequence;
    this.#nextSequence += 1;
    const announcement: Announcement = {
      ...introduction,
      sequence,
      wantsReply: nowMs >= announcementTimer.dueAtMs,
      replyTo: this.#owedReplies.get(to),
      isLeader: raft.isLeader,
      version: this.#dependencies.version,
      voterCount: identity.voterCount,
      mayHaveCommitted: identity.mayHaveCommitted,
      isOlderCopy: this.#isOlderCopy,
      hasPromised: this.#dependencies.hasPromised(),
      contestedMark: restartVerifier.contestedMark(to),
      routes: this.#routesFor(to, nowMs),
      known: this.#storesOf(to),
      recordedIncarnation: incarnationOf(raft.latestConfiguration.configuration, to),
      excludedAtIndex: peers.isMember(to) ? undefined : peers.oldestConfigurationIndex,
      released: changes.released(to, nowMs),
    };
    if (announcement.wantsReply) announcementTimer.onSent(announcement.sequence, nowMs);
    transport.send({
      type: "announcement",
      from: id,
      to,
      term: sentTerm(),
      data: encodeAnnouncement(announcement, loop.capacity.announcementBytes),
    });
  }

  #routesFor(receiver: NodeId, nowMs: number): Announcement["routes"] {
    const { peers, usesDiscovery } = this.#dependencies;
    const routes: Announcement["routes"][number][] = [];
    for (const { id, route } of peers.all()) {
      const { address } = route;
      const isReported = peers.isMember(id) || (usesDiscovery && peers.isReplying(id, nowMs));
      if (id !== receiver && isReported && address) routes.push({ id, address });
    }
    return routes.slice(0, MAX_LISTED);
  }

  #storesOf(receiver: NodeId): Announcement["known"] {
    const { peers } = this.#dependencies.metadataStore.latest;
    const stores = peers.filter(({ nodeId }) => nodeId === receiver);
    const latest = stores.slice(-MAX_LISTED);
    return latest.map(({ incarnation, generation, run, mark }) => ({
      incarnation,
      generation,
      run,
      mark,
    }));
  }
}

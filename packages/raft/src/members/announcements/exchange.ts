// Sends the announcements of a node, and handles the announcements that it receives.
// announcement.ts defines their content, and timer.ts decides when they are due.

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
  readonly random: Random;
  readonly identity: Identity;
  readonly metadataStore: MetadataStore;
  readonly contacts: Contacts;
  readonly duplicates: Duplicates;
  readonly restartVerifier: RestartVerifier;
  readonly suspension: Suspension;
  readonly peers: PeerRegistry;
  /** True with `peers` or a broker. Announcements then also have the addresses of non-members. */
  readonly usesDiscovery: boolean;
  readonly changes: AutomaticChanges;
  /** Returns the highest term that the core has sent. The current term may not be durable yet. */
  readonly sentTerm: () => number;
  readonly hasAdmittedMessage: () => boolean;
  /** See `Announcement.hasPromised`. */
  readonly hasPromised: () => boolean;
};

export class AnnouncementExchange {
  readonly #dependencies: Dependencies;
  /** Random, so that a reply to an earlier run of this node does not count for this run. */
  readonly #firstSequence: number;
  #nextSequence: number;
  /** For each peer that wants a reply, the sequence number of its latest announcement. */
  readonly #owedReplies = new Map<NodeId, number>();
  /** The introduction that was last sent to the peers. */
  #announced: Introduction | undefined;
  #isOlderCopy = false;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.#firstSequence = Math.floor(dependencies.random() * 2 ** 48);
    this.#nextSequence = this.#firstSequence;
  }

  /**
   * Handles an announcement. Throws `QUORATE_STORE_OUTDATED` if it proves that this store is an
   * older copy.
   */
  receive(message: Received & { readonly type: "announcement" }, nowMs: number): void {
    const { loop, identity, metadataStore, peers } = this.#dependencies;
    const { from: nodeId, incarnation } = message;
    const announcement = decodeAnnouncement(message.data);
    if (announcement === undefined) {
      const detail = "its announcement is malformed, so it probably runs an incompatible version";
      const code = "QUORATE_DECODE_FAILED";
      loop.publish({ type: "garbageReceived", from: nodeId, code, detail });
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
    // Check the sender first. If it is a copy, it may name a version from a copy of this store, and
    // this node would stop although it is the original.
    if (!this.#checkSender(peer, received, nowMs)) return;
    if (!this.#namesForgottenVersion(announcement)) {
      this.#onAccepted(peer, received, nowMs);
      return;
    }
    // Any process can send an announcement, so stop only if the peer confirms it in a reply.
    if (isReply) this.#stopAsOlderCopy(message, nowMs);
    peer.announcementTimer.sendSoon(nowMs);
  }

  /** Reports to all peers that this node stops, because its store is an older copy. */
  announceOlderCopy(nowMs: number): void {
    const { identity, peers } = this.#dependencies;
    this.#isOlderCopy = true;
    for (const peer of peers.all()) this.#sendTo(peer, identity.introduction(), nowMs);
  }

  /** Sends the announcements that are due: replies, retries, and changes of this node. */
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

  /** Returns when {@link send} must be called next. */
  nextDeadline(): number {
    let deadlineMs = Number.POSITIVE_INFINITY;
    if (this.#dependencies.suspension.isQuarantined) return deadlineMs;
    for (const { announcementTimer } of this.#dependencies.peers.all()) {
      deadlineMs = Math.min(deadlineMs, announcementTimer.dueAtMs);
    }
    return deadlineMs;
  }

  /**
   * Records a node of another cluster, so that it gets a reply and causes a condition. Its reports
   * about stores and members are ignored.
   */
  #onForeignNode({ route }: Peer, received: ReceivedAnnouncement, nowMs: number): void {
    const { contacts, peers } = this.#dependencies;
    contacts.record(received, nowMs);
    if (peers.isMember(received.nodeId)) return;
    route.learn("announced", peers.peerAddressOf(received.announcement.address));
  }

  /** True if the sender has seen a version of this store that the store has forgotten. */
  #namesForgottenVersion({ known }: Announcement): boolean {
    const { incarnation, metadataStore } = this.#dependencies;
    const version = known.find((each) => each.incarnation === incarnation);
    return version !== undefined && !containsVersion(metadataStore.latest.history, version);
  }

  #stopAsOlderCopy({ from: peer, term }: Received, nowMs: number): never {
    const { loop, metadataStore, hasAdmittedMessage } = this.#dependencies;
    // A term above the sender's means that this copy may have helped to elect a leader, perhaps
    // before its last restart.
    const writesMayBeLost = hasAdmittedMessage() || loop.raft.status().term > term;
    const rejection = { nodeId: loop.raft.options.id, peer, writesMayBeLost };
    // Store the rejection. A supervisor will restart this node, and the peer that has detected the
    // copy may be down by then. Closing the storage waits for this write.
    metadataStore.changeBeforeStop({ ...metadataStore.latest, rejection });
    this.announceOlderCopy(nowMs);
    throw storeOutdated(rejection);
  }

  /**
   * Returns true if identity/restart-verifier.ts accepts the sender. Otherwise its announcement is not
   * recorded, so no message with its stamp is admitted. This node's next announcement names the
   * version that it has stored for the sender, which stops an older copy.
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
    // Only a reply shows that the sender is at the address in use, and an empty node needs recent
    // replies. It requests at most one a second. Otherwise two empty nodes would exchange
    // announcements without a pause.
    const needsReply = identity.hasData ? !hasReplied : nowMs - contact.repliedAtMs >= RETRY_MS;
    if (needsReply) peer.announcementTimer.sendSoon(nowMs);
    const store = { nodeId, ...versionOf(incarnation, history), initialVoters };
    // Store a peer's first version only after a reply, or a copy could displace its original.
    const isVerified = hasReplied || findKnownStore(metadataStore.latest, received) !== undefined;
    if (isVerified) metadataStore.change(withKnownStore(metadataStore.latest, store));
    if (announcement.stage === "member" || this.#dependencies.usesDiscovery) {
      this.#learnMembers(announcement, nowMs);
    }
  }

  #learnAddress(peer: Peer, { nodeId, announcement }: ReceivedAnnouncement, nowMs: number): void {
    const { contacts, peers } = this.#dependencies;
    const run = currentRun(announcement.history);
    // Compare the address too. With `peers`, a process finds its own address only after its start.
    const isRepeated = ({ announcement: earlier }: Contact) =>
      currentRun(earlier.history) === run && earlier.address === announcement.address;
    if (peer.route.address !== undefined && contacts.of(nodeId).some(isRepeated)) return;
    peer.route.onStarted(peers.peerAddressOf(announcement.address), nowMs);
  }

  /**
   * Learns the addresses that a peer reports.
   *
   * Unknown nodes are added only if the peer has a newer configuration. An empty node with
   * `peers` adds all of them, because its own DNS response may omit the nodes that have data.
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

// The layer between a node's core and its transport. It establishes who this node is, who its peers
// are, and where they are. Only messages of the same cluster, and of current stores, pass it.
//
//   hello.ts, hellos.ts, question.ts    how nodes introduce themselves
//   contacts.ts, admission.ts           whose messages are accepted
//   identity.ts, forming.ts             how a store gets its cluster id
//   survey.ts, founders.ts              how nodes with random ids find each other, and form
//   warnings.ts, not-ready.ts           the texts of the problems
//   problems.ts, lasting-obstacle.ts    when a node reports a problem
//   other-clusters.ts, duplicates.ts    servers with the same name
//   store-history.ts, lost-writes.ts    older copies of a store
//   notes.ts                            the facts that survive a restart
//   peer-book.ts, route.ts, moves.ts    addresses
//   whereabouts.ts                      the own address, and what the option `peers` leads to
//   policy.ts, automatic-changes.ts     who is added, promoted and removed
//   ready-learners.ts                   when a deploy may go on
//   departure.ts                        how a node leaves

import type { CallRequest, CallResponse, Message, TransportEvent } from "@quorate/contracts";
import type { Message as RaftMessage, NodeId, Ready } from "@quorate/core";
import { peerAddressIn } from "./peers/addresses.ts";
import type { MemberWarning } from "../api.ts";
import type { Loop } from "../raft/loop.ts";
import { admissionOf, type Receiver } from "./hellos/admission.ts";
import { AutomaticChanges } from "./changes/automatic-changes.ts";
import { Contacts } from "./hellos/contacts.ts";
import { Departure } from "./changes/departure.ts";
import { Duplicates } from "./problems/duplicates.ts";
import type { Leaving } from "./hellos/hello.ts";
import { HelloExchange } from "./hellos/hello-exchange.ts";
import { Identity, type IdentityOptions } from "./identity/identity.ts";
import { checkTruncation, stopForLostWrites, withCommittedIndex } from "./identity/lost-writes.ts";
import { addressChanges } from "./changes/address-changes.ts";
import { Notebook, type Notes } from "./identity/notes.ts";
import { PeerRegistry } from "./peers/peer-registry.ts";
import { Problems } from "./problems/problems.ts";
import { RETRY_MS } from "./hellos/hello-timer.ts";
import { currentRun, stampOf } from "./identity/store-history.ts";
import type { DiscoveryMode } from "./peers/peer-discovery.ts";
import { type Received, WaitingMessages } from "./hellos/waiting-messages.ts";
import { type DeploymentOptions, Deployment } from "./peers/deployment.ts";

export type MembersOptions = IdentityOptions & {
  /** The notes, including the run that this start added. Already on disk. */
  readonly notes: Notes;
  readonly place: DeploymentOptions;
  readonly voters: number | undefined;
};

/** A message for the core, or for the calls between members. */
export type Admitted = RaftMessage | CallRequest | CallResponse;

/** Between two reviews while there is no leader, a problem lasts or an address is outdated. */
const UNSETTLED_REVIEW_MS = 250;

/** The membership of one node. */
export class Members {
  readonly #loop: Loop;
  readonly #notebook: Notebook;
  readonly #peers: PeerRegistry;
  readonly #contacts: Contacts;
  readonly #deployment: Deployment;
  readonly #identity: Identity;
  readonly #hellos: HelloExchange;
  readonly #departure: Departure;
  readonly #changes: AutomaticChanges;
  readonly #receiver: Receiver;
  readonly #problems: Problems;
  readonly #waiting = new WaitingMessages();
  readonly #disconnected = new Set<NodeId>();
  #inbox: Received[] = [];
  #admitted: Admitted[] = [];
  #sentTerm: number;
  #hasTakenPart = false;
  #leaderlessSinceMs: number | undefined;
  #reviewAtMs = Number.NEGATIVE_INFINITY;

  constructor(loop: Loop, options: MembersOptions) {
    const notebook = new Notebook(loop, options.notes);
    const { place } = options;
    const peers = new PeerRegistry(
      loop,
      place.nodeId === undefined ? peerAddressIn : place.peerAddress,
    );
    const deployment = new Deployment({ loop, place, peers, onChange: () => this.#reviewSoon() });
    const contacts = new Contacts((id) => peers.isMember(id));
    const identity = new Identity({ ...options, loop, notebook, contacts, peers, deployment });
    this.#deployment = deployment;
    const { voters } = options;
    const clusterId = () => this.clusterId;
    const run = currentRun(options.notes.history);
    const node = { raft: loop.raft, contacts, clusterId, voters, run, checkedAtMs: -Infinity };
    this.#departure = new Departure(node, peers);
    this.#changes = new AutomaticChanges(node, this.#departure);
    this.#loop = loop;
    this.#notebook = notebook;
    this.#peers = peers;
    this.#contacts = contacts;
    this.#identity = identity;
    this.#receiver = { identity, notebook, peers };
    this.#sentTerm = loop.raft.status().term;
    const duplicates = new Duplicates();
    const changes = this.#changes;
    const watched = { loop, identity, contacts, peers, deployment, duplicates, changes };
    this.#problems = new Problems(watched);
    this.#hellos = new HelloExchange({
      ...options,
      ...this.#receiver,
      loop,
      contacts,
      duplicates,
      hasPeers: deployment.peerDiscovery !== undefined,
      changes,
      sentTerm: () => this.#sentTerm,
      hasTakenPart: () => this.#hasTakenPart,
    });
    loop.raft.allowForming(false);
  }

  /** Undefined while the store is empty. It never changes afterwards. */
  get clusterId(): string | undefined {
    return this.#identity.hasData ? this.#identity.clusterId : undefined;
  }

  /** The id for snapshots. An empty store has it too: it is fixed from the first chunk on. */
  get storedClusterId(): string {
    return this.#notebook.durable.clusterId;
  }

  /** The problems that last at this moment. */
  get warnings(): readonly MemberWarning[] {
    return this.#problems.warnings;
  }

  /** Why an empty node has no cluster. */
  get obstacle(): MemberWarning | undefined {
    return this.#identity.obstacle;
  }

  get isWaitingToBeAdded(): boolean {
    return this.#identity.isWaitingToBeAdded;
  }

  /** In the form that the log stores. */
  get ownAddress(): string | undefined {
    return this.#deployment.ownAddress;
  }

  get isAwaitingVoters(): boolean {
    return this.#changes.isAwaitingVoters;
  }

  get isLeaving(): boolean {
    return this.#departure.leaving !== undefined;
  }

  /** Gives the transport its first peers. */
  start(nowMs: number): void {
    this.#peers.followConfiguration(nowMs);
    this.#peers.keepListed(nowMs);
    this.#peers.updateTransport();
  }

  /** Called when the transport has started. */
  onListening(): void {
    this.#deployment.peerDiscovery?.onListening();
    this.#reviewSoon();
  }

  send(message: Admitted): void {
    this.#sentTerm = Math.max(this.#sentTerm, message.term);
    const stamp = stampOf(this.#notebook.durable.history);
    this.#loop.transport.send({ ...message, stamp });
  }

  /** Keeps a message for the next turn. The core reads the incarnation from the message. */
  receive(message: Message, incarnation: string): void {
    this.#inbox.push({ ...message, incarnation });
    this.#loop.scheduleTurn();
  }

  /**
   * Handles the received hellos, and returns the other messages that are accepted. Throws
   * `QUORATE_STORE_OUTDATED` if a peer knows that this store is an older copy.
   */
  takeAdmitted(nowMs: number): readonly Admitted[] {
    const inbox = this.#inbox;
    this.#inbox = [];
    for (const message of inbox) {
      if (message.type === "hello") {
        const isNew = this.#contacts.of(message.from).length === 0;
        if (isNew) this.#deployment.peerDiscovery?.onNewContact(message.from);
        this.#hellos.receive(message, nowMs);
        this.#reviewSoon();
      }
    }
    const isReviewDue = nowMs >= this.#reviewAtMs;
    if (isReviewDue) this.#waiting.retry(nowMs, (message) => this.#mustWait(message, nowMs));
    for (const message of inbox) {
      if (this.#mustWait(message, nowMs)) this.#waiting.add(message, nowMs);
    }
    const admitted = this.#admitted;
    this.#admitted = [];
    return admitted;
  }

  /**
   * Called in each turn, after its messages. Throws `QUORATE_CLUSTER_MISMATCH` if this node runs on
   * the disk of another cluster.
   */
  tick(nowMs: number): void {
    // The peers sent their last messages before their connections closed.
    for (const peer of this.#disconnected) {
      this.#disconnected.delete(peer);
      this.#loop.raft.reportDisconnect(peer, nowMs);
    }
    if (this.#changes.tick(nowMs)) this.#reviewSoon();
    this.#continueDeparture(nowMs);
    // Any message may fill an empty store, and no node may campaign on outdated answers.
    if (nowMs >= this.#reviewAtMs || this.#identity.stage !== "member") this.#review(nowMs);
  }

  /** A review that is due at once has its turn already. A timer for it would look like a stall. */
  nextDeadline(): number {
    const isScheduled = this.#reviewAtMs === Number.NEGATIVE_INFINITY;
    return isScheduled ? Number.POSITIVE_INFINITY : this.#reviewAtMs;
  }

  /** Follows the events of the core. Called before any other output of the same `Ready`. */
  perform({ events }: Ready, nowMs: number): void {
    for (const event of events) {
      const { type } = event;
      checkTruncation(this.#notebook, event);
      if (type === "configurationChanged") {
        this.#peers.followConfiguration(nowMs);
        this.#peers.updateTransport();
      }
      if (type === "commitAdvanced" && this.#peers.onCommit(nowMs)) this.#reviewSoon();
      if (type === "configurationChanged" || type === "leaderChanged") this.#reviewSoon();
    }
  }

  /** Throws `QUORATE_WRITES_LOST`, for a leader whose entries contradict committed entries. */
  onContradiction(leaderId: NodeId): never {
    const { commitIndex } = this.#loop.raft.status();
    return stopForLostWrites(this.#notebook, { leaderId, commitIndex });
  }

  /** Announces a step of the departure. Resolves when it is complete, or when the node stops. */
  leave(step: Leaving, nowMs: number): Promise<void> {
    const complete = this.#departure.begin(step, nowMs);
    // A node that need not wait stops before its next turn.
    this.#hellos.send(nowMs);
    this.#continueDeparture(nowMs);
    this.#reviewSoon();
    return complete;
  }

  onStopped(): void {
    this.#departure.end();
  }

  /** Begins a last write of the notes. Closing the storage waits for it. */
  close(): void {
    const notes = withCommittedIndex(this.#notebook.latest, this.#loop.raft);
    if (notes !== this.#notebook.latest) this.#notebook.changeAtOnce(notes);
  }

  onNotesStored(notes: Notes): void {
    this.#notebook.onStored(notes);
    this.#reviewSoon();
  }

  onTransportEvent(event: TransportEvent, nowMs: number): void {
    const { raft, publish } = this.#loop;
    // The transport also reports the connections that this node has closed itself.
    if (event.type === "peerDisconnected" && this.#peers.get(event.peer) === undefined) return;
    publish(event);
    this.#peers.noteFailure(event);
    if (event.type === "peerConnected") {
      // The process behind a new connection may be another one, or may have been set back.
      this.#peers.get(event.peer)?.helloTimer.sendNow(nowMs);
    } else if (event.type === "brokerConnected") {
      for (const { helloTimer } of this.#peers.all()) helloTimer.sendNow(nowMs);
    } else if (event.type === "peerUnreachable" || event.type === "peerDisconnected") {
      this.#peers.get(event.peer)?.route.onFailure();
      const hasEnded = event.code === "QUORATE_PEER_UNREACHABLE" && raft.options.timing.adaptive;
      if (hasEnded) this.#disconnected.add(event.peer);
    }
    this.#reviewSoon();
  }

  /** Admits or drops a message. Returns true if it must wait for a hello or for the disk. */
  #mustWait(message: Received, nowMs: number): boolean {
    if (message.type === "hello") return false;
    const sender = this.#contacts.withStamp(message.from, message.stamp, nowMs);
    const admission = admissionOf(message, sender, this.#receiver);
    if (admission === "accept") {
      if (message.type === "snapshotRequest") this.#identity.onSnapshotChunk(nowMs);
      // The sender may be a leader that this node's log does not contain yet.
      if (!this.#peers.isMember(message.from)) this.#peers.keep(message.from, nowMs);
      this.#hasTakenPart = true;
      this.#admitted.push(message);
    } else if (admission !== "needsDisk") {
      this.#peers.keep(message.from, nowMs)?.helloTimer.sendSoon(nowMs);
      this.#reviewAtMs = Math.min(this.#reviewAtMs, this.#hellos.nextDeadline());
    }
    return admission === "needsDisk" || admission === "needsHello";
  }

  #continueDeparture(nowMs: number): void {
    if (!this.isLeaving) return;
    this.#departure.tick(nowMs - (this.#leaderlessSinceMs ?? nowMs), nowMs);
    this.#reviewAtMs = Math.min(this.#reviewAtMs, this.#hellos.nextDeadline());
  }

  #reviewSoon(): void {
    this.#changes.checkAtNextTick();
    this.#reviewAtMs = Number.NEGATIVE_INFINITY;
    this.#loop.scheduleTurn();
  }

  #review(nowMs: number): void {
    const { raft } = this.#loop;
    const identity = this.#identity;
    this.#reviewAtMs = Number.POSITIVE_INFINITY;
    identity.review(nowMs);
    raft.reportFounders(identity.foundersByMember());
    const isSearching = this.#searchWithoutLeader(nowMs);
    const leaderlessMs = nowMs - (this.#leaderlessSinceMs ?? nowMs);
    const hasPassingWarnings = this.#problems.review(nowMs, { leaderlessMs });
    this.#peers.expire(nowMs);
    this.#hellos.send(nowMs);
    const isMoving = this.#proposeAddressChanges();
    const isUnsettled = isSearching || hasPassingWarnings || isMoving;
    this.#reviewAtMs = Math.min(
      this.#reviewAtMs,
      isUnsettled ? nowMs + UNSETTLED_REVIEW_MS : Number.POSITIVE_INFINITY,
      this.#deployment.peerDiscovery?.review(nowMs, this.#discoveryMode()) ??
        Number.POSITIVE_INFINITY,
      identity.nextDeadline(nowMs),
      this.#peers.nextDeadline(),
      this.#hellos.nextDeadline(),
    );
  }

  /**
   * A node without a leader asks all peers again and again. Its peers may have lost their disks,
   * and must learn that data exists before they form a new cluster. An empty node needs current
   * answers. Returns true while the node searches.
   */
  #searchWithoutLeader(nowMs: number): boolean {
    const { hasData } = this.#identity;
    const hasLeader = hasData && this.#loop.raft.status().leaderId !== undefined;
    this.#leaderlessSinceMs = hasLeader ? undefined : (this.#leaderlessSinceMs ?? nowMs);
    if (this.#leaderlessSinceMs === undefined) return false;
    this.#peers.keepListed(nowMs);
    // An ordinary election is over sooner.
    if (hasData && nowMs - this.#leaderlessSinceMs < RETRY_MS) return true;
    for (const { helloTimer } of this.#peers.all()) helloTimer.poll(nowMs);
    return true;
  }

  #discoveryMode(): DiscoveryMode {
    if (this.#leaderlessSinceMs !== undefined) return "searching";
    return this.#loop.raft.isLeader && this.#identity.mayFormThroughDns ? "guarding" : "idle";
  }

  /** Returns true while an address in the log is outdated. A refused change is proposed again. */
  #proposeAddressChanges(): boolean {
    const { raft } = this.#loop;
    const { clusterId, ownAddress } = this;
    if (!raft.isLeader || clusterId === undefined) return false;
    const changes = addressChanges({
      raft,
      clusterId,
      ownAddress,
      contacts: this.#contacts,
      peers: this.#peers,
    });
    if (changes.length > 0) raft.proposeConfiguration({ changes });
    return changes.length > 0;
  }
}

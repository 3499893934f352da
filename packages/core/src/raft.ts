// The interface of the core. Every input is a method, and `ready()` returns all outputs. This file
// passes each input to its rule in rules/; the messages are dispatched at its end.

import { admitResponse } from "./additions/incarnations.ts";
import { checkPause } from "./additions/leader-pace.ts";
import { invalid } from "./data/errors.ts";
import type { ChangeRequest } from "./data/membership-change.ts";
import { isId } from "./data/message-fields.ts";
import type { FollowerResponse, Message } from "./data/message.ts";
import {
  checkConfiguration,
  completeOptions,
  type CompleteOptions,
  type RaftOptions,
} from "./data/options.ts";
import type { ReadLease } from "./data/read-lease.ts";
import type {
  ChangeResult,
  IgnoredReason,
  ProposalStatus,
  ProposeResult,
  ReadIndexResult,
  Ready,
  StepResult,
  TransferResult,
} from "./data/ready.ts";
import type {
  Configuration,
  Entry,
  EntryId,
  NodeId,
  PlacedConfiguration,
  RestoredState,
  SnapshotPosition,
  TicketOffer,
} from "./data/types.ts";
import { isWellFormed } from "./data/well-formed.ts";
import {
  advanceCommit,
  announceCommit,
  commitReported,
  onEntriesForApply,
  proposalStatus,
  takeCommitted,
} from "./rules/commit.ts";
import {
  campaignEarly,
  countOwnVote,
  onElectionTimeout,
  onPreVoteRequest,
  onPreVoteResponse,
  onVoteRequest,
  onVoteResponse,
  startElection,
} from "./rules/election.ts";
import {
  leaderDeadline,
  onHeartbeatRequest,
  onHeartbeatResponse,
  onLeaderTick,
  onPeerContact,
  onPeerDisconnected,
  serveWaitingReads,
} from "./rules/heartbeats.ts";
import { checkState, checkStep, observe } from "./rules/invariants.ts";
import { areInLog, evictApplied, evictBacklog } from "./rules/log-reads.ts";
import {
  concludeChange,
  maintainMembership,
  maintainTicket,
  proposeChange,
} from "./rules/membership.ts";
import {
  forwardReads,
  onReadIndexRequest,
  onReadIndexResponse,
  requestRead,
} from "./rules/reads.ts";
import {
  onAppendRequest,
  onAppendResponse,
  onEntriesForPeer,
  proposeCommand,
  replicate,
} from "./rules/replication.ts";
import {
  compactTo,
  onSnapshotInstalled,
  onSnapshotRequest,
  onSnapshotResponse,
} from "./rules/snapshot.ts";
import {
  beginTransfer,
  continueTransfer,
  offerLeadership,
  onTimeoutNow,
  onTransferTick,
} from "./rules/transfer.ts";
import { checkRestoredState, emptyState } from "./state/restored-state.ts";
import type { Leader } from "./state/roles.ts";
import { Server } from "./state/server.ts";
import { explain, type RaftStatus, statusOf } from "./status.ts";

/**
 * One server of a Raft cluster, as a deterministic function of its inputs.
 *
 * The caller passes in time, messages, proposals and completed writes. It then calls
 * {@link Raft.ready} and performs the outputs. Every `now` is in monotonic milliseconds. An
 * optional `now` defaults to the time of the latest input.
 *
 * No method blocks, and messages from peers never cause an exception. A violated invariant throws
 * an `InvariantViolation`, and the server must not be used after that.
 */
export class Raft {
  readonly #server: Server;
  #lastReadId = 0;

  /**
   * Starts a server from its persistent state, or as a new server. Throws a `RaftOptionsError` if
   * an option is invalid. Its code is `QUORATE_LOG_CORRUPT` if `restored` is impossible.
   */
  constructor(options: RaftOptions, restored: RestoredState = emptyState) {
    const complete = completeOptions(options);
    checkRestoredState(restored);
    this.#server = new Server(complete, restored);
  }

  /** Advances the time and handles expired timeouts. Time never moves back, even if `now` does. */
  tick(now: number): void {
    this.#input(now, onTick);
  }

  /** Returns when `tick` must be called next. */
  nextDeadline(): number {
    const server = this.#server;
    if (server.role.name === "leader") return leaderDeadline(server, server.role);
    return server.electionDeadline ?? server.now;
  }

  /**
   * Handles a message that arrived at `now`. An invalid message is ignored with a reason. After a
   * pause of the process, pass in the received messages before calling `tick`, so that the pause
   * causes no election.
   */
  step(message: Message, now: number): StepResult {
    const reason = this.#input(now, (server) => dispatch(server, message));
    if (reason === undefined) return { handled: true };
    this.#server.emit({
      type: "messageIgnored",
      from: message.from,
      messageType: message.type,
      reason,
    });
    return { handled: false, reason };
  }

  /** Appends a command to the log if this server leads. `Ready.committed` reports its commit. */
  propose(data: Uint8Array): ProposeResult {
    if (!ArrayBuffer.isView(data)) {
      throw invalid(`a command is ${typeof data}`, "encode it as a Uint8Array");
    }
    return this.#input(undefined, (server) => proposeCommand(server, data));
  }

  /** Returns all pending outputs. It may be called again before earlier outputs are performed. */
  ready(now?: number): Ready {
    return this.#input(now, takeReady);
  }

  /** Reports that the write with this sequence number and all earlier writes are durable. */
  persisted(sequence: number, now?: number): void {
    this.#input(now, (server) => onPersisted(server, sequence));
  }

  /** Reports that the state machine has applied all entries up to `index`. */
  applied(index: number): void {
    this.#input(undefined, (server) => {
      server.lastApplied = Math.max(server.lastApplied, Math.min(index, server.applyingIndex));
      evictApplied(server);
    });
  }

  /** The last entry that this server knows to be committed; index and term 0 if there is none. */
  get lastCommitted(): EntryId {
    const { commitIndex: index, log } = this.#server;
    return { index, term: log.termAt(index) ?? 0 };
  }

  /**
   * Passes in `lastCommitted` of another server of this cluster. A driver that forwards writes can
   * send it with each response, so that a follower waits for no notice to apply its own write.
   */
  reportCommitted(entry: EntryId): void {
    if (!Number.isInteger(entry?.index) || !Number.isInteger(entry.term)) {
      throw invalid("a committed entry lacks its index or term", "pass a server's lastCommitted");
    }
    this.#input(undefined, (server) => server.commitNotices.onReported(server, entry));
  }

  /** Returns the status of a proposal that this server accepted. */
  proposalStatus(proposal: EntryId): ProposalStatus {
    return proposalStatus(this.#server, proposal);
  }

  /** Passes in the result of a `LogRead`: at least one entry, consecutive from its first index. */
  logRead(logReadId: number, entries: readonly Entry[]): void {
    this.#input(undefined, (server) => {
      const purpose = server.logReadPurposes.get(logReadId);
      server.logReadPurposes.delete(logReadId);
      const current = areInLog(server, entries) ? entries : [];
      if (purpose?.for === "peer") onEntriesForPeer(server, purpose.peer, purpose.term, current);
      if (purpose?.for === "apply") onEntriesForApply(server, current);
    });
  }

  // Reads

  /**
   * Requests the index that the state machine must have applied to serve a linearizable read. With
   * `forward`, a follower requests that index from its leader. Thesis 6.4.
   *
   * With `lease`, a follower also asks for a {@link Raft.lease}, and commits then wait for this
   * follower while the lease lasts. A leader's lease costs nothing, so each read leaves one.
   */
  readIndex(
    options: { readonly forward?: boolean; readonly lease?: boolean } = {},
  ): ReadIndexResult {
    const { forward = false, lease = false } = options;
    return this.#input(undefined, (server) => {
      this.#lastReadId += 1;
      return requestRead(server, { readId: this.#lastReadId, forward, lease });
    });
  }

  /**
   * The latest lease of this server, which may have expired, or undefined. Reads under a lease are
   * linearizable if the clocks differ in speed by less than `reads.maxClockDrift`.
   *
   * Every input can raise its index, so get it anew for each read. If other threads read, pass it
   * to them before any message or committed entry leaves.
   */
  get lease(): ReadLease | undefined {
    return this.#server.lease.current(this.#server);
  }

  // Leadership

  /**
   * Starts an election without waiting for the election timeout, but not before the last leader's
   * lease has expired. Does nothing on a leader or on a server without a vote.
   */
  campaign(now?: number): void {
    this.#input(now, (server) => {
      if (server.role.name !== "leader" && server.mayCampaign) campaignEarly(server);
    });
  }

  /**
   * Ends this server's leadership or campaign, and forbids another until {@link Raft.resume}. It is
   * for dangers that Raft cannot see, such as a second cluster. The server still handles messages.
   */
  suspend(): void {
    this.#input(undefined, (server) => {
      const { role } = server;
      server.isSuspended = true;
      if (role.name === "leader") server.stepDown(role, "suspended", "this server is suspended");
      server.becomeFollower(undefined);
    });
  }

  /** Lets a suspended server campaign again. */
  resume(): void {
    this.#server.isSuspended = false;
  }

  /**
   * Transfers leadership to `to`, or to the most up-to-date voter. Proposals are rejected until
   * another server leads or the event `transferAborted` occurs. That takes at most an election
   * timeout plus the measured delays of the target. Thesis 3.10.
   */
  transferLeadership(to?: NodeId, now?: number): TransferResult {
    return this.#input(now, (server) => beginTransfer(server, to));
  }

  /**
   * Reports that the connection to `peer` has closed. Pass in its last messages first. With
   * adaptive timing, a follower of `peer` then campaigns early, but not before the leader's lease
   * has expired. A false report is safe.
   */
  reportDisconnect(peer: NodeId, now: number): void {
    this.#input(now, (server) => {
      if (server.role.name === "leader") onPeerDisconnected(server, server.role, peer);
      else if (peer === server.leaderId) server.adaptive.onLeaderDisconnected(server);
    });
  }

  /**
   * Announces that this leader may send nothing for `ms` milliseconds, so that its followers wait
   * that much longer. The announcement lasts until the next call or the end of the term. Pass 0 to
   * end it.
   *
   * A follower announces nothing. Until the next call, it waits that much longer for its leader.
   */
  expectPause(ms: number, now: number): void {
    this.#input(now, (server) => {
      checkPause(ms);
      if (server.role.name === "leader") server.role.pace.expectPause(server, server.role, ms);
      server.adaptive.expectOwnPause(server, ms);
    });
  }

  /**
   * Makes a leader's next heartbeat due now, even if the leader is idle. `lastContactMs` in the
   * status then shows which peers still run. Does nothing on other servers.
   */
  checkPeers(now: number): void {
    this.#input(now, (server) => {
      if (server.role.name !== "leader") return;
      server.role.pace.wake(server, server.role);
      server.role.heartbeatDue = server.now;
    });
  }

  // Membership

  /**
   * Changes the members of the cluster. The new configuration is used from this call on. The change
   * is complete when the configuration in use is committed and not joint. Thesis chapter 4.
   */
  proposeConfiguration(request: ChangeRequest): ChangeResult {
    return this.#input(undefined, (server) => proposeChange(server, request));
  }

  /** The configuration that this server uses: the latest in its log, committed or not. */
  get latestConfiguration(): PlacedConfiguration {
    return this.#server.configurations.current;
  }

  /**
   * The configurations that servers may use now: the latest committed one and all later ones,
   * oldest first. Accept messages from all their members, because a leader continues until its own
   * removal is committed. Thesis 4.2.2.
   */
  get configurationsInUse(): readonly PlacedConfiguration[] {
    const { configurations, commitIndex } = this.#server;
    return configurations.since(commitIndex);
  }

  /**
   * Reports that a peer's committed configuration, as of `index`, does not contain this server. If
   * no leader contacts this server, its status then says that it was removed. It still campaigns,
   * because a report may be outdated, but always with pre-votes.
   */
  reportRemoval(index: number): void {
    this.#input(undefined, (server) => server.removal.report(index));
  }

  // Bootstrapping a cluster

  /**
   * Allows or forbids the first election of a cluster; it is allowed by default. While it is
   * forbidden, this server does not campaign with an empty log. It still votes and follows a
   * leader.
   */
  allowBootstrap(isAllowed: boolean): void {
    this.#input(undefined, (server) => {
      server.bootstrap.allow(isAllowed);
      if (server.bootstrap.forbidsCampaign(server)) server.endCampaign();
    });
  }

  /**
   * Replaces `options.configuration` while the log is empty, for a server that discovers its
   * initial voters after the start. Keep the initial voters of a server that has voted, or that
   * vote could bootstrap two clusters. Throws a `RaftOptionsError` if the log has an entry.
   */
  setInitialVoters(configuration: Configuration): void {
    this.#input(undefined, (server) => {
      checkConfiguration(configuration);
      if (server.log.lastIndex > 0) {
        throw invalid("the log is not empty", "change the members with proposeConfiguration");
      }
      // Votes that were granted for other initial voters must not count.
      server.endCampaign();
      server.configurations.rebase({ index: 0, configuration }, { keepsTail: false });
      server.reportConfiguration();
    });
  }

  /**
   * Reports the initial voters with which each server, including this server, would bootstrap a
   * cluster if it lost its disk. Omit servers that would bootstrap no cluster. A leader rejects a
   * change with `listsTooFew` if the initial voters of a member would be less than a majority of
   * the new voters.
   */
  reportInitialVoters(initialVotersByMember: ReadonlyMap<NodeId, readonly NodeId[]>): void {
    this.#server.bootstrap.reportInitialVoters(initialVotersByMember);
  }

  /**
   * The members whose reported initial voters are less than a majority of the voters. Learners that
   * wait for a promotion count as voters here, because such a member prevents their promotion.
   */
  get membersThatListTooFew(): readonly NodeId[] {
    return this.#server.bootstrap.membersThatListTooFew(this.#server);
  }

  // Two voters and a witness, with the option `witness`. See additions/witness.ts.

  /**
   * Returns the ticket that the driver should try to win now, because the other voter seems to have
   * failed. Call it after each `ready()`, because it also updates the failure detector.
   */
  pollTicketToClaim(): string | undefined {
    const server = this.#server;
    const { role, witness } = server;
    const ticket = witness.pollTicketToClaim(server, role.name === "leader" ? role : undefined);
    if (ticket === undefined) return undefined;
    // A winner that cannot lead would stop both voters.
    return server.mayCampaign && !server.disk.hasStalled(server) ? ticket : undefined;
  }

  /** Reports that this process has won a ticket. No other process must ever win the same ticket. */
  reportTicketWon(ticket: string, now: number): void {
    this.#input(now, (server) => {
      server.witness.won = ticket;
      if (server.role.name === "leader" || !server.mayCampaign) return;
      if (server.witness.isQuorumAlone(server)) startElection(server, { isTransfer: false });
    });
  }

  /** For a leader: the second of two voters, or the learner that waits to become it. */
  get partner(): NodeId | undefined {
    return this.#server.witness.partner(this.#server);
  }

  /**
   * Gives a leader a ticket for itself and its {@link Raft.partner}. Never offer a ticket twice.
   * Undefined withdraws an offer that the leader has not used yet.
   */
  offerTicket(offer: TicketOffer | undefined): void {
    if (offer?.ticket !== undefined && !isId(offer.ticket)) {
      throw invalid("the ticket is invalid", "use a short random string");
    }
    this.#server.witness.offer = offer;
  }

  /** Makes a leader drop a ticket that a voter could not win. A needless call is safe. */
  dropTicket(ticket: string): void {
    this.#server.witness.unusable = ticket;
  }

  /**
   * Returns false while the promotion of this learner should wait for an offer, and makes it the
   * {@link Raft.partner}. An earlier promotion is safe, but both voters then need each other.
   */
  requestPromotionTicket(id: NodeId): boolean {
    const { role, witness } = this.#server;
    return role.name === "leader" && witness.requestPromotionTicket(this.#server, role, id);
  }

  // Snapshots

  /**
   * Replaces the log with a durable snapshot from the leader. Call it before restoring the state
   * machine. Returns false if the snapshot is outdated: do not restore the state machine then.
   */
  snapshotInstalled(position: SnapshotPosition): boolean {
    return this.#input(undefined, (server) => onSnapshotInstalled(server, position));
  }

  /** Compacts the log up to `index`, which a durable snapshot must cover. Returns the base. */
  compact(index: number): EntryId {
    return this.#input(undefined, (server) => compactTo(server, index));
  }

  /** Returns the configuration as of `index`, for a snapshot that ends there. */
  configurationAt(index: number): Configuration {
    return this.#server.configurations.asOf(index).configuration;
  }

  // Status

  /** The options with all defaults filled in. */
  get options(): CompleteOptions {
    return this.#server.options;
  }

  /** The latest term that this server knows. */
  get term(): number {
    return this.#server.term;
  }

  /** True while this server is the leader of its term. A later term may have another leader. */
  get isLeader(): boolean {
    return this.#server.role.name === "leader";
  }

  /** Returns the status as of `now`. */
  status(now?: number): RaftStatus {
    this.#advance(now);
    return statusOf(this.#server);
  }

  /** Explains in words why there is no leader, or why the commit index does not advance. */
  explain(now?: number): string {
    this.#advance(now);
    return explain(this.#server);
  }

  #advance(now: number | undefined): void {
    const server = this.#server;
    if (now === undefined) return;
    // After NaN or Infinity, no deadline would work again.
    if (!Number.isFinite(now)) {
      throw invalid(`now is ${String(now)}`, "pass monotonic milliseconds");
    }
    server.now = Math.max(server.now, now);
  }

  #input<T>(now: number | undefined, handle: (server: Server) => T): T {
    const server = this.#server;
    this.#advance(now);
    if (!server.options.checkInvariants) return handle(server);
    const before = observe(server);
    const result = handle(server);
    checkState(server);
    checkStep(before, observe(server), server.log);
    return result;
  }
}

function onTick(server: Server): void {
  const electionDeadline = server.electionDeadline ?? server.restartElectionTimer();
  const { role, now } = server;
  if (role.name === "leader") {
    server.adaptive.onDelay(server, now - role.heartbeatDue);
    onTransferTick(server, role);
    onLeaderTick(server, role);
  } else if (now >= electionDeadline) {
    if (server.adaptive.tryDeferElection(server, now - electionDeadline)) {
      server.restartElectionTimer();
    } else onElectionTimeout(server);
  }
}

function onPersisted(server: Server, sequence: number): void {
  const { durability, disk } = server;
  if (durability.isDurable(sequence)) return;
  const wasStoringVote = durability.isStoringVote;
  disk.onWritten(server);
  durability.completed(sequence, server.now);
  for (const message of durability.takeReleased()) server.send(message);
  if (wasStoringVote && !durability.isStoringVote) disk.onVoteStored(server);
  // A server's own vote and a leader's own entries count only once they are durable.
  countOwnVote(server);
  if (server.role.name === "leader") advanceCommit(server, server.role);
  evictBacklog(server);
}

/** Ends a turn: does the work that is batched over all inputs since the last call of `ready()`. */
function takeReady(server: Server): Ready {
  // A leader may step down here, so the role is checked again below.
  if (server.role.name === "leader") concludeChange(server, server.role);
  forwardReads(server);
  if (server.role.name !== "leader") commitReported(server);
  if (server.role.name === "leader") lead(server, server.role);
  server.output.committed = takeCommitted(server);
  server.output.write = server.durability.takeWrite(server.log, server.now);
  return server.takeOutput();
}

function lead(server: Server, leader: Leader): void {
  maintainTicket(server, leader);
  maintainMembership(server, leader);
  offerLeadership(server, leader);
  const hasWork = server.lastApplied < server.log.lastIndex || leader.reads.size > 0;
  if (hasWork) leader.pace.wake(server, leader);
  serveWaitingReads(server, leader);
  replicate(server, leader);
  announceCommit(server, leader);
  continueTransfer(server, leader);
}

/** Passes a message to its rule. Returns why the message was ignored, or undefined. */
function dispatch(server: Server, message: Message): IgnoredReason | undefined {
  if (!isWellFormed(message)) return "malformed";
  if (message.to !== server.id || message.from === server.id) return "notForMe";
  switch (message.type) {
    case "preVoteRequest":
      return onPreVoteRequest(server, message);
    case "preVoteResponse":
      return onPreVoteResponse(server, message);
    case "voteRequest":
      return onVoteRequest(server, message);
    case "voteResponse":
      return onVoteResponse(server, message);
    case "heartbeatRequest":
      return onHeartbeatRequest(server, message);
    case "appendRequest":
      return onAppendRequest(server, message);
    case "timeoutNow":
      return onTimeoutNow(server, message);
    case "snapshotRequest":
      return onSnapshotRequest(server, message);
    case "heartbeatResponse":
    case "appendResponse":
    case "snapshotResponse":
      return onFollowerResponse(server, message);
    case "readIndexRequest":
      return onReadIndexRequest(server, message);
    case "readIndexResponse":
      return onReadIndexResponse(server, message);
  }
}

/** Passes a response to its rule. Only responses of the leader's own term count. Thesis 3.3. */
function onFollowerResponse(server: Server, message: FollowerResponse): IgnoredReason | undefined {
  if (message.term > server.term) {
    server.adoptTerm(message.term);
    return undefined;
  }
  const leader = server.role;
  if (message.term < server.term || leader.name !== "leader") return "staleResponse";
  let progress = leader.peers.get(message.from);
  if (progress === undefined) return "unknownSender";
  const verdict = admitResponse(server, leader, progress, message);
  if (verdict === "newStore") {
    progress = progress.restarted(server);
    leader.peers.set(message.from, progress);
  } else if (verdict !== "counts") {
    return verdict;
  }
  progress.store.onResponse(message);
  onPeerContact(server, leader, progress);
  switch (message.type) {
    case "appendResponse":
      return onAppendResponse(server, leader, progress, message);
    case "heartbeatResponse":
      return onHeartbeatResponse(server, leader, progress, message);
    case "snapshotResponse":
      return onSnapshotResponse(server, progress, message);
  }
}

// The interface of the core: every input is a method, and `ready()` returns all outputs. This file only dispatches. The rules
// of Raft are in the files named after them: election, follower, leader, replication, commit, membership, snapshot …

import { advanceCommit, onEntriesForApply, outcomeOf, takeCommitted } from "./rules/commit.ts";
import type { PlacedConfiguration } from "./data/configuration.ts";
import { dispatch } from "./rules/dispatch.ts";
import {
  campaignEarly,
  onCandidateDurable,
  onElectionTimer,
  onVoteStored,
} from "./rules/election.ts";
import { onLeaderDisconnected } from "./additions/election-timer.ts";
import { invalid } from "./data/errors.ts";
import { expectPause } from "./additions/expected-pause.ts";
import { allowForming, setFounders, shortLists } from "./additions/forming.ts";
import { wake } from "./additions/leader-pace.ts";
import { checkState, checkStep, observe } from "./rules/invariants.ts";
import {
  leaderDeadline,
  onLeaderTick,
  onPeerDisconnected,
  serveWaitingReads,
} from "./rules/heartbeats.ts";
import { promiseMsOf } from "./state/lease.ts";
import { areInLog, forgetBacklog, forgetEntries } from "./rules/log-reads.ts";
import {
  type ChangeRequest,
  concludeChange,
  maintainMembership,
  proposeChange,
} from "./rules/membership.ts";
import type { Message } from "./data/message.ts";
import { completeOptions, type CompleteOptions, type RaftOptions } from "./data/options.ts";
import { forwardReads, leaseReadIndex, requestRead } from "./rules/reads.ts";
import type {
  ChangeResult,
  ProposalOutcome,
  ProposeResult,
  ReadIndexResult,
  Ready,
  StepResult,
  TransferResult,
} from "./data/ready.ts";
import {
  announceCommit,
  onEntriesForPeer,
  proposeCommand,
  replicate,
} from "./rules/replication.ts";
import { checkRestoredState } from "./state/restored-state.ts";
import { emptyState, type RestoredState, Server } from "./state/server.ts";
import { compactTo, onSnapshotInstalled, type SnapshotPosition } from "./rules/snapshot.ts";
import { explain, type RaftStatus, statusOf } from "./status.ts";
import {
  beginTransfer,
  continueTransfer,
  offerLeadership,
  onTransferTick,
} from "./rules/transfer.ts";
import type { Configuration, Entry, EntryId, NodeId } from "./data/types.ts";

/**
 * One server of a Raft cluster, as a deterministic function of its inputs.
 *
 * The caller passes in time, messages, proposals and completions, then calls {@link Raft.ready} and performs its outputs.
 * No method blocks. Messages from peers never cause an exception. A violated invariant throws an `InvariantViolation`; the
 * server must not be used after that.
 */
export class Raft {
  readonly #server: Server;
  #lastReadId = 0;

  /**
   * `restored` is the persistent state; default: that of a new server. Throws a `RaftOptionsError`
   * on invalid options, and with the code `QUORATE_LOG_CORRUPT` if `restored` is impossible.
   */
  constructor(options: RaftOptions, restored: RestoredState = emptyState) {
    const complete = completeOptions(options);
    checkRestoredState(restored);
    this.#server = new Server(complete, restored);
  }

  /**
   * Returns the milliseconds for which a server with these options promises its leader not to vote;
   * 0 without lease reads. A driver that restarts a server with a smaller value must first wait for
   * the difference. Throws a `RaftOptionsError` on invalid options.
   */
  static promiseMs(options: RaftOptions): number {
    return promiseMsOf(completeOptions(options));
  }

  /**
   * Advances the time and handles expired timeouts. `now` is monotonic milliseconds; earlier values than the last are
   * ignored.
   */
  tick(now: number): void {
    this.#input(now, (server) => {
      const electionDeadline = server.electionDeadline ?? server.restartElectionTimer();
      if (server.role.name === "leader") {
        server.pace.observe(server.now - server.role.heartbeatDue, server.now);
        onTransferTick(server, server.role);
        onLeaderTick(server, server.role);
      } else if (server.now >= electionDeadline)
        onElectionTimer(server, server.now - electionDeadline);
    });
  }

  /** Returns when `tick` must be called next, in the same milliseconds. */
  nextDeadline(): number {
    const server = this.#server;
    if (server.role.name === "leader") return leaderDeadline(server, server.role);
    return server.electionDeadline ?? server.now;
  }

  /**
   * Handles a message that arrived at `now`. After a pause of the process, pass in the received messages before calling `tick`,
   * so that the pause does not cause an election. Never throws on bad messages.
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

  /** Appends a command to the log if this server leads. It is committed when `Ready.committed` contains it. */
  propose(data: Uint8Array): ProposeResult {
    if (!ArrayBuffer.isView(data))
      throw invalid(`a command is ${typeof data}`, "encode it as a Uint8Array");
    return this.#input(undefined, (server) => proposeCommand(server, data));
  }

  /**
   * Changes the members of the cluster. The new configuration is used from this call on. The change is complete when the
   * configuration in use is committed and not joint. Thesis chapter 4.
   */
  proposeConfiguration(request: ChangeRequest): ChangeResult {
    return this.#input(undefined, (server) => proposeChange(server, request));
  }

  /**
   * Requests the index up to which the state machine must have applied to answer a linearizable read. With `forward`, a
   * follower requests it from its leader. Thesis 6.4.
   */
  readIndex({ forward = false }: { readonly forward?: boolean } = {}): ReadIndexResult {
    return this.#input(undefined, (server) => {
      this.#lastReadId += 1;
      return requestRead(server, { readId: this.#lastReadId, forward });
    });
  }

  /**
   * Transfers leadership to `to`, or to the most up-to-date voter. Proposals are refused until
   * another server leads, or until an election timeout and the measured delays of the target have
   * passed since `now` (`transferAborted`). Thesis 3.10.
   */
  transferLeadership(to?: NodeId, now?: number): TransferResult {
    return this.#input(now, (server) => beginTransfer(server, to));
  }

  /**
   * Returns the index up to which the state machine must have applied to answer a lease read at `now`. Returns undefined without
   * a valid lease: use a linearizable read then. After computing the answer, call this again with the current time, and discard
   * the answer if the lease has expired. Thesis 6.4.1.
   */
  leaseReadIndex(now: number): number | undefined {
    return leaseReadIndex(this.#server, now);
  }

  /**
   * Starts an election without waiting for the election timeout, but not before the last leader's lease has expired. Does
   * nothing on a leader or a server without a vote. `now` defaults to the time of the latest input.
   */
  campaign(now?: number): void {
    this.#input(now, (server) => {
      if (server.role.name !== "leader" && server.mayCampaign) campaignEarly(server);
    });
  }

  /**
   * Allows or forbids the first election of a cluster. While it is forbidden, this server does not
   * campaign with an empty log. It still votes and follows a leader. Default: allowed.
   */
  allowForming(isAllowed: boolean): void {
    this.#input(undefined, (server) => allowForming(server, isAllowed));
  }

  /**
   * Replaces `options.configuration` while the log is empty, for servers that find their founders
   * after the start. The caller must keep the founders of a server that has voted, or that vote
   * could form two clusters. Throws a `RaftOptionsError` if the log has an entry.
   */
  setFounders(configuration: Configuration): void {
    this.#input(undefined, (server) => setFounders(server, configuration));
  }

  /**
   * Reports with which founders each server, this one included, would form a cluster if it lost its
   * disk. Omit servers that would form none. A leader refuses a change of voters after which the
   * founders of a member would be less than a majority (`listsTooFew`).
   */
  reportFounders(foundersByMember: ReadonlyMap<NodeId, readonly NodeId[]>): void {
    this.#server.foundersByMember = foundersByMember;
  }

  /**
   * The members whose reported founders are less than a majority of the voters. Learners that wait
   * for a promotion count as voters here: such a member prevents their promotion.
   */
  get membersThatListTooFew(): readonly NodeId[] {
    return shortLists(this.#server);
  }

  /**
   * Reports that the committed configuration of a peer, as of `index`, does not contain this
   * server. If no leader contacts this server either, its status says that it was removed. It still
   * campaigns: elections do not depend on such reports.
   */
  reportRemoval(index: number): void {
    this.#input(undefined, (server) => {
      server.reportedRemovalIndex = Math.max(server.reportedRemovalIndex, index);
    });
  }

  /**
   * Reports that the connection to `peer` has closed. Pass in its last messages first. With adaptive timing, a follower then waits
   * no longer for that leader than it has promised. A false report is safe.
   */
  reportDisconnect(peer: NodeId, now: number): void {
    this.#input(now, (server) => {
      if (server.role.name === "leader") onPeerDisconnected(server, server.role, peer);
      else if (peer === server.leaderId) onLeaderDisconnected(server);
    });
  }

  /**
   * Announces that this leader may not send anything for `ms` milliseconds, so that its followers
   * wait that much longer. It applies until the next call, or the end of the leadership. 0 ends it.
   */
  expectPause(ms: number, now: number): void {
    this.#input(now, (server) => expectPause(server, ms));
  }

  /**
   * Makes the next heartbeat of a leader due now, even if it is idle. `lastContactMs` in the status
   * then shows which peers still run. Does nothing on other servers.
   */
  checkPeers(now: number): void {
    this.#input(now, (server) => {
      if (server.role.name !== "leader") return;
      wake(server, server.role);
      server.role.heartbeatDue = server.now;
    });
  }

  /**
   * Reports that the write with this sequence number and all earlier ones are durable at `now`;
   * default: the time of the latest input.
   */
  persisted(sequence: number, now?: number): void {
    this.#input(now, (server) => {
      const { durability } = server;
      if (durability.isDurable(sequence)) return;
      const { waitingSince = server.now, isStoringVote: wasStoringVote } = durability;
      server.disk.onWritten(waitingSince, server.now);
      durability.completed(sequence, server.now);
      for (const message of durability.takeReleased()) server.send(message);
      if (wasStoringVote && !durability.isStoringVote) onVoteStored(server);
      onCandidateDurable(server);
      // The leader's own entries count only once they are durable.
      if (server.role.name === "leader") advanceCommit(server, server.role);
      forgetBacklog(server);
    });
  }

  /** Reports that the state machine has applied all entries up to `index`. */
  applied(index: number): void {
    this.#input(undefined, (server) => {
      server.lastApplied = Math.max(server.lastApplied, Math.min(index, server.handedOver));
      forgetEntries(server);
    });
  }

  /**
   * Replaces the log with a durable snapshot from the leader. Call it before restoring the state machine. Returns false if the
   * snapshot is outdated: the state machine must not be restored then.
   */
  snapshotInstalled(position: SnapshotPosition): boolean {
    return this.#input(undefined, (server) => onSnapshotInstalled(server, position));
  }

  /** Compacts the log up to `index`, which a durable snapshot must contain. Returns the new base of the log. */
  compact(index: number): EntryId {
    return this.#input(undefined, (server) => compactTo(server, index));
  }

  /** Returns the configuration as of `index`, for a snapshot that ends there. */
  configurationAt(index: number): Configuration {
    return this.#server.configurations.asOf(index).configuration;
  }

  /** The configuration that this server uses: the latest in its log, committed or not. */
  get latestConfiguration(): PlacedConfiguration {
    return this.#server.configurations.current;
  }

  /**
   * The configurations that servers may use now, oldest first: the latest committed one and those after it. Messages from all
   * of their members must be accepted, because a leader continues until its own removal is committed. Thesis 4.2.2.
   */
  get configurationsInUse(): readonly PlacedConfiguration[] {
    const { configurations, commitIndex } = this.#server;
    return configurations.since(commitIndex);
  }

  /** Passes in the entries that a `LogRead` requested: consecutive from its first index, at least one. */
  logRead(logReadId: number, entries: readonly Entry[]): void {
    this.#input(undefined, (server) => {
      const purpose = server.logReadPurposes.get(logReadId);
      server.logReadPurposes.delete(logReadId);
      const current = areInLog(server, entries) ? entries : [];
      if (purpose?.for === "peer") onEntriesForPeer(server, purpose.peer, purpose.term, current);
      if (purpose?.for === "apply") onEntriesForApply(server, current);
    });
  }

  /** Returns all pending outputs, as of `now` or the latest input. May be called again before earlier outputs are performed. */
  ready(now?: number): Ready {
    return this.#input(now, (server) => {
      if (server.role.name === "leader") concludeChange(server, server.role);
      forwardReads(server);
      if (server.role.name === "leader") {
        maintainMembership(server, server.role);
        offerLeadership(server, server.role);
        if (server.lastApplied < server.log.lastIndex || server.role.reads.size > 0)
          wake(server, server.role);
        serveWaitingReads(server, server.role);
        replicate(server, server.role);
        announceCommit(server, server.role);
        continueTransfer(server, server.role);
      }
      server.output.committed = takeCommitted(server);
      server.output.write = server.durability.takeWrite(server.log, server.now);
      return server.takeOutput();
    });
  }

  /** Returns the outcome of a proposal that this server accepted. */
  outcomeOf(proposal: EntryId): ProposalOutcome {
    return outcomeOf(this.#server, proposal);
  }

  /** The options with all defaults filled in. */
  get options(): CompleteOptions {
    return this.#server.options;
  }

  /** True while this server is the leader of its term. A later term may already have another one. */
  get isLeader(): boolean {
    return this.#server.role.name === "leader";
  }

  /** Returns the status as of `now`; default: the latest input. */
  status(now?: number): RaftStatus {
    this.#advance(now);
    return statusOf(this.#server);
  }

  /** Explains in words why there is no leader, or why the commit index does not advance, as of `now` or the latest input. */
  explain(now?: number): string {
    this.#advance(now);
    return explain(this.#server);
  }

  #advance(now: number | undefined): void {
    const server = this.#server;
    if (now === undefined) return;
    // No deadline would ever expire after such a time.
    if (!Number.isFinite(now))
      throw invalid(`now is ${String(now)}`, "give monotonic milliseconds");
    server.now = Math.max(server.now, now);
    if (server.options.reads.lease) server.leaderContactAt ??= server.now;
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

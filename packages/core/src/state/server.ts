// The state of one server (thesis figure 3.1), and its transitions of term and role. The rules of
// Raft are functions over this state, in rules/.

import { AdaptiveTimeouts } from "../additions/adaptive-timeouts.ts";
import { CommitNotices } from "../additions/commit-notices.ts";
import { ElectionBackoff } from "../additions/election-backoff.ts";
import { Bootstrap } from "../additions/bootstrap.ts";
import { hasLostStore, isVotingStore } from "../additions/incarnations.ts";
import { FailedOffers } from "../additions/preferred-leader.ts";
import { HeldLease } from "../additions/read-leases.ts";
import { Removal } from "../additions/removal.ts";
import { DiskSpeed } from "../additions/slow-hardware.ts";
import { Witness } from "../additions/witness.ts";
import { membersOf } from "../data/configuration.ts";
import type { Message } from "../data/message.ts";
import type { CompleteOptions } from "../data/options.ts";
import type { RaftEvent, Ready, StepDownReason } from "../data/ready.ts";
import type { Configuration, Entry, NodeId, RestoredState } from "../data/types.ts";
import { ConfigurationHistory } from "./configuration-history.ts";
import { Durability } from "./durability.ts";
import { RaftLog } from "./log.ts";
import { ForwardedReads } from "./read-queues.ts";
import type { Leader, RoleState } from "./roles.ts";

/** Why entries are being read from storage. */
export type LogReadPurpose =
  | { readonly for: "apply" }
  | { readonly for: "peer"; readonly peer: NodeId; readonly term: number };

/** The outputs since the last call of `ready()`: a {@link Ready} to which the rules add. */
type Output = {
  -readonly [Part in keyof Ready]: Part extends "committed" ? Ready[Part] : Growing<Ready[Part]>;
};

type Growing<Value> = Value extends readonly (infer Item)[] ? Item[] : Value;

/** The state of one server. All times are the caller's monotonic milliseconds. */
export class Server {
  readonly id: NodeId;
  readonly options: CompleteOptions;

  // Persistent state. Thesis figure 3.1.
  term: number;
  votedFor: NodeId | undefined;
  readonly log: RaftLog;
  readonly configurations: ConfigurationHistory;
  /** Tracks which part of the persistent state is already on disk. */
  readonly durability: Durability;

  // Volatile state. Thesis figure 3.1.
  role: RoleState = { name: "follower", leaderId: undefined };
  commitIndex: number;
  /** The last index that the driver has reported as applied. */
  lastApplied: number;
  readonly forwardedReads: ForwardedReads = new ForwardedReads();

  // Time.
  /** The time of the latest input. */
  now = 0;
  /** The lower bound of the election timeout. */
  readonly minTimeoutMs: number;
  /** The upper bound of the election timeout, which is also the unit of most other waits. */
  readonly maxTimeoutMs: number;
  electionTimerStarted = 0;
  /** When the election timeout expires. Undefined before the first `tick`. */
  electionDeadline: number | undefined;
  /** When a message from a leader was last accepted. Changes of role and term do not reset it. */
  leaderContactAt: number | undefined;

  // Work for the driver.
  output: Output = emptyOutput();
  /** The last index that was handed to the driver to be applied. */
  applyingIndex: number;
  /** Old entries from storage that wait to be handed over. */
  fetchedForApply: readonly Entry[] = [];
  readonly logReadPurposes: Map<number, LogReadPurpose> = new Map();
  lastLogReadId = 0;

  // Additions to the thesis. Skip them on a first reading.
  readonly adaptive: AdaptiveTimeouts = new AdaptiveTimeouts();
  readonly backoff: ElectionBackoff = new ElectionBackoff();
  readonly commitNotices: CommitNotices = new CommitNotices();
  readonly disk: DiskSpeed = new DiskSpeed();
  readonly failedOffers: FailedOffers = new FailedOffers();
  readonly lease: HeldLease = new HeldLease();
  readonly bootstrap: Bootstrap = new Bootstrap();
  readonly removal: Removal;
  readonly witness: Witness = new Witness();
  /** True while the driver forbids this server to lead. */
  isSuspended = false;

  constructor(options: CompleteOptions, restored: RestoredState) {
    this.id = options.id;
    this.options = options;
    [this.minTimeoutMs, this.maxTimeoutMs] = options.timing.electionTimeoutMs;
    this.term = restored.hardState.term;
    this.votedFor = restored.hardState.votedFor;
    this.log = new RaftLog(restored.log);
    const first = {
      index: restored.log.base.index,
      configuration: restored.configuration ?? options.configuration,
    };
    this.configurations = new ConfigurationHistory(first, restored.configurations);
    this.durability = new Durability(restored.log.lastIndex);
    this.commitIndex = restored.applied;
    this.lastApplied = restored.applied;
    this.applyingIndex = restored.applied;
    const isCommitted = this.configurations.hasRemoved(this.id, this.commitIndex);
    this.removal = new Removal({ isCommitted });
  }

  /** The leader of the current term, if it is known. */
  get leaderId(): NodeId | undefined {
    if (this.role.name === "leader") return this.id;
    return this.role.name === "follower" ? this.role.leaderId : undefined;
  }

  /** The configuration in use: the newest in the log, committed or not. Thesis 4.1. */
  get configuration(): Configuration {
    return this.configurations.current.configuration;
  }

  /** All other members. */
  get peers(): readonly NodeId[] {
    return membersOf(this.configuration).filter((member) => member !== this.id);
  }

  /**
   * True for a voter of any configuration that may still be in use. A server whose removal is not
   * committed may be the only server that can win an election. Thesis 4.2.2.
   *
   * False even for a voter if it is suspended, if it has lost its store, or if its log is empty and
   * the driver forbids the first election.
   */
  get mayCampaign(): boolean {
    if (this.isSuspended) return false;
    if (hasLostStore(this) || this.bootstrap.forbidsCampaign(this)) return false;
    const inUse = this.configurations.since(this.commitIndex);
    return inUse.some(({ configuration }) => isVotingStore(this, configuration));
  }

  // Terms and roles

  /**
   * Adopts a later term from a message, and becomes a follower. Only a granted vote or contact with
   * a leader restarts the election timer, so this does not. Thesis 3.3.
   */
  adoptTerm(term: number): void {
    if (this.role.name === "leader") {
      const detail = `another server is in term ${term}, this leader was in term ${this.term}`;
      this.stepDown(this.role, "higherTerm", detail);
    }
    this.enterTerm(term);
    this.becomeFollower(undefined);
  }

  /** Moves to a later term and clears the vote. Term and vote are stored as one record. */
  enterTerm(term: number): void {
    this.emit({ type: "termChanged", term, previousTerm: this.term });
    this.term = term;
    this.votedFor = undefined;
    this.durability.hardStateChanged({ term, votedFor: undefined });
  }

  /** Casts the one vote of this term. */
  voteFor(candidate: NodeId): void {
    this.votedFor = candidate;
    this.durability.hardStateChanged({ term: this.term, votedFor: candidate });
  }

  /** Changes the role, and reports a change of role or leader. */
  becomeRole(role: RoleState): void {
    const previousRole = this.role.name;
    const previousLeader = this.leaderId;
    this.role = role;
    this.backoff.onRoleChanged();
    this.lease.onRoleChanged();
    this.removal.onRoleChanged(this);
    this.witness.onRoleChanged(this);
    if (previousRole !== role.name) {
      this.emit({ type: "roleChanged", role: role.name, previousRole, term: this.term });
    }
    if (previousLeader !== this.leaderId) {
      this.emit({ type: "leaderChanged", leaderId: this.leaderId, term: this.term });
    }
  }

  /** Follows `leaderId`, or waits for a leader if it is undefined. Does not restart the timer. */
  becomeFollower(leaderId: NodeId | undefined): void {
    if (this.role.name === "follower" && this.role.leaderId === leaderId) return;
    this.becomeRole({ name: "follower", leaderId });
  }

  /** Turns a candidate or pre-candidate into a follower. Does nothing in other roles. */
  endCampaign(): void {
    const { name } = this.role;
    if (name === "candidate" || name === "preCandidate") this.becomeFollower(undefined);
  }

  /** Gives up leadership and rejects pending reads. Thesis 3.3, 6.2. */
  stepDown(leader: Leader, reason: StepDownReason, detail: string): void {
    this.emit({ type: "steppedDown", term: this.term, reason, detail });
    this.becomeFollower(undefined);
    this.restartElectionTimer();
    // Only a leader sends snapshots.
    this.output.snapshotNeeded = [];
    for (const { readId, from } of leader.reads.takeAll()) {
      if (from === undefined) this.output.rejectedReads.push({ readId, reason: "leadershipLost" });
    }
  }

  // Timeouts

  /**
   * Restarts the election timer, and returns its deadline. The timeout is random, so that servers
   * rarely campaign together and split the vote. Thesis 3.4.
   */
  restartElectionTimer(): number {
    const share = this.options.random();
    const randomMs = this.minTimeoutMs + share * (this.maxTimeoutMs - this.minTimeoutMs);
    const adaptedMs = this.adaptive.extend(this, randomMs);
    this.electionTimerStarted = this.now;
    this.electionDeadline = this.now + this.backoff.extend(this, adaptedMs, share);
    return this.electionDeadline;
  }

  /**
   * The end of this server's promise to its last leader. With `leaderLease`, the server refuses to
   * vote until then, even for itself, except in a leadership transfer. Neither a later term nor
   * another role ends it earlier. Thesis 4.2.3.
   */
  get leaderLeaseEnd(): number {
    return (this.leaderContactAt ?? Number.NEGATIVE_INFINITY) + this.minTimeoutMs;
  }

  /** The time that the additions add to every timeout now. In the thesis it is always 0. */
  get extensionMs(): number {
    const adaptiveMs = this.adaptive.extensionMs(this);
    if (this.role.name !== "leader") return adaptiveMs;
    return adaptiveMs + this.backoff.longestMs + this.role.pace.expectedPauseMs;
  }

  // The log

  /** Appends entries to the log, and uses any configuration among them at once. Thesis 4.1. */
  append(entries: readonly Entry[]): void {
    const previous = this.configurations.current;
    this.log.append(entries);
    for (const entry of entries) {
      if (entry.kind === "configuration") this.configurations.append(entry);
    }
    if (this.configurations.current !== previous) this.reportConfiguration();
  }

  /** Removes the entries from `index` on, with their configurations. */
  truncateFrom(index: number): void {
    const previous = this.configurations.current;
    this.log.truncateFrom(index);
    this.configurations.truncateFrom(index);
    this.durability.truncated(index);
    if (previous.index >= index) this.reportConfiguration();
  }

  // Outputs

  /**
   * Returns the header of a message. Frequent messages list these fields themselves, because a
   * spread is slower.
   */
  headerTo(to: NodeId): Pick<Message, "from" | "to" | "term"> {
    return { from: this.id, to, term: this.term };
  }

  /** Sends a message that does not depend on pending writes. */
  send(message: Message): void {
    this.output.messages.push(message);
  }

  /** Sends a message as soon as the current state is durable. See durability.ts. */
  sendWhenDurable(message: Message): void {
    if (this.durability.isDurable(this.durability.sequenceOfCurrentState(this.log))) {
      this.send(message);
    } else this.durability.hold(message, this.log);
  }

  emit(event: RaftEvent): void {
    this.output.events.push(event);
  }

  reportConfiguration(): void {
    this.emit({ type: "configurationChanged", ...this.configurations.current });
  }

  /** Removes and returns all outputs. */
  takeOutput(): Output {
    const output = this.output;
    this.output = emptyOutput();
    return output;
  }
}

function emptyOutput(): Output {
  return {
    write: undefined,
    messages: [],
    committed: [],
    confirmedReads: [],
    rejectedReads: [],
    logReads: [],
    compactTo: undefined,
    snapshotNeeded: [],
    snapshotChunks: [],
    snapshotResponses: [],
    events: [],
  };
}

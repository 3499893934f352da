// The state of one server (thesis figure 3.1), with the transitions of role and term. The rules of Raft are functions over
// this state, in the files named after them.

import {
  ConfigurationHistory,
  isCurrentIncarnation,
  isFormed,
  membersOf,
  votersOf,
} from "../data/configuration.ts";
import { Durability } from "./durability.ts";
import { ElectionBackoff } from "../additions/election-backoff.ts";
import { drawElectionTimeout } from "../additions/election-timer.ts";
import { required } from "../data/errors.ts";
import type { ReadLease } from "./lease.ts";
import { RaftLog } from "./log.ts";
import type { Message } from "../data/message.ts";
import type { CompleteOptions } from "../data/options.ts";
import { Pace } from "../additions/adaptive-timeouts.ts";
import type { Progress } from "./progress.ts";
import { ForwardedReads, type ReadQueue } from "./read-queues.ts";
import type { RaftEvent, Ready, StepDownReason } from "../data/ready.ts";
import { DiskSpeed } from "../additions/slow-hardware.ts";
import type { Configuration, Entry, HardState, LogSummary, NodeId } from "../data/types.ts";

/** The persistent state of a server at startup; {@link emptyState} for a new server. */
export type RestoredState = {
  readonly hardState: HardState;
  readonly log: LogSummary;
  /** The configuration of the snapshot that the log begins with, if there is one. */
  readonly configuration?: Configuration;
  /** All entries of kind `configuration` in the log, oldest first. */
  readonly configurations: readonly Entry[];
  /** Last index that the state machine has applied: from `log.base.index` to `log.lastIndex`. */
  readonly applied: number;
};

/** The state of a server that has never run. */
export const emptyState: RestoredState = {
  hardState: { term: 0, votedFor: undefined },
  log: { base: { index: 0, term: 0 }, lastIndex: 0, termRuns: [] },
  configurations: [],
  applied: 0,
};

/** Follows a leader, or waits for one. */
type Follower = { readonly name: "follower"; readonly leaderId: NodeId | undefined };

/** Requests pre-votes for an election in the next term. */
type PreCandidate = { readonly name: "preCandidate"; readonly votes: Map<NodeId, boolean> };

/** Requests votes in the current term. */
export type Candidate = {
  readonly name: "candidate";
  readonly votes: Map<NodeId, boolean>;
  /** The incarnation of each server that responded. */
  readonly incarnations: Map<NodeId, string>;
  /** The write that makes the candidate's own vote durable. Until then, that vote does not count. */
  readonly voteSequence: number;
  /** True if another server should try first, so the next attempt waits longer. */
  hasYielded: boolean;
};

/** Replicates its log to all other members. */
export type Leader = {
  readonly name: "leader";
  /** Every other member of the configuration. */
  readonly peers: Map<NodeId, Progress>;
  /** Removed members that have not been informed of the committed removal yet. */
  readonly leaving: Map<NodeId, Progress>;
  /** Index of the empty entry that began this leadership. */
  readonly firstOwnIndex: number;
  readonly reads: ReadQueue;
  readonly lease: ReadLease;
  heartbeatDue: number;
  /** With adaptive timing: when the leader last had work to do, and when it last announced that it is idle. */
  activeAt: number;
  idleAt: number;
  /** For how long the idle leader has last requested no responses. */
  restMs: number;
  /** See expected-pause.ts. */
  expectedPauseMs: number;
  /** Time of the election or of the last offer of leadership. Limits the rate of offers. */
  offeredAt: number;
  /** Since when entries are committed that are not on the leader's own disk yet. */
  behindFollowersSince: number | undefined;
  /** The pending leadership transfer. Proposals are refused meanwhile. */
  transfer: Transfer | undefined;
  /** Bytes of own proposals that are not committed yet. */
  uncommittedBytes: number;
};

/** A pending leadership transfer. Thesis 3.10. */
type Transfer = {
  readonly to: NodeId;
  /** When the leader aborts the transfer, in the caller's milliseconds. */
  readonly deadline: number;
  /** True once the target has the whole log and was sent `timeoutNow`. */
  isTargetTold: boolean;
};

/** Failed offers of leadership to one server. */
type FailedOffers = {
  readonly count: number;
  /** No further offer before this time, in the caller's milliseconds. */
  readonly retryAt: number;
  /** Index of the configuration at that time. A new configuration resets the count. */
  readonly configurationIndex: number;
};

/** The role of a server with the state that only this role has. */
type RoleState = Follower | PreCandidate | Candidate | Leader;

/** The purpose of a log read. */
export type LogReadPurpose =
  | { readonly for: "apply" }
  | { readonly for: "peer"; readonly peer: NodeId; readonly term: number };

/** The outputs since the last call of `ready()`: a {@link Ready} to which the rules add. */
type Output = {
  -readonly [Part in keyof Ready]: Part extends "committed" ? Ready[Part] : Growing<Ready[Part]>;
};
type Growing<Value> = Value extends readonly (infer Item)[] ? Item[] : Value;

/** The state of one server. */
export class Server {
  readonly id: NodeId;
  readonly options: CompleteOptions;
  /** The bounds of the election timeout, which are also the unit of most other waits. */
  readonly minTimeoutMs: number;
  readonly maxTimeoutMs: number;
  readonly log: RaftLog;
  readonly durability: Durability;
  readonly pace: Pace;
  readonly backoff: ElectionBackoff;
  readonly disk: DiskSpeed;
  readonly configurations: ConfigurationHistory;
  /** The caller's monotonic milliseconds at the latest input. */
  now = 0;
  /**
   * Time of the last accepted message from a leader; later changes of role and term do not reset it. With lease reads, the first
   * input counts as such a message, because the server may have accepted one just before a restart.
   */
  leaderContactAt: number | undefined;
  term: number;
  votedFor: NodeId | undefined;
  /** Incarnation of the candidate in `votedFor`. Used only while a cluster is formed, so it is not persisted. */
  votedForIncarnation: string | undefined;
  /** False while this server must not campaign with an empty log; see forming.ts. */
  mayForm = true;
  /** The founders with which each member would form a cluster if it lost its disk. */
  foundersByMember: ReadonlyMap<NodeId, readonly NodeId[]> = new Map();
  role: RoleState = { name: "follower", leaderId: undefined };
  /** When the election timeout expires; undefined before the first `tick`. */
  electionDeadline: number | undefined;
  electionTimerStarted = 0;
  commitIndex: number;
  /**
   * How this server learned that it was removed: from a committed configuration in its log, or from a peer. The report of a peer
   * counts until a leader contacts this server.
   */
  removal: "committed" | "reported" | undefined;
  /** Highest log index as of which a peer reported that the committed configuration does not contain this server. */
  reportedRemovalIndex = 0;
  /** Last index that the driver has reported as applied. */
  lastApplied: number;
  /** Last index that was handed to the driver for application. */
  handedOver: number;
  /** Old entries from storage that wait to be handed over. */
  fetchedForApply: readonly Entry[] = [];
  readonly forwardedReads: ForwardedReads = new ForwardedReads();
  /** By the server that leadership was offered to. */
  readonly failedOffers: Map<NodeId, FailedOffers> = new Map();
  readonly logReadPurposes: Map<number, LogReadPurpose> = new Map();
  lastLogReadId = 0;
  output: Output = emptyOutput();

  constructor(options: CompleteOptions, restored: RestoredState) {
    this.id = options.id;
    this.options = options;
    [this.minTimeoutMs, this.maxTimeoutMs] = options.timing.electionTimeoutMs;
    this.pace = new Pace(options.timing);
    this.backoff = new ElectionBackoff(this.minTimeoutMs);
    this.disk = new DiskSpeed(options.timing);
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
    this.lastApplied = this.commitIndex;
    this.handedOver = this.commitIndex;
    this.removal = this.configurations.hasRemoved(this.id, this.commitIndex)
      ? "committed"
      : undefined;
  }

  /** The leader of the current term as far as this server knows. */
  get leaderId(): NodeId | undefined {
    if (this.role.name === "leader") return this.id;
    return this.role.name === "follower" ? this.role.leaderId : undefined;
  }

  /** The configuration in use: the newest in the log, committed or not. Thesis 4.1. */
  get configuration(): Configuration {
    return this.configurations.current.configuration;
  }

  /** True while a new cluster is being formed: the log is empty, and no incarnations are recorded yet. */
  get isForming(): boolean {
    return (
      this.options.incarnation !== undefined &&
      this.log.lastIndex === 0 &&
      !isFormed(this.configuration)
    );
  }

  /** False if the configuration contains another incarnation of this server, whose votes and entries are lost. */
  get hasCurrentIncarnation(): boolean {
    return isCurrentIncarnation(this.configuration, this.id, this.options.incarnation);
  }

  /**
   * True for a voter of any configuration that may still be in use. A server whose removal is not committed may be the only one
   * that can win an election. Thesis 4.2.2.
   */
  get mayCampaign(): boolean {
    if (!this.hasCurrentIncarnation) return false;
    if (this.log.lastIndex === 0 && !this.mayForm) return false;
    const inUse = this.configurations.since(this.commitIndex);
    return inUse.some(({ configuration }) => votersOf(configuration).includes(this.id));
  }

  /** True if this server was removed and, as far as it knows, not added again. */
  get isRemoved(): boolean {
    return this.removal !== undefined;
  }

  /** All other members. */
  get peers(): readonly NodeId[] {
    return membersOf(this.configuration).filter((member) => member !== this.id);
  }

  /** Appends entries to the log, and uses configurations among them at once. Thesis 4.1. */
  append(entries: readonly Entry[]): void {
    this.log.append(entries);
    for (const entry of entries)
      if (entry.kind === "configuration") this.configurations.append(entry);
    this.#reportConfiguration(entries.some(({ kind }) => kind === "configuration"));
  }

  /** Removes the entries from `index` on, with their configurations. */
  truncateFrom(index: number): void {
    const { current } = this.configurations;
    this.log.truncateFrom(index);
    this.configurations.truncateFrom(index);
    this.durability.truncated(index);
    this.#reportConfiguration(current.index >= index);
  }

  /** When a pending write will have taken too long; Infinity if none is pending. */
  get diskDeadline(): number {
    const since = this.durability.waitingSince;
    return since === undefined
      ? Number.POSITIVE_INFINITY
      : since + this.disk.stallMs + this.extensionMs;
  }

  /** The time that is added to timeouts now. There is none after the leader's connection has closed, or between pre-votes. */
  get extensionMs(): number {
    const { role, pace, now } = this;
    if (role.name === "preCandidate") return 0;
    if (role.name === "leader") {
      return pace.extensionMs(now) + this.backoff.longestMs + role.expectedPauseMs;
    }
    if (role.name !== "follower" || role.leaderId === undefined) return pace.extensionMs(now);
    return pace.isDisconnected ? 0 : pace.graceMs + pace.extensionMs(now);
  }

  /** Returns since when a peer is silent. With adaptive timing, the time in which the leader sent no heartbeat does not count. */
  silentSince({ lastContact, awaitedSince = this.now }: Progress): number {
    return this.options.timing.adaptive ? awaitedSince : lastContact;
  }

  /** True if a peer has been silent for less than the maximum election timeout. */
  isResponsive(progress: Progress): boolean {
    return this.now - this.silentSince(progress) < this.maxTimeoutMs + this.extensionMs;
  }

  /** Returns the header of a message to `to`. Frequent messages list these fields themselves, which is faster than a spread. */
  headerTo(to: NodeId): Pick<Message, "from" | "to" | "term"> {
    return { from: this.id, to, term: this.term };
  }

  /** Sends a message that does not depend on pending writes. */
  send(message: Message): void {
    this.output.messages.push(message);
  }

  /** Sends a message as soon as the current state is durable. */
  sendWhenDurable(message: Message): void {
    if (this.durability.isDurable(this.durability.sequenceOfNow(this.log))) this.send(message);
    else this.durability.hold(message, this.log);
  }

  emit(event: RaftEvent): void {
    this.output.events.push(event);
  }

  /** Restarts the election timer with a new random timeout, and returns its deadline. Thesis 3.4. */
  restartElectionTimer(): number {
    this.electionTimerStarted = this.now;
    this.electionDeadline = this.now + drawElectionTimeout(this);
    return this.electionDeadline;
  }

  /** Moves to a later term, without a vote in it: term and vote change as one record. Thesis figure 3.1. */
  enterTerm(term: number): void {
    this.emit({ type: "termChanged", term, previousTerm: this.term });
    this.term = term;
    this.votedFor = undefined;
    this.votedForIncarnation = undefined;
    this.durability.hardStateChanged({ term, votedFor: undefined });
  }

  /** Casts the one vote of this term. */
  voteFor(candidate: NodeId): void {
    this.votedFor = candidate;
    this.durability.hardStateChanged({ term: this.term, votedFor: candidate });
  }

  /** Changes the role and reports a change of role or leader. */
  becomeRole(role: RoleState): void {
    const previousRole = this.role.name;
    const previousLeader = this.leaderId;
    this.role = role;
    if (previousRole !== role.name) {
      this.emit({ type: "roleChanged", role: role.name, previousRole, term: this.term });
    }
    if (this.leaderId !== undefined && this.removal === "reported") this.removal = undefined;
    if (previousLeader !== this.leaderId) {
      this.emit({ type: "leaderChanged", leaderId: this.leaderId, term: this.term });
    }
  }

  /** Follows `leaderId`, or waits for a leader if it is undefined. Does not restart the election timer. */
  becomeFollower(leaderId: NodeId | undefined): void {
    if (this.role.name === "follower" && this.role.leaderId === leaderId) return;
    this.becomeRole({ name: "follower", leaderId });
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

  #reportConfiguration(hasChanged: boolean): void {
    if (hasChanged) this.emit({ type: "configurationChanged", ...this.configurations.current });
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
    snapshotAnswers: [],
    events: [],
  };
}

/** Returns the progress of another member. A leader has one for each member of the configuration in use. */
export function progressOf(leader: Leader, member: NodeId): Progress {
  return required(leader.peers.get(member), "the progress of a member");
}

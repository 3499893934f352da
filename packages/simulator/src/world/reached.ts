// Counts rare situations, in which defects usually appear. They show how much a run has covered.

import type { Configuration, NodeId } from "@quorate/contracts";
import {
  isElected,
  leaderLeaseMsOf,
  type Observer,
  type Surroundings,
} from "../checkers/checker.ts";
import { isMember } from "../checkers/configurations.ts";

/** Every rare situation, with a count of 0. */
export const nothingReached = {
  /** Elections won. */
  leaderships: 0,
  /** Terms without a leader. */
  termsWithoutLeader: 0,
  /** A leader crashed. */
  leaderCrashes: 0,
  /** The process of a leader was paused. */
  leaderPauses: 0,
  /** A leader with uncommitted entries was deposed. */
  deposedWithUncommitted: 0,
  /** Two servers were leaders at the same time, in different terms. */
  twoLeaders: 0,
  /** Conflicting entries were truncated from a log. */
  logsRepaired: 0,
  /** A leader committed entries of an earlier term together with one of its own. */
  oldTermCommits: 0,
  /** A crash lost writes that were not durable. */
  lostWrites: 0,
  /** A crash left a partial write. */
  tornWrites: 0,
  /** A message overtook another one. */
  reorderedMessages: 0,
  /** Nodes stopped because of a disk error. */
  failStops: 0,
  /** A proposal was replaced by another entry, and its client received that result. */
  proposalsDropped: 0,
  /** Clients repeated an operation. Only in workloads with repeatable operations. */
  repetitions: 0,
  /** Clients did not learn the outcome of an operation. */
  unknownOutcomes: 0,
  /** Linearizable reads that were answered. */
  readsAnswered: 0,
  /** Linearizable reads that were answered by a follower. */
  readsForwarded: 0,
  /** Linearizable reads that a leader could not confirm. */
  readsLost: 0,
  /** Leadership transfers. */
  transfers: 0,
  /** Completed membership changes. */
  membershipChanges: 0,
  /** A leader used a joint configuration. */
  jointConfigurations: 0,
  /** A leader crashed in a joint configuration. */
  leaderCrashesInJoint: 0,
  /** An uncommitted configuration was truncated from a log. */
  configurationsCutOff: 0,
  /** A leader was removed from the cluster or demoted. */
  leadersRemoved: 0,
  /** Snapshots that were taken or received. */
  snapshots: 0,
  /** A received snapshot replaced a log that ended before it. */
  snapshotsInstalled: 0,
  /** A received snapshot replaced a log with conflicting entries. */
  snapshotsOverConflict: 0,
  /** Lease reads that were answered without contact with other nodes. */
  leaseReads: 0,
  /** A node refused to start on a damaged disk. */
  damageRefused: 0,
  /** A node stopped, or did not start, because a peer recognised its store as an older copy. */
  oldCopiesRefused: 0,
  /** A node refused to start with the id of another cluster. */
  identityRefused: 0,
  /** Nodes that were restarted with an earlier build. Only with several builds. */
  rollbacks: 0,
  /** Elections in which no single build had a majority. Only with several builds. */
  mixedElections: 0,
  /** Commits by a leader whose build ran on less than a majority. Only with several builds. */
  mixedCommits: 0,
  /** Messages that a slow link dropped because its queue was full. */
  cloggedMessages: 0,
  /** Messages that arrived after their sender had lost its store. */
  lostStoreMessages: 0,
  /** Lost snapshot chunks. */
  chunksLost: 0,
  /** Repeated snapshot chunks. */
  chunksRepeated: 0,
  /** Snapshot chunks that arrived among those of another snapshot. */
  chunksMixed: 0,
  /** A server that did not know of its removal requested votes. */
  outsiderCampaigns: 0,
  /** Two leaders of different terms had uncommitted membership changes at the same time. */
  rivalChanges: 0,
  /** A learner that had received a snapshot was promoted. */
  promotedAfterSnapshot: 0,
  /** All processes crashed while a membership change was not committed. */
  restartsMidChange: 0,
  /** A state machine threw an error. */
  applyFailures: 0,
  /** A process crashed in the middle of an asynchronous batch. */
  crashesInApply: 0,
  /** A process crashed while its state machine installed a snapshot. */
  crashesInInstall: 0,
  /** A client repeated an operation after its session had expired. Only in workloads with sessions. */
  expiredSessions: 0,
  /** Operations that were refused with the guarantee that they have no effect. */
  definiteRefusals: 0,
  /** A server went to a later term, without a leader or a vote there, while an earlier leader could count on its lease. */
  termsPastPromises: 0,
  /** A node restarted with other settings. */
  settingsChanged: 0,
  /** The leader crashed while disks, links or event loops stayed slow. */
  lastingDelays: 0,
  /** A node restarted with another list of members. */
  listsChanged: 0,
  /** A change of the voters was refused because a member lists too few of them. */
  shortListsRefused: 0,
  /** A node stopped because most servers in its list belong to another cluster. */
  foreignStoresRefused: 0,
  /** A node was started on a store of an earlier life of the cluster. */
  storesOfEarlierLives: 0,
  /** A node refused to start on the store of another member. */
  clonesRefused: 0,
  /** A machine was set back with its memory. */
  machinesReverted: 0,
  /** All servers of a list lost their disks, and the other members were enough to go on. */
  foundersOutlived: 0,
  /** All servers of a list lost their disks, and the cluster needed them. */
  clustersLost: 0,
  /** Empty nodes replaced a lost cluster, by themselves or on the operator's command. */
  clustersFormedAgain: 0,
  /** A new cluster began with the log or the snapshot of one member. */
  clustersRestored: 0,
  /** A client met another cluster id, and ended its session. */
  callersOutlived: 0,
};

/** How often each rare situation occurred. */
export type ReachedCounters = typeof nothingReached;

/** Returns the counters that prove faults of the network and the disks. The recovery must not add to them. */
export function damageIn(reached: ReachedCounters): Partial<ReachedCounters> {
  const {
    lostWrites,
    tornWrites,
    reorderedMessages,
    lostStoreMessages,
    chunksRepeated,
    chunksMixed,
  } = reached;
  return {
    lostWrites,
    tornWrites,
    reorderedMessages,
    lostStoreMessages,
    chunksRepeated,
    chunksMixed,
  };
}

/** Counts the situations of leaders. */
export function countLeaderships(reached: ReachedCounters): Observer {
  const leaders = new Set<NodeId>();
  const termsWithLeader = new Set<number>();
  let highestTerm = 0;
  return {
    onCrash: ({ id }) => leaders.delete(id),
    onTurn: (node, status) => {
      const { id, log, status: before } = node;
      if (isElected(node, status)) {
        termsWithLeader.add(status.term);
        reached.leaderships += 1;
        if (leaders.add(id).size > 1) reached.twoLeaders += 1;
      }
      if (status.role === "leader") {
        const firstNew = (before?.commitIndex ?? 0) + 1;
        const isOld = (log.termAt(firstNew) ?? status.term) < status.term;
        if (status.commitIndex >= firstNew && isOld) reached.oldTermCommits += 1;
      } else if (before?.role === "leader") {
        leaders.delete(id);
        if (!status.configuration.voters.includes(id)) reached.leadersRemoved += 1;
        if (before.lastIndex > before.commitIndex) reached.deposedWithUncommitted += 1;
      }
      highestTerm = Math.max(highestTerm, status.term);
      reached.termsWithoutLeader = Math.max(0, highestTerm - termsWithLeader.size);
    },
  };
}

/** Counts the situations of logs, and of the configurations in them. */
export function countLogChanges(reached: ReachedCounters): Observer {
  /** Leaders with an uncommitted membership change. */
  const changing = new Set<NodeId>();
  /** Learners that have received a snapshot. */
  const fedLearners = new Set<NodeId>();
  let highestTerm = 0;
  /** The configuration of the leader of the highest term. */
  let newest: Configuration | undefined;
  return {
    onCrash: ({ id }) => changing.delete(id),
    onTurn: (
      { id, status: before },
      { role, term, configuration, configurationIndex, commitIndex },
    ) => {
      highestTerm = Math.max(highestTerm, term);
      if (role !== "leader" || configurationIndex <= commitIndex) changing.delete(id);
      else if (!changing.has(id) && changing.add(id).size > 1) reached.rivalChanges += 1;
      if (role !== "leader" || configurationIndex === before?.configurationIndex) return;
      if (configuration.outgoing !== undefined) reached.jointConfigurations += 1;
      if (term === highestTerm) newest = configuration;
      for (const voter of configuration.voters)
        if (fedLearners.delete(voter)) reached.promotedAfterSnapshot += 1;
    },
    onSend: ({ id }, { type }) => {
      const isCampaign = type === "voteRequest" || type === "preVoteRequest";
      if (isCampaign && newest !== undefined && !isMember(newest, id))
        reached.outsiderCampaigns += 1;
    },
    onWrite: ({ log }, { truncateFrom }) => {
      if (truncateFrom === undefined || truncateFrom > log.lastIndex) return;
      reached.logsRepaired += 1;
      if ((log.configuration?.index ?? 0) >= truncateFrom) reached.configurationsCutOff += 1;
    },
    onSnapshot: () => (reached.snapshots += 1),
    onCompact: ({ id, log, configuration }, base) => {
      const term = log.termAt(base.index);
      if (base.index <= log.base.index || term === base.term) return;
      reached[term === undefined ? "snapshotsInstalled" : "snapshotsOverConflict"] += 1;
      if (!configuration.voters.includes(id)) fedLearners.add(id);
    },
  };
}

/** Counts the restarts with other settings. */
export function countSettings(reached: ReachedCounters): Observer {
  const latest = new Map<NodeId, string>();
  return {
    onStart: ({ id, settings }) => {
      const text = JSON.stringify(settings);
      if ((latest.get(id) ?? text) !== text) reached.settingsChanged += 1;
      latest.set(id, text);
    },
  };
}

/** Counts the situations of reads, and of the leases that they may rely on. */
export function countReads(
  reached: ReachedCounters,
  { nowMs }: Pick<Surroundings, "nowMs">,
): Observer {
  /** When each server last answered a leader's heartbeat. */
  const answeredMs = new Map<NodeId, number>();
  return {
    onSend: ({ id }, message) => {
      if (message.type === "heartbeatResponse" && message.round > 0) answeredMs.set(id, nowMs());
    },
    onTurn: (node, { term, leaderId, votedFor }) => {
      const { id, status: before } = node;
      if (
        before === undefined ||
        term <= before.term ||
        leaderId !== undefined ||
        votedFor !== undefined
      )
        return;
      if (nowMs() - (answeredMs.get(id) ?? -Infinity) < leaderLeaseMsOf(node))
        reached.termsPastPromises += 1;
    },
    onRead: ({ status }, { isForwarded, consistency }) => {
      reached.readsAnswered += 1;
      if (isForwarded && status?.role !== "leader") reached.readsForwarded += 1;
      if (consistency === "lease") reached.leaseReads += 1;
    },
  };
}

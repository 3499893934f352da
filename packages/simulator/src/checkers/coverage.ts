// Observers that count how often a run reaches rare situations. They use the same hooks as the
// checkers, but never report violations.

import type { Configuration, NodeId } from "@quorate/contracts";
import type { ReachedCounters } from "../world/reached.ts";
import { isElected, leaderLeaseMsOf, type Observer, type CheckerContext } from "./checker.ts";
import { isMember } from "./configurations.ts";

/** Counts elections and leadership edge cases. */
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
        leaders.add(id);
        if (leaders.size > 1) reached.twoLeaders += 1;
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

/** Counts log truncations, snapshots and membership change edge cases. */
export function countLogChanges(reached: ReachedCounters): Observer {
  /** Leaders with an uncommitted membership change. */
  const changing = new Set<NodeId>();
  /** Learners that have received a snapshot. */
  const learnersWithSnapshot = new Set<NodeId>();
  let highestTerm = 0;
  /** The configuration held by the leader with the highest term. */
  let newest: Configuration | undefined;
  return {
    onCrash: ({ id }) => changing.delete(id),
    onTurn: (
      { id, status: before },
      { role, term, configuration, configurationIndex, commitIndex },
    ) => {
      highestTerm = Math.max(highestTerm, term);
      if (role !== "leader" || configurationIndex <= commitIndex) {
        changing.delete(id);
      } else if (!changing.has(id)) {
        changing.add(id);
        if (changing.size > 1) reached.rivalChanges += 1;
      }
      if (role !== "leader" || configurationIndex === before?.configurationIndex) return;
      if (configuration.outgoing !== undefined) reached.jointConfigurations += 1;
      if (term === highestTerm) newest = configuration;
      for (const voter of configuration.voters) {
        if (learnersWithSnapshot.delete(voter)) reached.promotedAfterSnapshot += 1;
      }
    },
    onSend: ({ id }, { type }) => {
      const isCampaign = type === "voteRequest" || type === "preVoteRequest";
      if (isCampaign && newest !== undefined && !isMember(newest, id)) {
        reached.outsiderCampaigns += 1;
      }
    },
    onWrite: ({ log }, { truncateFrom }) => {
      if (truncateFrom === undefined || truncateFrom > log.lastIndex) return;
      reached.logsRepaired += 1;
      if ((log.configuration?.index ?? 0) >= truncateFrom) reached.configurationsCutOff += 1;
    },
    onSnapshot: () => {
      reached.snapshots += 1;
    },
    onCompact: ({ id, log, configuration }, base) => {
      const term = log.termAt(base.index);
      if (base.index <= log.base.index || term === base.term) return;
      reached[term === undefined ? "snapshotsInstalled" : "snapshotsOverConflict"] += 1;
      if (!configuration.voters.includes(id)) learnersWithSnapshot.add(id);
    },
  };
}

/** Counts how often nodes restart with different settings. */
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

/** Counts reads, as well as term changes that happen during a leader lease. */
export function countReads(
  reached: ReachedCounters,
  { nowMs }: Pick<CheckerContext, "nowMs">,
): Observer {
  /** When each server last responded to a leader's heartbeat. */
  const respondedMs = new Map<NodeId, number>();
  return {
    onSend: ({ id }, message) => {
      if (message.type === "heartbeatResponse" && message.round > 0) respondedMs.set(id, nowMs());
    },
    onTurn: (node, { term, leaderId, votedFor }) => {
      const { id, status: before } = node;
      if (before === undefined || term <= before.term) return;
      if (leaderId !== undefined || votedFor !== undefined) return;
      if (nowMs() - (respondedMs.get(id) ?? -Infinity) < leaderLeaseMsOf(node)) {
        reached.termsPastPromises += 1;
      }
    },
    onRead: ({ id, status, configuration }, { isForwarded, consistency }) => {
      reached.readsServed += 1;
      if (consistency === "lease") reached.leaseReads += 1;
      if (status?.role === "leader") return;
      if (consistency !== "lease") {
        if (isForwarded) reached.readsForwarded += 1;
      } else if (configuration.voters.includes(id)) {
        reached.followerLeaseReads += 1;
      } else {
        reached.nonVoterLeaseReads += 1;
      }
    },
  };
}

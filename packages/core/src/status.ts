// The status of a server as data, and an explanation in words of what it waits for.

import { hasLostStore, isReplaced } from "./additions/incarnations.ts";
import { required } from "./data/errors.ts";
import { votersOf } from "./data/configuration.ts";
import { majorityOf } from "./data/quorum.ts";
import type { Configuration, NodeId, Role } from "./data/types.ts";
import { tallyVotes } from "./rules/election.ts";
import { quorumContact } from "./rules/heartbeats.ts";
import type { ReplicationMode } from "./state/progress.ts";
import type { Leader } from "./state/roles.ts";
import type { Server } from "./state/server.ts";

/** A leader's view of one peer. */
export type PeerStatus = {
  readonly id: NodeId;
  readonly mode: ReplicationMode;
  /** Highest index known to be durable on the peer. */
  readonly matchIndex: number;
  readonly nextIndex: number;
  readonly inflightMessages: number;
  readonly inflightBytes: number;
  /** Milliseconds since the peer's last response. */
  readonly lastContactMs: number;
  /** Milliseconds for which the leader has waited for a response. Idle time does not count. */
  readonly silentMs: number;
  /** The duration of the peer's latest writes in milliseconds; undefined unless they are slow. */
  readonly slowWriteMs: number | undefined;
  /** An unexpected store from which the peer responds. It counts only after a readmission. */
  readonly mismatchedIncarnation: string | undefined;
};

/** The status of one server. */
export type RaftStatus = {
  readonly id: NodeId;
  readonly role: Role;
  readonly term: number;
  readonly votedFor: NodeId | undefined;
  readonly leaderId: NodeId | undefined;
  /** The configuration in use: the newest in the log, committed or not. */
  readonly configuration: Configuration;
  /** The log index of the configuration. It is committed if `commitIndex` is not lower. */
  readonly configurationIndex: number;
  /** True if this server was removed from the cluster and not added again. */
  readonly isRemoved: boolean;
  readonly commitIndex: number;
  /** Last index that the driver has reported as applied. */
  readonly lastApplied: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly firstIndex: number;
  /** Last index that is durable on this server. */
  readonly durableIndex: number;
  /** Milliseconds since the leader's last message. Undefined unless following a leader. */
  readonly leaderHeardMsAgo: number | undefined;
  /**
   * How stale this server's state may be, in milliseconds. This is the time since a follower had
   * contact with its leader, or a leader with a majority. Undefined without a leader.
   */
  readonly stateAgeMs: number | undefined;
  /**
   * Milliseconds without contact after which a leader or a peer counts as silent. This is the
   * maximum election timeout with its current extension.
   */
  readonly contactTimeoutMs: number;
  /** Milliseconds that a candidate adds to its timeout after slow votes; 0 after a commit. */
  readonly electionBackoffMs: number;
  /** The duration of this server's latest writes in milliseconds, if they are slow. */
  readonly slowWriteMs: number | undefined;
  /** The target of this leader's transfer, if a transfer is in progress. */
  readonly transferringTo: NodeId | undefined;
  /** Every other member. Empty unless this server leads. */
  readonly peers: readonly PeerStatus[];
};

/** Returns the current status. */
export function statusOf(server: Server): RaftStatus {
  const { role, log } = server;
  return {
    id: server.id,
    role: role.name,
    term: server.term,
    votedFor: server.votedFor,
    leaderId: server.leaderId,
    configuration: server.configuration,
    configurationIndex: server.configurations.current.index,
    isRemoved: server.removal.isRemoved,
    commitIndex: server.commitIndex,
    lastApplied: server.lastApplied,
    lastIndex: log.lastIndex,
    lastTerm: log.lastTerm,
    firstIndex: log.firstIndex,
    durableIndex: server.durability.durableIndex,
    leaderHeardMsAgo: leaderHeardMsAgo(server),
    stateAgeMs: stateAgeOf(server),
    contactTimeoutMs: contactTimeoutOf(server),
    electionBackoffMs: server.backoff.ms,
    slowWriteMs: server.disk.slowWriteMs(server.now),
    transferringTo: role.name === "leader" ? role.transfer?.to : undefined,
    peers: role.name === "leader" ? peersOf(server, role) : [],
  };
}

function stateAgeOf(server: Server): number | undefined {
  const { role, now, forwardedReads } = server;
  if (role.name === "leader") return now - quorumContact(server, role);
  const heardMs = leaderHeardMsAgo(server);
  return heardMs === undefined ? undefined : Math.min(heardMs, now - forwardedReads.confirmedAt);
}

function contactTimeoutOf(server: Server): number {
  const timeoutMs = Math.ceil(server.maxTimeoutMs + server.extensionMs);
  return server.role.name === "leader"
    ? server.role.pace.includeRest(server, timeoutMs)
    : timeoutMs;
}

function leaderHeardMsAgo({ role, now, leaderContactAt = now }: Server): number | undefined {
  return role.name === "follower" && role.leaderId !== undefined
    ? now - leaderContactAt
    : undefined;
}

function peersOf(server: Server, leader: Leader): readonly PeerStatus[] {
  return [...leader.peers].map(([id, progress]) => ({
    id,
    mode: progress.mode,
    matchIndex: progress.matchIndex,
    nextIndex: progress.nextIndex,
    slowWriteMs: progress.speed.slowWriteMs,
    inflightMessages: progress.inflightMessages,
    inflightBytes: progress.inflightBytes,
    lastContactMs: server.now - progress.lastContact,
    silentMs: server.now - progress.silentSince(server),
    mismatchedIncarnation: progress.store.mismatched,
  }));
}

/** Explains in a few lines why there is no leader, or why the commit index does not advance. */
export function explain(server: Server): string {
  if (server.removal.isRemoved) {
    return `${server.id} was removed from the cluster. Stop it, or add it again.`;
  }
  switch (server.role.name) {
    case "leader":
      return explainLeader(server, server.role).join("\n");
    case "follower":
      return explainFollower(server);
    case "preCandidate":
    case "candidate":
      return explainCandidate(server, server.role.name, server.role.votes);
  }
}

function explainLeader(server: Server, leader: Leader): readonly string[] {
  const { id, term, commitIndex, log, durability, configuration } = server;
  const lines = [`${id} leads term ${term}. Committed up to ${commitIndex} of ${log.lastIndex}.`];
  for (const [peer, progress] of leader.peers) {
    if (isReplaced(progress)) {
      lines.push(`${peer} restarted with another store and does not count until it is readmitted.`);
    }
  }
  if (commitIndex === log.lastIndex) return lines;
  lines.push(
    `Entry ${commitIndex + 1} must be durable on ${describeQuorum(configuration)} voters.`,
  );
  const leaseMs = Math.ceil(leader.leases.deadline - server.now);
  if (Number.isFinite(leaseMs)) lines.push(`A lease for reads delays it by at most ${leaseMs} ms.`);
  if (durability.durableIndex <= commitIndex) lines.push(`${id} waits for its own disk.`);
  for (const [peer, progress] of leader.peers) {
    if (progress.matchIndex > commitIndex) continue;
    const silent = Math.round(server.now - progress.lastContact);
    const stored = `${peer} has entries up to ${progress.matchIndex} (${progress.mode})`;
    lines.push(`${stored}, last response ${silent} ms ago.`);
  }
  return lines;
}

function explainFollower(server: Server): string {
  const { id, term, leaderId, now } = server;
  if (leaderId !== undefined) {
    const silent = Math.round(required(leaderHeardMsAgo(server), "the time of the last contact"));
    return `${id} follows ${leaderId} in term ${term}, last message ${silent} ms ago.`;
  }
  if (hasLostStore(server)) {
    return (
      `${id} restarted with another store than the one it voted with, ` +
      "and waits for a leader to readmit it."
    );
  }
  if (server.isSuspended) return `${id} is suspended, and starts no election.`;
  if (!server.mayCampaign) {
    return `${id} has no vote and waits for a leader of term ${term} or later.`;
  }
  const remainingMs = Math.max(0, Math.round((server.electionDeadline ?? now) - now));
  return `${id} knows no leader in term ${term} and starts an election in ${remainingMs} ms.`;
}

function explainCandidate(
  server: Server,
  role: "preCandidate" | "candidate",
  votes: Map<string, boolean>,
): string {
  const { id, term } = server;
  const voters = votersOf(server.configuration);
  const request =
    role === "candidate" ? `votes for term ${term}` : `pre-votes for term ${term + 1}`;
  const needed = server.bootstrap.isInProgress(server)
    ? `bootstrapping a cluster requires all ${voters.length} voters`
    : `needs ${describeQuorum(server.configuration)} votes`;
  const granted = list(voters.filter((voter) => votes.get(voter) === true));
  const rejected = list(voters.filter((voter) => votes.get(voter) === false));
  const silent = list(voters.filter((voter) => !votes.has(voter) && voter !== id));
  const verdict = tallyVotes(server, votes) === "lost" ? " It can no longer win." : "";
  const responses = `Granted: ${granted}. Rejected: ${rejected}. No response: ${silent}.`;
  return `${id} requests ${request}: ${needed}.\n${responses}${verdict}`;
}

/** Returns "2 of 3", or for a joint configuration "2 of 3 old and 3 of 5 new". */
function describeQuorum({ voters, outgoing }: Configuration): string {
  const share = (ids: readonly NodeId[]) => `${majorityOf(ids)} of ${ids.length}`;
  return outgoing === undefined ? share(voters) : `${share(outgoing)} old and ${share(voters)} new`;
}

function list(ids: readonly string[]): string {
  return ids.length === 0 ? "none" : ids.join(", ");
}

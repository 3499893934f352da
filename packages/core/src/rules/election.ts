// Leader election. Thesis 3.4.
//
// A server that receives nothing from a leader for an election timeout increments its term, votes
// for itself and requests votes. It becomes leader with the votes of a majority. Each server votes
// at most once in a term, and any two majorities share a server. So a term has at most one leader.
//
// The file follows an election from the timeout to the new leader. Two refinements come after that:
// the leader lease (4.2.3) and pre-votes (9.6). Both are on by default, so a timeout usually
// reaches `startElection` through `startPreVote`.

import { withBackoff } from "../additions/election-backoff.ts";
import { isForOtherStore, isFromOtherStore } from "../additions/incarnations.ts";
import { votersOf } from "../data/configuration.ts";
import type {
  PreVoteRequest,
  PreVoteResponse,
  VoteRejection,
  VoteRequest,
  VoteResponse,
} from "../data/message.ts";
import { type Tally, tallyOfAll, tallyOfMajority } from "../data/quorum.ts";
import type { IgnoredReason } from "../data/ready.ts";
import type { NodeId } from "../data/types.ts";
import { type Candidate, newLeader, type PreCandidate } from "../state/roles.ts";
import type { Server } from "../state/server.ts";
import { quorumSilentSince, sendHeartbeats } from "./heartbeats.ts";

const NO_DATA = new Uint8Array(0);

/** Campaigns after an election timeout without contact with a leader. Thesis 3.4. */
export function onElectionTimeout(server: Server): void {
  server.removal.onElectionTimeout(server);
  if (!server.mayCampaign || server.disk.hasStalled(server)) {
    // The leader has probably failed, so clients must no longer be redirected to it.
    server.becomeFollower(undefined);
    server.restartElectionTimer();
  } else if (server.disk.delaysElection(server)) {
    server.restartElectionTimer();
  } else {
    server.witness.onCampaign({ hasLostConnection: server.adaptive.hasLostConnection(server) });
    if (needsPreVote(server)) startPreVote(server);
    else startElection(server, { isTransfer: false });
  }
}

/** Increments the term, votes for this server and requests the other votes. Thesis 3.4. */
export function startElection(
  server: Server,
  { isTransfer }: { readonly isTransfer: boolean },
): void {
  reportElection(server, { preVote: false });
  server.enterTerm(server.term + 1);
  server.voteFor(server.id);
  server.backoff.onElectionStarted(server);
  const voteSequence = server.durability.sequenceOfCurrentState(server.log);
  server.becomeRole({ name: "candidate", votes: new Map(), voteSequence });
  server.restartElectionTimer();
  // The requests wait for the disk, because they name the end of this log. A crash could otherwise
  // shorten the log after the voters have compared it with theirs.
  for (const fields of requestFields(server)) {
    const request: VoteRequest = { type: "voteRequest", ...fields, isTransfer };
    server.sendWhenDurable(withBackoff(request, server.backoff.ms));
  }
}

/** Grants or rejects a vote. Thesis figure 3.1 (RequestVote RPC). */
export function onVoteRequest(server: Server, message: VoteRequest): IgnoredReason | undefined {
  // This precedes the comparison of terms, so that a disruptive candidate cannot raise the term.
  if (isBoundByLeaderLease(server, message)) {
    sendVoteResponse(server, message, "hearsLeader");
    return message.term > server.term ? "hearsLeader" : undefined;
  }
  if (message.term > server.term) server.adoptTerm(message.term);
  if (message.term === server.term) server.backoff.adopt(message.backoffMs);
  const reason = voteRejection(server, message);
  if (reason === undefined) grantVote(server, message);
  if (reason === "logBehind") server.adaptive.onCandidateBehind(server);
  if (reason === "alreadyVoted") server.backoff.yieldToRival(server, message);
  sendVoteResponse(server, message, reason);
  return reason === "olderTerm" ? reason : undefined;
}

function voteRejection(server: Server, message: VoteRequest): VoteRejection | undefined {
  if (message.term < server.term) return "olderTerm";
  if (hasVotedForOther(server, message.from)) return "alreadyVoted";
  if (server.bootstrap.hasVotedForOtherStore(server, message)) return "alreadyVoted";
  return logRejection(server, message);
}

function hasVotedForOther({ votedFor }: Server, candidate: NodeId): boolean {
  return votedFor !== undefined && votedFor !== candidate;
}

/**
 * The election restriction: rejects a candidate whose log is less up to date. Thesis 3.6.1.
 *
 * Example: S1 commits an entry on S1 and S2, then crashes. If S3 won without that entry, it would
 * overwrite the entry on S2. But S3 needs the vote of S2, and S2 denies it. Every majority contains
 * such a server, so every leader has all committed entries.
 */
function logRejection(
  server: Server,
  message: PreVoteRequest | VoteRequest,
): VoteRejection | undefined {
  const candidateLog = { index: message.lastLogIndex, term: message.lastLogTerm };
  return server.log.isAtMostAsUpToDateAs(candidateLog) ? undefined : "logBehind";
}

function grantVote(server: Server, message: VoteRequest): void {
  if (server.votedFor === undefined) {
    server.voteFor(message.from);
    server.bootstrap.onVoteGranted(message);
  }
  // Only a granted vote restarts the timer. Otherwise a candidate that cannot win could keep
  // delaying the server that can.
  server.restartElectionTimer();
}

/** Responds as soon as term and vote are durable. The vote is granted if there is no `reason`. */
function sendVoteResponse(
  server: Server,
  { from, term, incarnation }: VoteRequest,
  reason: VoteRejection | undefined,
): void {
  reportVote(server, { to: from, term, preVote: false }, reason);
  const fields = { ...verdict(reason), ...(incarnation && { candidateIncarnation: incarnation }) };
  server.sendWhenDurable({ type: "voteResponse", ...server.headerTo(from), ...fields });
}

/** Counts a candidate's vote for itself once it is durable. Called after each completed write. */
export function countOwnVote(server: Server): void {
  const candidate = server.role;
  if (candidate.name !== "candidate" || candidate.votes.has(server.id)) return;
  if (!server.durability.isDurable(candidate.voteSequence)) return;
  server.backoff.onOwnVoteDurable(server);
  candidate.votes.set(server.id, true);
  countVotes(server, candidate);
}

/** Counts a vote of the current term. Thesis 3.4. */
export function onVoteResponse(server: Server, message: VoteResponse): IgnoredReason | undefined {
  server.backoff.onVoteResponse(server, message);
  if (message.term > server.term) {
    server.adoptTerm(message.term);
    return undefined;
  }
  if (message.term < server.term) {
    // A voter that is bound by the leader lease keeps its older term. Report its rejection anyway.
    if (message.reason === "hearsLeader") reportResponse(server, message);
    return "staleResponse";
  }
  const candidate = server.role;
  if (candidate.name !== "candidate" || isForOtherStore(server, message)) return "staleResponse";
  if (isFromOtherStore(server, message)) return "incarnationMismatch";
  if (server.bootstrap.isFromUnknownStore(server, message)) return "incarnationMismatch";
  reportResponse(server, message);
  if (message.reason === "logBehind") server.backoff.yieldToBetterLog(server);
  candidate.votes.set(message.from, message.granted);
  countVotes(server, candidate);
  return undefined;
}

/**
 * Makes the candidate the leader if it has won. A candidate that has lost still waits for its
 * random timeout, to avoid further split votes.
 */
function countVotes(server: Server, { votes }: Candidate): void {
  if (tallyVotes(server, votes) !== "won") return;
  const voters = [...votes].filter(([, granted]) => granted).map(([voter]) => voter);
  server.emit({ type: "electionWon", term: server.term, votes: voters });
  becomeLeader(server);
}

/**
 * An election is won with the votes of a majority. The first election of a cluster needs all voters
 * (additions/bootstrap.ts), and the winner of a ticket only itself (additions/witness.ts).
 */
export function tallyVotes(server: Server, votes: ReadonlyMap<NodeId, boolean>): Tally {
  const { configuration } = server;
  if (server.bootstrap.isInProgress(server)) return tallyOfAll(configuration, votes);
  if (server.witness.isQuorumAlone(server)) return votes.has(server.id) ? "won" : "open";
  return tallyOfMajority(configuration, votes);
}

/**
 * Appends an entry of the new term and sends heartbeats at once. Committing that entry also commits
 * all entries of earlier terms (see commit.ts). Thesis 3.4, 6.4.
 */
export function becomeLeader(server: Server): void {
  const leader = newLeader(server, server.peers);
  server.becomeRole(leader);
  const empty = {
    index: leader.termStartIndex,
    term: server.term,
    kind: "empty",
    data: NO_DATA,
  } as const;
  server.append([server.bootstrap.firstEntry(server) ?? empty]);
  sendHeartbeats(server, leader);
}

// The leader lease. Thesis 4.2.3.
//
// S1 leads, and only the link between S1 and S2 is cut. S2 times out, and its later term would
// depose S1 although S1 and S3 work well. So S3 refuses to vote, and keeps its term, for the
// minimum election timeout after each message of S1. Despite the name, no read depends on this:
// the leases for reads are in additions/read-leases.ts.

/**
 * Returns true if this server must reject the vote because it has an active leader. A transfer is
 * exempt, because that leader has asked for the election.
 */
function isBoundByLeaderLease(server: Server, message: VoteRequest): boolean {
  return server.options.protection.leaderLease && !message.isTransfer && hasActiveLeader(server);
}

/** True after recent contact with a leader or, if this server leads, with a majority. */
function hasActiveLeader(server: Server): boolean {
  const { role, now } = server;
  if (role.name === "leader") {
    return now - quorumSilentSince(server, role) < server.minTimeoutMs + server.extensionMs;
  }
  // Extend the rejection only by the extra time that the leader has announced. Adding the delays
  // that this server alone has measured would hold up a healthy candidate.
  const graceMs = server.adaptive.graceMs(server);
  return now < server.leaderLeaseEnd + graceMs;
}

/** Campaigns before the timeout, as soon as the leader lease lets this server vote for itself. */
export function campaignEarly(server: Server): void {
  if (server.options.protection.leaderLease && server.now < server.leaderLeaseEnd) {
    server.electionDeadline = server.leaderLeaseEnd;
  } else {
    onElectionTimeout(server);
  }
}

// Pre-votes. Thesis 9.6.
//
// S3 is cut off and increments its term at every timeout. When it returns, that term would depose a
// healthy leader. So a server first asks whether a majority would vote for it, and increments its
// term only then. A pre-vote changes neither term nor vote on any server.

/**
 * Two elections have pre-votes even without the option. The first election learns the stores of the
 * initial voters from them. A removed server would take every vote of a member that has missed the
 * removal, and the other members would not even see its terms.
 */
function needsPreVote(server: Server): boolean {
  const { options, bootstrap, removal } = server;
  return options.protection.preVote || bootstrap.isInProgress(server) || removal.isRemoved;
}

function startPreVote(server: Server): void {
  reportElection(server, { preVote: true });
  const preCandidate: PreCandidate = { name: "preCandidate", votes: new Map([[server.id, true]]) };
  server.becomeRole(preCandidate);
  server.restartElectionTimer();
  for (const fields of requestFields(server)) {
    server.send({ type: "preVoteRequest", ...fields, campaignTerm: server.term + 1 });
  }
  countPreVotes(server, preCandidate);
}

/** Reports whether this server would vote for the sender. */
export function onPreVoteRequest(
  server: Server,
  message: PreVoteRequest,
): IgnoredReason | undefined {
  const { from, campaignTerm } = message;
  const { role } = server;
  // The sender misses heartbeats, so an idle leader must send them more often.
  if (role.name === "leader" && role.peers.has(from)) role.pace.wake(server, role);
  const reason = preVoteRejection(server, message);
  if (reason === "logBehind") server.adaptive.onCandidateBehind(server);
  reportVote(server, { to: from, term: campaignTerm, preVote: true }, reason);
  server.send({
    type: "preVoteResponse",
    ...server.headerTo(from),
    campaignTerm,
    ...verdict(reason),
  });
  return undefined;
}

function preVoteRejection(server: Server, message: PreVoteRequest): VoteRejection | undefined {
  const { from, campaignTerm } = message;
  if (campaignTerm < server.term) return "olderTerm";
  if (hasActiveLeader(server)) return "hearsLeader";
  if (campaignTerm === server.term && hasVotedForOther(server, from)) return "alreadyVoted";
  // This server is still storing its vote, so the election of its current term has not failed yet.
  if (server.disk.delaysElection(server)) return "alreadyVoted";
  return logRejection(server, message);
}

/** Counts a pre-vote for the next term. */
export function onPreVoteResponse(
  server: Server,
  message: PreVoteResponse,
): IgnoredReason | undefined {
  if (!message.granted && message.term > server.term) {
    // The voter would reject every campaign below its own term.
    server.adoptTerm(message.term);
    return undefined;
  }
  const preCandidate = server.role;
  if (preCandidate.name !== "preCandidate" || message.campaignTerm !== server.term + 1) {
    return "staleResponse";
  }
  if (isFromOtherStore(server, message)) return "incarnationMismatch";
  server.bootstrap.onPreVoteResponse(server, message);
  reportResponse(server, message);
  preCandidate.votes.set(message.from, message.granted);
  countPreVotes(server, preCandidate);
  return undefined;
}

function countPreVotes(server: Server, { votes }: PreCandidate): void {
  if (tallyVotes(server, votes) === "won") startElection(server, { isTransfer: false });
}

// Messages and events that votes and pre-votes share.

/** Returns the common fields of the request to each other voter. */
function requestFields(server: Server): readonly Omit<PreVoteRequest, "type" | "campaignTerm">[] {
  const { lastIndex: lastLogIndex, lastTerm: lastLogTerm } = server.log;
  const others = votersOf(server.configuration).filter((voter) => voter !== server.id);
  return others.map((to) => ({ ...server.headerTo(to), lastLogIndex, lastLogTerm }));
}

function verdict(reason: VoteRejection | undefined): Pick<VoteResponse, "granted" | "reason"> {
  return reason === undefined ? { granted: true } : { granted: false, reason };
}

function reportElection(server: Server, { preVote }: { readonly preVote: boolean }): void {
  const waitedMs = server.now - server.electionTimerStarted;
  const event = { type: "electionStarted", term: server.term + 1, preVote, waitedMs } as const;
  const isDisconnected = server.adaptive.hasLostConnection(server);
  server.emit(isDisconnected ? { ...event, isDisconnected } : event);
}

function reportVote(
  server: Server,
  vote: { readonly to: NodeId; readonly term: number; readonly preVote: boolean },
  reason: VoteRejection | undefined,
): void {
  if (reason === undefined) {
    server.emit({ type: "voteGranted", ...vote });
    return;
  }
  const { role, leaderId, leaderContactAt, now } = server;
  const heardMsAgo =
    role.name === "leader" || leaderContactAt === undefined ? undefined : now - leaderContactAt;
  const contact = reason === "hearsLeader" ? { leaderId, heardMsAgo } : {};
  server.emit({ type: "voteRejected", ...vote, reason, ...contact });
}

function reportResponse(server: Server, message: PreVoteResponse | VoteResponse): void {
  const { from, granted, reason } = message;
  const preVote = message.type === "preVoteResponse";
  const term = preVote ? message.campaignTerm : message.term;
  server.emit({ type: "voteReceived", from, term, preVote, granted, reason });
}

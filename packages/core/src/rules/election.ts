// Leader election. See thesis 3.4.
//
// If a server doesn't hear from a leader within its election timeout, it increments its term, votes
// for itself and asks the other servers for their votes. It becomes leader once a majority has
// voted for it. Each server votes at most once per term and any two majorities overlap, so there
// can be at most one leader in each term.
//
// This file follows an election in order, from the timeout through to the new leader, and then
// covers two refinements: the leader lease (4.2.3) and pre-vote (9.6). Both are enabled by default,
// so a timeout normally goes through `startPreVote` before it reaches `startElection`.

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

/** Starts a campaign when the election timeout expires without word from a leader (thesis 3.4). */
export function onElectionTimeout(server: Server): void {
  server.removal.onElectionTimeout(server);
  if (!server.mayCampaign || server.disk.hasStalled(server)) {
    // This server can't campaign, but the leader has probably failed. Forget the leader so that
    // clients are no longer redirected to it.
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

/** Increments the term, votes for this server and requests votes from the others (thesis 3.4). */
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
  // Vote requests advertise the end of this server's log, so they must wait until it's durable.
  // Otherwise a crash could shorten the log after voters had already compared it with their own.
  for (const fields of requestFields(server)) {
    const request: VoteRequest = { type: "voteRequest", ...fields, isTransfer };
    server.sendWhenDurable(withBackoff(request, server.backoff.ms));
  }
}

/** Grants or rejects a vote. See the RequestVote RPC in thesis figure 3.1. */
export function onVoteRequest(server: Server, message: VoteRequest): IgnoredReason | undefined {
  // Check the leader lease before comparing terms, so that a disruptive candidate can't force this
  // server into a higher term.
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
 * Enforces the election restriction by rejecting a candidate whose log is less up to date than this
 * server's (thesis 3.6.1).
 *
 * For example, S1 commits an entry on S1 and S2, then crashes. If S3 were elected without that
 * entry, it would overwrite S2's copy. However, S3 can't win without S2's vote, and S2 refuses.
 * Every majority includes at least one server that has the entry, so every leader is guaranteed to
 * have all committed entries.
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
  // Only restart the election timer when granting a vote. If rejections restarted it too, a
  // candidate that can't win could keep delaying the server that can.
  server.restartElectionTimer();
}

/**
 * Sends the response once the term and vote are durable. The vote is granted unless there's a
 * `reason` to reject it.
 */
function sendVoteResponse(
  server: Server,
  { from, term, incarnation }: VoteRequest,
  reason: VoteRejection | undefined,
): void {
  reportVote(server, { to: from, term, preVote: false }, reason);
  const fields = { ...verdict(reason), ...(incarnation && { candidateIncarnation: incarnation }) };
  server.sendWhenDurable({ type: "voteResponse", ...server.headerTo(from), ...fields });
}

/**
 * Counts a candidate's vote for itself once that vote is durable. Called after every completed
 * write.
 */
export function countOwnVote(server: Server): void {
  const candidate = server.role;
  if (candidate.name !== "candidate" || candidate.votes.has(server.id)) return;
  if (!server.durability.isDurable(candidate.voteSequence)) return;
  server.backoff.onOwnVoteDurable(server);
  candidate.votes.set(server.id, true);
  countVotes(server, candidate);
}

/** Handles a vote response, counting it only if it's for the current term (thesis 3.4). */
export function onVoteResponse(server: Server, message: VoteResponse): IgnoredReason | undefined {
  server.backoff.onVoteResponse(server, message);
  if (message.term > server.term) {
    server.adoptTerm(message.term);
    return undefined;
  }
  if (message.term < server.term) {
    // A voter that's bound by the leader lease doesn't adopt the candidate's term, so its rejection
    // looks stale. Emit an event for it anyway.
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
 * Makes the candidate leader if it has won. A candidate that has lost still waits out its
 * randomized timeout, because retrying immediately would invite another split vote.
 */
function countVotes(server: Server, { votes }: Candidate): void {
  if (tallyVotes(server, votes) !== "won") return;
  const voters = [...votes].filter(([, granted]) => granted).map(([voter]) => voter);
  server.emit({ type: "electionWon", term: server.term, votes: voters });
  becomeLeader(server);
}

/**
 * Tallies the votes. A candidate normally needs a majority, with two exceptions: a cluster's first
 * election must be unanimous (additions/bootstrap.ts), and a ticket's winner only needs its own
 * vote (additions/witness.ts).
 */
export function tallyVotes(server: Server, votes: ReadonlyMap<NodeId, boolean>): Tally {
  const { configuration } = server;
  if (server.bootstrap.isInProgress(server)) return tallyOfAll(configuration, votes);
  if (server.witness.isQuorumAlone(server)) return votes.has(server.id) ? "won" : "open";
  return tallyOfMajority(configuration, votes);
}

/**
 * Takes over as leader, appends an entry for the new term and immediately sends heartbeats (thesis
 * 3.4 and 6.4). A leader can't commit entries from earlier terms directly, so it needs this entry
 * to commit them (see commit.ts).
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

// The leader lease. See thesis 4.2.3.
//
// Suppose that S1 is the leader and only the link between S1 and S2 fails. S2 times out, and its
// higher term would depose S1 even though S1 and S3 still form a healthy majority. To prevent this,
// S3 refuses to vote or update its term for the minimum election timeout after each message from
// S1. Despite the name, reads don't rely on this lease. For read leases, see
// additions/read-leases.ts.

/**
 * Returns true if this server must reject the vote request because it has an active leader.
 * Leadership transfers are exempt, because the leader itself asked for the election.
 */
function isBoundByLeaderLease(server: Server, message: VoteRequest): boolean {
  return server.options.protection.leaderLease && !message.isTransfer && hasActiveLeader(server);
}

/**
 * Returns true if this server has recently heard from a leader or, if it's the leader, from a
 * majority.
 */
function hasActiveLeader(server: Server): boolean {
  const { role, now } = server;
  if (role.name === "leader") {
    return now - quorumSilentSince(server, role) < server.minTimeoutMs + server.extensionMs;
  }
  // Only extend the lease by the extra time that the leader announced. Including delays that were
  // only measured locally would hold up a healthy candidate.
  const graceMs = server.adaptive.graceMs(server);
  return now < server.leaderLeaseEnd + graceMs;
}

/**
 * Campaigns without waiting for the election timeout, as soon as the leader lease allows this
 * server to vote for itself.
 */
export function campaignEarly(server: Server): void {
  if (server.options.protection.leaderLease && server.now < server.leaderLeaseEnd) {
    server.electionDeadline = server.leaderLeaseEnd;
  } else {
    onElectionTimeout(server);
  }
}

// Pre-vote. See thesis 9.6.
//
// Suppose that S3 is partitioned and increments its term on every election timeout. When it
// rejoins, its higher term would depose a healthy leader. To prevent this, a server first asks
// whether a majority would vote for it, and only increments its term if they would. Requesting or
// granting a pre-vote doesn't change any server's term or vote.

/**
 * Returns true if a campaign has to start with a pre-vote. This is required in two cases even when
 * the `preVote` option is off:
 *
 * - A cluster's first election uses the pre-vote to learn the initial voters' incarnations.
 * - A removed server would otherwise keep taking the vote of any member that missed the removal, in
 *   terms that the other members never even see.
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

/** Tells the sender whether this server would vote for it, without actually casting a vote. */
export function onPreVoteRequest(
  server: Server,
  message: PreVoteRequest,
): IgnoredReason | undefined {
  const { from, campaignTerm } = message;
  const { role } = server;
  // The sender is evidently missing heartbeats, so an idle leader should return to its normal rate.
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
  // This server is still persisting its vote, so the current term's election may yet succeed.
  if (server.disk.delaysElection(server)) return "alreadyVoted";
  return logRejection(server, message);
}

/** Handles a pre-vote response, and starts the real election once enough pre-votes are granted. */
export function onPreVoteResponse(
  server: Server,
  message: PreVoteResponse,
): IgnoredReason | undefined {
  if (!message.granted && message.term > server.term) {
    // Catch up to the voter's term, because it would reject any campaign in a lower one.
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

// Helpers shared by votes and pre-votes.

/** Returns the fields common to vote and pre-vote requests, once for each of the other voters. */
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

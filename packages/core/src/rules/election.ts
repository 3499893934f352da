// Leader election: timeouts, pre-votes and votes. Thesis 3.4 (election), 3.6.1 (election restriction), 9.6 (pre-vote),
// 4.2.3 (leader lease: no votes for the minimum election timeout after contact with a leader).

import { isCurrentIncarnation, votersOf } from "../data/configuration.ts";
import {
  onLeaderMissedByOther,
  promiseEnd,
  yieldToBetterLog,
  yieldToRival,
} from "../additions/election-timer.ts";
import { wake } from "../additions/leader-pace.ts";
import { becomeLeader, quorumSilentSince } from "./heartbeats.ts";
import type {
  PreVoteRequest,
  PreVoteResponse,
  VoteRefusal,
  VoteRequest,
  VoteResponse,
} from "../data/message.ts";
import { tally, type Tally, tallyOfAll } from "../data/quorum.ts";
import type { IgnoredReason } from "../data/ready.ts";
import type { Server } from "../state/server.ts";

/** Handles an election timer that fired `lateMs` late. */
export function onElectionTimer(server: Server, lateMs: number): void {
  if (server.leaderId !== undefined && server.pace.grantSecondWait(lateMs)) {
    server.restartElectionTimer();
    return;
  }
  onElectionTimeout(server);
}

/** Starts an election after an election timeout without contact with a leader. Thesis 3.4. */
function onElectionTimeout(server: Server): void {
  noteReportedRemoval(server);
  if (!server.mayCampaign || server.now >= server.diskDeadline) {
    // The leader has probably failed, so clients must no longer be redirected to it.
    server.becomeFollower(undefined);
    server.restartElectionTimer();
    return;
  }
  if (server.leaderId === undefined && server.durability.isStoringVote) {
    // The election cannot have failed yet. Another one would only give a slow disk more to write.
    server.restartElectionTimer();
    return;
  }
  if (server.options.protection.preVote) startPreVote(server);
  else startElection(server, { isTransfer: false });
}

/** Starts an election before the timeout, but not before the leader lease allows this server to vote for itself. */
export function campaignEarly(server: Server): void {
  if (server.options.protection.leaderLease && server.now < promiseEnd(server))
    server.electionDeadline = promiseEnd(server);
  else onElectionTimeout(server);
}

/** Asks all voters whether they would vote for this server. Changes neither term nor vote. Thesis 9.6. */
function startPreVote(server: Server): void {
  announceElection(server, true);
  server.becomeRole({ name: "preCandidate", votes: new Map([[server.id, true]]) });
  server.restartElectionTimer();
  for (const request of candidacies(server)) {
    server.send({ type: "preVoteRequest", ...request, campaignTerm: server.term + 1 });
  }
  countPreVotes(server);
}

/** Increments the term, votes for this server and requests votes from all other voters. Thesis 3.4. */
export function startElection(
  server: Server,
  { isTransfer }: { readonly isTransfer: boolean },
): void {
  announceElection(server, false);
  server.enterTerm(server.term + 1);
  server.voteFor(server.id);
  server.backoff.onElectionStarted(server.term, server.now);
  const voteSequence = server.durability.sequenceOfNow(server.log);
  server.becomeRole({
    name: "candidate",
    votes: new Map(),
    incarnations: new Map(),
    voteSequence,
    hasYielded: false,
  });
  server.restartElectionTimer();
  // The log position in the request must survive a crash. Otherwise votes could count for a log that is shorter than the
  // one that the voters compared with theirs.
  const backoff = server.backoff.ms > 0 && { backoffMs: server.backoff.ms };
  for (const request of candidacies(server)) {
    server.sendWhenDurable({ type: "voteRequest", ...request, isTransfer, ...backoff });
  }
}

/** Returns, for each other voter, the fields that requests for pre-votes and votes share. */
function candidacies(
  server: Server,
): readonly Omit<VoteRequest, "type" | "isTransfer" | "backoffMs">[] {
  const { lastIndex: lastLogIndex, lastTerm: lastLogTerm } = server.log;
  const others = votersOf(server.configuration).filter((voter) => voter !== server.id);
  return others.map((to) => ({ ...server.headerTo(to), lastLogIndex, lastLogTerm }));
}

/** Restarts the timeout when a vote is on disk, because its messages leave only now. */
export function onVoteStored(server: Server): void {
  if (server.leaderId !== undefined || server.role.name === "preCandidate") return;
  const writeMs = server.now - server.electionTimerStarted;
  if (server.electionDeadline !== undefined) server.electionDeadline += writeMs;
  server.electionTimerStarted = server.now;
}

/** Counts a candidate's vote for itself once it is durable. Called after each completed write. */
export function onCandidateDurable(server: Server): void {
  const candidate = server.role;
  if (candidate.name !== "candidate" || candidate.votes.has(server.id)) return;
  if (!server.durability.isDurable(candidate.voteSequence)) return;
  server.backoff.onVote(server.term, server.now);
  candidate.votes.set(server.id, true);
  if (server.options.incarnation !== undefined)
    candidate.incarnations.set(server.id, server.options.incarnation);
  countVotes(server);
}

/** Answers whether this server would vote for the sender. Changes no state. Thesis 9.6. */
export function onPreVoteRequest(
  server: Server,
  message: PreVoteRequest,
): IgnoredReason | undefined {
  if (server.role.name === "leader" && server.role.peers.has(message.from))
    wake(server, server.role);
  const reason = preVoteRefusal(server, message);
  if (reason === "logBehind") onLeaderMissedByOther(server);
  const { from, campaignTerm } = message;
  reportVote(server, from, campaignTerm, true, reason);
  server.send({
    type: "preVoteResponse",
    ...server.headerTo(from),
    campaignTerm,
    ...verdict(reason),
  });
  return undefined;
}

function preVoteRefusal(server: Server, message: PreVoteRequest): VoteRefusal | undefined {
  if (message.campaignTerm < server.term) return "olderTerm";
  if (hasActiveLeader(server)) return "hearsLeader";
  const votedForOther = server.votedFor !== undefined && server.votedFor !== message.from;
  if (message.campaignTerm === server.term && votedForOther) return "alreadyVoted";
  // An election is in progress on a slow disk. Another one would end it before it can succeed.
  if (server.leaderId === undefined && server.durability.isStoringVote) return "alreadyVoted";
  return logRefusal(server, message);
}

/** Grants or refuses a vote. Thesis 3.4 and figure 3.1 (RequestVote RPC). */
export function onVoteRequest(server: Server, message: VoteRequest): IgnoredReason | undefined {
  // Must precede the comparison of terms: a disruptive candidate must not raise the term of a server in contact with a
  // leader. Thesis 4.2.3. A transfer is exempt: the leader of the preceding term has given up its lease, and all earlier
  // leases had expired when it was elected.
  if (server.options.protection.leaderLease && !message.isTransfer && hasActiveLeader(server)) {
    answerVote(server, message, "hearsLeader");
    return message.term > server.term ? "hearsLeader" : undefined;
  }
  if (message.term > server.term) moveToTerm(server, message.term);
  if (message.term === server.term) server.backoff.raiseTo(message.backoffMs ?? 0);
  const reason = voteRefusal(server, message);
  if (reason === "logBehind") onLeaderMissedByOther(server);
  if (reason === "alreadyVoted" && server.role.name === "candidate") {
    yieldToRival(server, server.role, message);
  }
  if (reason !== undefined) {
    answerVote(server, message, reason);
    return reason === "olderTerm" ? "olderTerm" : undefined;
  }
  if (server.votedFor === undefined) {
    server.voteFor(message.from);
    server.votedForIncarnation = message.incarnation;
  }
  // Only a granted vote restarts the timer. Refusing a candidate that cannot win must not delay one that can.
  server.restartElectionTimer();
  answerVote(server, message, undefined);
  return undefined;
}

function voteRefusal(server: Server, message: VoteRequest): VoteRefusal | undefined {
  if (message.term < server.term) return "olderTerm";
  if (server.votedFor !== undefined && server.votedFor !== message.from) return "alreadyVoted";
  // While the cluster is being formed, no incarnations are in the log yet. If the first leader loses its store, it must not
  // win the same term again, because it would write a different first entry. So the voter compares the incarnations itself.
  const isOtherIncarnation =
    server.votedFor !== undefined && server.votedForIncarnation !== message.incarnation;
  if (server.isForming && isOtherIncarnation) return "alreadyVoted";
  return logRefusal(server, message);
}

/** Responds as soon as term and vote are durable. Without a `reason` to refuse, the vote is granted. */
function answerVote(
  server: Server,
  { from, term }: VoteRequest,
  reason: VoteRefusal | undefined,
): void {
  reportVote(server, from, term, false, reason);
  server.sendWhenDurable({ type: "voteResponse", ...server.headerTo(from), ...verdict(reason) });
}

function verdict(reason: VoteRefusal | undefined): Pick<VoteResponse, "granted" | "reason"> {
  return reason === undefined ? { granted: true } : { granted: false, reason };
}

/** Refuses a candidate whose log is less up-to-date than this server's. Thesis 3.6.1. */
function logRefusal(
  server: Server,
  message: PreVoteRequest | VoteRequest,
): VoteRefusal | undefined {
  const candidateLog = { index: message.lastLogIndex, term: message.lastLogTerm };
  return server.log.isAtMostAsUpToDateAs(candidateLog) ? undefined : "logBehind";
}

/** Counts a response to {@link startPreVote}. */
export function onPreVoteResponse(
  server: Server,
  message: PreVoteResponse,
): IgnoredReason | undefined {
  if (!message.granted && message.term > server.term) {
    // The voter is in a later term and would refuse every campaign below it.
    moveToTerm(server, message.term);
    return undefined;
  }
  if (server.role.name !== "preCandidate" || message.campaignTerm !== server.term + 1)
    return "staleResponse";
  if (!isCurrentIncarnation(server.configuration, message.from, message.incarnation))
    return "incarnationMismatch";
  reportAnswer(server, message, message.campaignTerm, true);
  server.role.votes.set(message.from, message.granted);
  countPreVotes(server);
  return undefined;
}

/** Counts a response to {@link startElection}. */
export function onVoteResponse(server: Server, message: VoteResponse): IgnoredReason | undefined {
  // A voter that refuses because of the leader lease does not respond in the term of the request.
  if (message.reason !== "hearsLeader") server.backoff.onVote(message.term, server.now);
  if (message.term > server.term) {
    moveToTerm(server, message.term);
    return undefined;
  }
  if (message.term < server.term) {
    // A voter that refuses because of the leader lease keeps its older term. Report its reason, but do not count the vote.
    if (message.reason === "hearsLeader") reportAnswer(server, message, message.term, false);
    return "staleResponse";
  }
  if (server.role.name !== "candidate") return "staleResponse";
  if (!isCurrentIncarnation(server.configuration, message.from, message.incarnation))
    return "incarnationMismatch";
  if (message.incarnation !== undefined)
    server.role.incarnations.set(message.from, message.incarnation);
  reportAnswer(server, message, message.term, false);
  if (message.reason === "logBehind") yieldToBetterLog(server, server.role);
  server.role.votes.set(message.from, message.granted);
  countVotes(server);
  return undefined;
}

function countPreVotes(server: Server): void {
  if (server.role.name !== "preCandidate") return;
  if (electionTally(server, server.role.votes) === "won")
    startElection(server, { isTransfer: false });
}

function countVotes(server: Server): void {
  if (server.role.name !== "candidate") return;
  const { votes, incarnations } = server.role;
  const voters = [...votes].filter(([, granted]) => granted).map(([voter]) => voter);
  if (electionTally(server, votes) === "won") becomeLeader(server, { voters, incarnations });
  // After a lost election, the candidate waits for its random timeout. This avoids repeated split votes.
}

/**
 * Counts the votes: a majority wins, but forming a cluster requires all voters. Two of three empty
 * stores may belong to servers that lost their disks, and only the third one has the log.
 */
export function electionTally(server: Server, votes: ReadonlyMap<string, boolean>): Tally {
  return server.isForming
    ? tallyOfAll(server.configuration, votes)
    : tally(server.configuration, votes);
}

/**
 * Adopts a later term and becomes a follower that has not voted. Does not restart the election timer: only a granted vote or
 * contact with a leader does. Thesis 3.3.
 */
export function moveToTerm(server: Server, term: number): void {
  if (server.role.name === "leader") {
    const detail = `another server is in term ${term}, this leader was in term ${server.term}`;
    server.stepDown(server.role, "higherTerm", detail);
  }
  server.enterTerm(term);
  server.becomeFollower(undefined);
}

/**
 * Returns true if this server has accepted a message of a leader within the minimum election timeout, or is itself a leader
 * that had contact with a majority within that time. Thesis 4.2.3.
 */
function hasActiveLeader(server: Server): boolean {
  const { role, now } = server;
  if (role.name === "leader") {
    return now - quorumSilentSince(server, role) < server.minTimeoutMs + server.extensionMs;
  }
  // Delays that only this server has measured do not count: they would hold up a healthy candidate.
  const graceMs = server.leaderId === undefined ? 0 : server.pace.graceMs;
  return now < promiseEnd(server) + graceMs;
}

function announceElection(server: Server, preVote: boolean): void {
  const term = server.term + 1;
  const cause = server.pace.isDisconnected &&
    server.leaderId !== undefined && { isDisconnected: true };
  server.emit({
    type: "electionStarted",
    term,
    preVote,
    waitedMs: server.now - server.electionTimerStarted,
    ...cause,
  });
}

function reportVote(
  server: Server,
  to: string,
  term: number,
  preVote: boolean,
  reason: VoteRefusal | undefined,
): void {
  if (reason === undefined) return server.emit({ type: "voteGranted", to, term, preVote });
  const { role, leaderId, leaderContactAt, now } = server;
  const heardMsAgo =
    role.name === "leader" || leaderContactAt === undefined ? undefined : now - leaderContactAt;
  const heard = reason === "hearsLeader" ? { leaderId, heardMsAgo } : {};
  server.emit({ type: "voteRefused", to, term, preVote, reason, ...heard });
}

function reportAnswer(
  server: Server,
  message: PreVoteResponse | VoteResponse,
  term: number,
  preVote: boolean,
): void {
  const { from, granted, reason } = message;
  server.emit({ type: "voteReceived", from, term, preVote, granted, reason });
}

/**
 * Uses the reports of peers that refused this server. Called when it has waited for a leader in vain: a peer that lags may refuse
 * a server that was added again, but then a leader contacts it.
 */
function noteReportedRemoval(server: Server): void {
  const { id, log, configurations, reportedRemovalIndex: index, isRemoved } = server;
  // Its initial configuration may name a server that was never added.
  const memberIndex = log.lastIndex === 0 ? undefined : configurations.lastIndexWith(id);
  if (isRemoved || memberIndex === undefined || index <= memberIndex) return;
  server.removal = "reported";
  server.emit({ type: "removed", index });
}

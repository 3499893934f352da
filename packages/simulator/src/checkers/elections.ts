// The properties of elections: who may vote for whom, and who may lead.

import type { Configuration, NodeId } from "@quorate/contracts";
import type { HeartbeatResponse } from "@quorate/core";
import { getOrInsert } from "../world/get-or-insert.ts";
import { candidateOf, type Checkers, leaderLeaseMsOf, type ObservedNode } from "./checker.ts";
import { describeConfiguration, isCurrent, isQuorum } from "./configurations.ts";

/** The tolerance for rounding errors in sums of times. */
const ROUNDING_MS = 1e-3;

/**
 * A heartbeat that a server has acknowledged, and the time for which it must not vote afterwards.
 */
type VotePromise = {
  readonly term: number;
  readonly arrivedMs: number;
  readonly untilMs: number;
};

export const electionCheckers: Checkers = {
  // At most one leader is elected in a term, and servers follow only that leader. Thesis figure
  // 3.2.
  //
  // The checker looks at messages as well as roles, because a server can win and lose its
  // leadership within one turn.
  "election safety": ({ report }) => {
    const leaderOfTerm = new Map<number, NodeId>();
    const claim = (id: NodeId, term: number): void => {
      const leader = getOrInsert(leaderOfTerm, term, id);
      if (leader !== id) report(`${leader} and ${id} both lead term ${term}`);
    };
    return {
      onSend: ({ id }, { type, term }) => {
        if (type === "heartbeatRequest" || type === "appendRequest") claim(id, term);
      },
      onTurn: ({ id, status: before }, { role, term, leaderId }) => {
        // An empty store that changes its cluster id still names the leader of its previous
        // cluster. So check the leader only when it changes.
        const hasChanged = leaderId !== before?.leaderId || term !== before?.term;
        if (role === "leader") {
          claim(id, term);
        } else if (hasChanged && leaderId !== undefined && leaderOfTerm.get(term) !== leaderId) {
          const leader = leaderOfTerm.get(term) ?? "no server";
          report(`${id} follows ${leaderId} in term ${term}, but ${leader} leads that term`);
        }
      },
    };
  },

  // A leader has received the votes of a majority in its term. Votes of other terms, of learners or
  // of other incarnations do not count, and each voter counts once. Thesis 3.4.
  // The winner of a ticket needs only its own vote.
  "elected by a majority": ({ report }) => {
    /** The granted votes, by candidate and term. */
    const votesFor = new Map<
      string,
      { readonly id: NodeId; readonly incarnation: string | undefined }[]
    >();
    /** The term in which each running process was last elected. Each election is checked once. */
    const electedIn = new Map<NodeId, number>();
    return {
      onStart: ({ id }) => electedIn.delete(id),
      onRevert: ({ id, status }) => electedIn.set(id, status?.role === "leader" ? status.term : 0),
      onSend: ({ id, incarnation }, message) => {
        if (message.type !== "voteResponse" || !message.granted) return;
        getOrInsert(votesFor, `${message.to} ${message.term}`, []).push({ id, incarnation });
      },
      onTurn: (node, { role, term }) => {
        const { id, incarnation, configuration, configurationBefore } = node;
        if (role !== "leader" || electedIn.get(id) === term) return;
        electedIn.set(id, term);
        const others = votesFor.get(`${id} ${term}`)?.filter((vote) => vote.id !== id) ?? [];
        const votes = [...others, { id, incarnation }];
        const isElectedBy = (among: Configuration): boolean => {
          const hasVoted = (voter: NodeId): boolean =>
            votes.some((vote) => vote.id === voter && isCurrent(among, voter, vote.incarnation));
          return isQuorum(among, hasVoted, node.hasWon(among) ? id : undefined);
        };
        if (isElectedBy(configuration) || isElectedBy(configurationBefore)) return;
        const voters = [...new Set(votes.map((vote) => vote.id))].join(", ");
        report(
          `${id} leads term ${term} with the votes of only ${voters}, ` +
            `which are no quorum of ${describeConfiguration(configuration)}`,
        );
      },
    };
  },

  // A server votes for at most one candidate in a term, even across crashes. Thesis 3.4, 3.8. A
  // server that lost its disk has a new incarnation, and counts as another voter.
  "one vote per term": ({ report }) => {
    const votes = new Map<string, NodeId>();
    return {
      onSend: ({ id, incarnation }, message) => {
        const candidate = candidateOf(id, message);
        if (candidate === undefined) return;
        const voter = `${id} ${incarnation ?? ""}`;
        const earlier = getOrInsert(votes, `${voter} ${message.term}`, candidate);
        if (earlier !== candidate) {
          report(`${voter} voted for ${earlier} and for ${candidate} in term ${message.term}`);
        }
      },
    };
  },

  // Every term begins with a candidate, and only candidates receive votes. A pre-vote changes
  // neither term nor vote. Thesis 3.4, 9.6.
  "honest campaigns": ({ report }) => {
    const candidatesOf = new Map<number, Set<NodeId>>();
    const campaigned = (term: number, id: NodeId) =>
      getOrInsert(candidatesOf, term, new Set()).add(id);
    return {
      // A restored store starts in a term that had no candidate.
      onWipe: ({ durable }) => getOrInsert(candidatesOf, durable.hardState.term, new Set()),
      // A campaign can end within the turn that started it. Its requests are still sent.
      onSend: ({ id }, { type, term }) => {
        if (type === "voteRequest") campaigned(term, id);
      },
      onWrite: ({ id }, { hardState }) => {
        if (hardState?.votedFor === undefined) return;
        const { term, votedFor } = hardState;
        // A candidate votes for itself before it requests votes.
        if (votedFor === id) campaigned(term, id);
        if (candidatesOf.get(term)?.has(votedFor)) return;
        report(
          `${id} voted for ${votedFor} in term ${term}, but ${votedFor} is no candidate there`,
        );
      },
      onTurn: ({ id, status: before }, { role, term, state, votedFor }) => {
        if (term === (before?.term ?? 0)) return;
        // A candidate that fails before its first write reports no role, but still its own vote.
        const wasCandidate = state === "failed" && votedFor === id;
        if (role === "candidate" || role === "leader" || wasCandidate) campaigned(term, id);
        if (!candidatesOf.has(term)) {
          report(`${id} is in term ${term}, in which no server has campaigned`);
        }
      },
    };
  },

  // A server that has responded to a heartbeat does not vote for the minimum election timeout after
  // the heartbeat arrived, whatever its role and term are by then. Thesis 4.2.3.
  //
  // A restart ends this promise. Votes in a leadership transfer are exempt, and so is the winner
  // of a ticket, which elects itself at once.
  "leader lease": ({ nowMs, fastestClockRate, report }) => {
    /** The arrival times of the latest term's heartbeats, by server and round. */
    const heartbeats = new Map<
      NodeId,
      { readonly term: number; readonly arrivals: Map<number, number> }
    >();
    const promises = new Map<NodeId, VotePromise>();
    const transfers = new Set<string>();
    const recordPromise = (node: ObservedNode, { term, round }: HeartbeatResponse): void => {
      const known = heartbeats.get(node.id);
      const arrivedMs = known?.term === term ? known.arrivals.get(round) : undefined;
      if (arrivedMs === undefined) return;
      const untilMs = arrivedMs + leaderLeaseMsOf(node) / fastestClockRate;
      if (untilMs <= (promises.get(node.id)?.untilMs ?? -Infinity)) return;
      promises.set(node.id, { term, arrivedMs, untilMs });
    };
    const vote = (voter: NodeId, candidate: NodeId, term: number): void => {
      if (transfers.has(`${candidate} ${term}`)) return;
      const promise = promises.get(voter);
      // A vote that waited for the disk may be sent after the response to a heartbeat of its term.
      if (promise === undefined || promise.term >= term) return;
      if (nowMs() >= promise.untilMs - ROUNDING_MS) return;
      const sinceMs = Math.round(nowMs() - promise.arrivedMs);
      const when = `${sinceMs} ms after a heartbeat of term ${promise.term} that it acknowledged`;
      report(`${voter} voted for ${candidate} in term ${term}, ${when}`);
    };
    return {
      onStart: ({ id }) => promises.delete(id),
      onReceive: ({ id }, message) => {
        if (message.type !== "heartbeatRequest") return;
        const known = heartbeats.get(id);
        const latest =
          known?.term === message.term ? known : { term: message.term, arrivals: new Map() };
        heartbeats.set(id, latest);
        getOrInsert(latest.arrivals, message.round, nowMs());
      },
      onSend: (node, message) => {
        const { id } = node;
        if (message.type === "heartbeatResponse" && message.round > 0) recordPromise(node, message);
        if (message.type === "voteRequest" && message.isTransfer) {
          transfers.add(`${id} ${message.term}`);
        }
        const candidate = candidateOf(id, message);
        if (candidate === undefined) return;
        const hasWon = node.hasWon(node.configuration) || node.hasWon(node.configurationBefore);
        if (candidate === id && hasWon) return;
        vote(id, candidate, message.term);
      },
    };
  },
};

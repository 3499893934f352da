// Checks the election properties, which govern how servers vote and who can become leader.

import type { Configuration, NodeId } from "@quorate/contracts";
import type { HeartbeatResponse } from "@quorate/core";
import { candidateOf, type Checkers, leaderLeaseMsOf, type ObservedNode } from "./checker.ts";
import { describeConfiguration, isCurrent, isQuorum } from "./configurations.ts";

/** Allows for floating-point error when adding up times. */
const ROUNDING_MS = 1e-3;

/** By acknowledging a heartbeat, a server promises not to vote until `untilMs`. */
type VotePromise = {
  readonly term: number;
  readonly arrivedMs: number;
  readonly untilMs: number;
};

export const electionCheckers: Checkers = {
  // At most one leader is elected per term, and servers only follow that leader (thesis figure
  // 3.2).
  //
  // This checks messages as well as roles, because a server can gain and lose leadership within a
  // single turn.
  "election safety": ({ report }) => {
    const leaderOfTerm = new Map<number, NodeId>();
    const claim = (id: NodeId, term: number): void => {
      const leader = leaderOfTerm.getOrInsert(term, id);
      if (leader !== id) report(`nodes "${leader}" and "${id}" are both leaders in term ${term}`);
    };
    return {
      onSend: ({ id }, { type, term }) => {
        if (type === "heartbeatRequest" || type === "appendRequest") claim(id, term);
      },
      onTurn: ({ id, status: before }, { role, term, leaderId }) => {
        // Only check the leader when it changes, because a node with an empty store that switches
        // cluster IDs still reports its previous cluster's leader.
        const hasChanged = leaderId !== before?.leaderId || term !== before?.term;
        if (role === "leader") {
          claim(id, term);
        } else if (hasChanged && leaderId !== undefined && leaderOfTerm.get(term) !== leaderId) {
          const leader = leaderOfTerm.get(term) ?? "no server";
          report(
            `node "${id}" is following "${leaderId}" in term ${term}, but ${leader} was ` +
              "elected in that term",
          );
        }
      },
    };
  },

  // A leader must have received votes from a majority in its own term (thesis 3.4). Each voter
  // counts once, and votes from other terms, learners or other incarnations don't count. A server
  // that has won the ticket only needs its own vote.
  "elected by a majority": ({ report }) => {
    /** Granted votes, keyed by candidate and term. */
    const votesFor = new Map<
      string,
      { readonly id: NodeId; readonly incarnation: string | undefined }[]
    >();
    /**
     * The term in which each running process was last elected, so that each election is only
     * checked once.
     */
    const electedIn = new Map<NodeId, number>();
    return {
      onStart: ({ id }) => electedIn.delete(id),
      onRevert: ({ id, status }) => electedIn.set(id, status?.role === "leader" ? status.term : 0),
      onSend: ({ id, incarnation }, message) => {
        if (message.type !== "voteResponse" || !message.granted) return;
        votesFor.getOrInsert(`${message.to} ${message.term}`, []).push({ id, incarnation });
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
          `node "${id}" became leader in term ${term} with votes from only ${voters}, which ` +
            `isn't a quorum of ${describeConfiguration(configuration)}`,
        );
      },
    };
  },

  // A server votes for at most one candidate per term, even across crashes (thesis 3.4, 3.8). A
  // server that loses its disk gets a new incarnation, so it counts as a different voter.
  "one vote per term": ({ report }) => {
    const votes = new Map<string, NodeId>();
    return {
      onSend: ({ id, incarnation }, message) => {
        const candidate = candidateOf(id, message);
        if (candidate === undefined) return;
        const voter = `${id} ${incarnation ?? ""}`;
        const earlier = votes.getOrInsert(`${voter} ${message.term}`, candidate);
        if (earlier !== candidate) {
          report(
            `voter ${voter} voted for both "${earlier}" and "${candidate}" in term ${message.term}`,
          );
        }
      },
    };
  },

  // Every term is started by a candidate, and only candidates receive votes. A pre-vote doesn't
  // change a server's term or vote (thesis 3.4, 9.6).
  "honest campaigns": ({ report }) => {
    const candidatesOf = new Map<number, Set<NodeId>>();
    const campaigned = (term: number, id: NodeId) =>
      candidatesOf.getOrInsert(term, new Set()).add(id);
    return {
      // A restored store starts out in a term that no candidate campaigned in.
      onWipe: ({ durable }) => candidatesOf.getOrInsert(durable.hardState.term, new Set()),
      // Watch messages as well as roles, because a campaign can start and end within one turn and
      // still send its vote requests.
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
          `node "${id}" voted for "${votedFor}" in term ${term}, but "${votedFor}" wasn't a ` +
            "candidate in that term",
        );
      },
      onTurn: ({ id, status: before }, { role, term, state, votedFor }) => {
        if (term === (before?.term ?? 0)) return;
        // If a candidate fails before its first write, its status no longer shows the role, but it
        // does still show the vote for itself.
        const wasCandidate = state === "failed" && votedFor === id;
        if (role === "candidate" || role === "leader" || wasCandidate) campaigned(term, id);
        if (!candidatesOf.has(term)) {
          report(`node "${id}" is in term ${term}, but no server has campaigned in that term`);
        }
      },
    };
  },

  // Once a server has responded to a heartbeat, it doesn't vote until the minimum election timeout
  // has passed since the heartbeat arrived, even if its role or term changes in the meantime
  // (thesis 4.2.3).
  //
  // A restart releases the server from this promise. Votes during a leadership transfer are exempt,
  // as is a ticket winner, which elects itself immediately.
  "leader lease": ({ nowMs, fastestClockRate, report }) => {
    /** Arrival times for heartbeats in the latest term, keyed by server and then by round. */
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
      // A vote that was waiting on a disk write can be sent after a heartbeat response from the
      // same term, which isn't a violation.
      if (promise === undefined || promise.term >= term) return;
      if (nowMs() >= promise.untilMs - ROUNDING_MS) return;
      const sinceMs = Math.round(nowMs() - promise.arrivedMs);
      const when =
        `only ${sinceMs} ms after receiving a heartbeat from term ${promise.term} that it ` +
        "acknowledged";
      report(`node "${voter}" voted for "${candidate}" in term ${term}, ${when}`);
    };
    return {
      onStart: ({ id }) => promises.delete(id),
      onReceive: ({ id }, message) => {
        if (message.type !== "heartbeatRequest") return;
        const known = heartbeats.get(id);
        const latest =
          known?.term === message.term ? known : { term: message.term, arrivals: new Map() };
        heartbeats.set(id, latest);
        latest.arrivals.getOrInsert(message.round, nowMs());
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

// A linearizable read sees every write that was acknowledged, and every state that was read, before it began. The leader
// received messages of a majority after the read arrived, because only that proves that it still leads. Thesis 6.4.

import type { Configuration, NodeId } from "@quorate/contracts";
import type { CheckerFactory, ObservedNode } from "./checker.ts";
import { isQuorum, isCurrentIncarnation } from "./configurations.ts";

const REMEMBERED_CONFIGURATIONS = 10;

export const freshReads: CheckerFactory = ({ nodes, nowMs, report }) => {
  /** Time and incarnation of the latest message that a node sent as a follower, by receiver and sender. */
  const responses = new Map<NodeId, Map<NodeId, { readonly atMs: number; readonly incarnation: string | undefined }>>();
  /** The configurations that a node has used lately, and until when; the last one is in use. */
  const used = new Map<NodeId, { readonly configuration: Configuration; untilMs: number }[]>();
  /** The latest heartbeat round of each term. */
  const rounds = new Map<number, number>();
  return {
    property: "fresh reads",
    onSend: ({ id, incarnation }, message) => {
      const { type, to, term } = message;
      if (type === "heartbeatRequest") rounds.set(term, Math.max(message.round, rounds.get(term) ?? 0));
      if (type === "heartbeatResponse" && message.round > (rounds.get(term) ?? message.round)) {
        report(`${id} confirmed round ${message.round} of term ${term} before it began`);
      }
      if (type !== "heartbeatResponse" && type !== "appendResponse") return;
      let senders = responses.get(to);
      if (senders === undefined) {
        senders = new Map();
        responses.set(to, senders);
      }
      senders.set(id, { atMs: nowMs(), incarnation });
    },
    onTurn: ({ id, configuration }) => {
      const history = used.get(id) ?? [];
      const last = history.at(-1);
      if (last?.configuration === configuration) return;
      if (last !== undefined) last.untilMs = nowMs();
      used.set(id, [
        ...history.slice(-REMEMBERED_CONFIGURATIONS),
        { configuration, untilMs: Number.POSITIVE_INFINITY },
      ]);
    },
    onRead: ({ client, node, consistency, isForwarded, arrivedMs, index, seenBefore }) => {
      if (index < seenBefore) {
        report(`client ${client} read the state of index ${index} after index ${seenBefore} was known`);
      }
      // A lease read needs no messages; its freshness was checked above.
      if (consistency !== "linearizable") return;
      const leaders = isForwarded ? nodes : [node];
      if (leaders.some((leader) => isConfirmed(leader, arrivedMs))) return;
      report(`${node.id} answered a read of client ${client}, which no majority can have confirmed since it came`);
    },
  };

  /** Whether a majority, this node included, has responded to it since then. */
  function isConfirmed(leader: ObservedNode, sinceMs: number): boolean {
    const senders = responses.get(leader.id);
    // It may have been confirmed a while ago, and have waited since for the state machine to catch up.
    const inUse = (used.get(leader.id) ?? []).filter(({ untilMs }) => untilMs >= sinceMs);
    return [leader.configuration, ...inUse.map(({ configuration }) => configuration)].some((configuration) =>
      isQuorum(configuration, (voter) => {
        const latest = senders?.get(voter);
        if (voter === leader.id || latest === undefined) return voter === leader.id;
        return latest.atMs >= sinceMs && isCurrentIncarnation(configuration, voter, latest.incarnation);
      }),
    );
  }
};

// The properties of cluster ids. They are not in the thesis, which assumes that every server
// belongs to one cluster for ever. "One cluster at a time" is checked in cluster/lives.ts.

import type { Message, NodeId } from "@quorate/contracts";
import { getOrInsert } from "../world/get-or-insert.ts";
import { type Checkers, isElected } from "./checker.ts";

const responses = new Set<Message["type"]>([
  "preVoteResponse",
  "voteResponse",
  "heartbeatResponse",
  "appendResponse",
  "snapshotResponse",
]);

export const identityCheckers: Checkers = {
  // A store with data never changes its cluster id, and its node reports that id.
  "lasting cluster id": ({ report }) => {
    const firstIds = new Map<NodeId, string>();
    return {
      onWipe: ({ id }) => firstIds.delete(id),
      onTurn: ({ id, clusterId, durable }, status) => {
        if (!durable.hasData) return;
        const first = getOrInsert(firstIds, id, durable.clusterId);
        const other = [clusterId, status.clusterId ?? first].find((each) => each !== first);
        if (other !== undefined) report(`${id} has data of cluster ${first}, but uses id ${other}`);
      },
    };
  },

  // A newly bootstrapped cluster has an id that no earlier cluster had. Otherwise, clients of an
  // earlier cluster could continue their sessions in the new cluster.
  "new cluster id": ({ report }) => {
    /** The first leadership of each cluster id. */
    const firstLeaders = new Map<string, string>();
    return {
      onTurn: (node, status) => {
        const { id, clusterId, incarnation, log } = node;
        const hasBootstrapped = isElected(node, status) && log.termAt(1) === status.term;
        if (!hasBootstrapped) return;
        const leadership = `${id} ${incarnation} ${status.term}`;
        if (getOrInsert(firstLeaders, clusterId, leadership) === leadership) return;
        report(`${id} bootstrapped a cluster with the id ${clusterId} of an earlier cluster`);
      },
    };
  },

  // A server with data responds only to peers of its own cluster and to empty peers. If an entry
  // crosses between clusters anyway, it violates the properties of the log, which are checked for
  // each cluster id separately.
  "separate clusters": ({ report }) => {
    /** The cluster id of the sender of each stamp. Undefined if the sender was empty. */
    const senders = new Map<number | undefined, string | undefined>();
    /**
     * For each running process and peer: true if all messages of the peer came from another
     * cluster.
     */
    const foreign = new Map<NodeId, Map<NodeId, boolean>>();
    return {
      onReceive: ({ id, clusterId, log }, message) => {
        if (message.type === "announcement") return;
        const isForeign = log.hasData && (senders.get(message.stamp) ?? clusterId) !== clusterId;
        const peers = foreign.get(id);
        peers?.set(message.from, isForeign && peers.get(message.from) !== false);
      },
      onStart: ({ id }) => foreign.set(id, new Map()),
      onRevert: ({ id }) => foreign.delete(id),
      onSend: ({ id, clusterId, log }, message) => {
        if (message.type === "announcement") return;
        if (!senders.has(message.stamp)) {
          senders.set(message.stamp, log.hasData ? clusterId : undefined);
        }
        if (!responses.has(message.type) || !foreign.get(id)?.get(message.to)) return;
        report(`${id} of cluster ${clusterId} responded to ${message.to} of another cluster`);
      },
    };
  },
};

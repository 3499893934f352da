// The properties of cluster ids. They are not in the thesis, which assumes that every server
// belongs to one cluster for ever. "One cluster at a time" is checked in lives.ts.

import type { Message, NodeId } from "@quorate/contracts";
import { type Checkers, getOrInsert, isElected } from "./checker.ts";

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
        if (other !== undefined) report(`${id} has data of cluster ${first}, and the id ${other}`);
      },
    };
  },

  // The winner of a first election has an id that no cluster had before. Callers of the earlier
  // cluster could otherwise continue their sessions in the new one.
  "new cluster id": ({ report }) => {
    /** The first leadership of each cluster id. */
    const firstLeaders = new Map<string, string>();
    return {
      onTurn: (node, status) => {
        const { id, clusterId, incarnation, log } = node;
        const hasFormed = isElected(node, status) && log.termAt(1) === status.term;
        if (!hasFormed) return;
        const leadership = `${id} ${incarnation} ${status.term}`;
        if (getOrInsert(firstLeaders, clusterId, leadership) === leadership) return;
        report(`${id} formed a cluster with the old id ${clusterId}`);
      },
    };
  },

  // A server with data responds only to peers that have sent it a message as a server of its own
  // cluster, or as an empty one. Entries that pass anyway break the properties of the logs, which
  // are checked for each cluster id separately.
  "separate clusters": ({ report }) => {
    /** The cluster of the process that uses a stamp; undefined if it has used it while empty. */
    const senders = new Map<number | undefined, string | undefined>();
    /** For each running process and peer: true while all its messages were of another cluster. */
    const foreign = new Map<NodeId, Map<NodeId, boolean>>();
    return {
      onReceive: ({ id, clusterId, log }, message) => {
        if (message.type === "hello") return;
        const isForeign = log.hasData && (senders.get(message.stamp) ?? clusterId) !== clusterId;
        const peers = foreign.get(id);
        peers?.set(message.from, isForeign && peers.get(message.from) !== false);
      },
      onStart: ({ id }) => foreign.set(id, new Map()),
      onRevert: ({ id }) => foreign.delete(id),
      onSend: ({ id, clusterId, log }, message) => {
        if (message.type === "hello") return;
        if (!senders.has(message.stamp)) {
          senders.set(message.stamp, log.hasData ? clusterId : undefined);
        }
        if (!responses.has(message.type) || !foreign.get(id)?.get(message.to)) return;
        report(`${id} of cluster ${clusterId} responded to ${message.to} of another cluster`);
      },
    };
  },
};

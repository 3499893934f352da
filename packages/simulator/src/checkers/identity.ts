// Checks the properties of cluster IDs. These aren't in the Raft thesis, which assumes that a
// server belongs to the same cluster for its whole life. The "one cluster at a time" property is
// checked in cluster/lives.ts.

import type { Message, NodeId } from "@quorate/contracts";
import { type Checkers, isElected } from "./checker.ts";

const responses = new Set<Message["type"]>([
  "preVoteResponse",
  "voteResponse",
  "heartbeatResponse",
  "appendResponse",
  "snapshotResponse",
]);

export const identityCheckers: Checkers = {
  // Once a store contains data, its cluster ID never changes, and the node always reports that ID.
  "lasting cluster id": ({ report }) => {
    const firstIds = new Map<NodeId, string>();
    return {
      onWipe: ({ id }) => firstIds.delete(id),
      onTurn: ({ id, clusterId, durable }, status) => {
        if (!durable.hasData) return;
        const first = firstIds.getOrInsert(id, durable.clusterId);
        const other = [clusterId, status.clusterId ?? first].find((each) => each !== first);
        if (other !== undefined) {
          report(
            `node "${id}" has data from cluster "${first}", but is using cluster ID "${other}"`,
          );
        }
      },
    };
  },

  // A newly bootstrapped cluster never reuses an earlier cluster's ID. Otherwise clients of the old
  // cluster could resume their sessions on the new one.
  "new cluster id": ({ report }) => {
    /** The node, incarnation and term of the first leader, keyed by cluster ID. */
    const firstLeaders = new Map<string, string>();
    return {
      onTurn: (node, status) => {
        const { id, clusterId, incarnation, log } = node;
        const hasBootstrapped = isElected(node, status) && log.termAt(1) === status.term;
        if (!hasBootstrapped) return;
        const leadership = `${id} ${incarnation} ${status.term}`;
        if (firstLeaders.getOrInsert(clusterId, leadership) === leadership) return;
        report(
          `node "${id}" bootstrapped a cluster with ID "${clusterId}", which an earlier ` +
            "cluster already used",
        );
      },
    };
  },

  // A server that has data only responds to peers that are in the same cluster or have no data. If
  // an entry still manages to cross between clusters, the log checkers will catch it, because they
  // run separately for each cluster ID.
  "separate clusters": ({ report }) => {
    /** The sender's cluster ID for each message stamp, or undefined if the sender had no data. */
    const senders = new Map<number | undefined, string | undefined>();
    /**
     * For each running process, records whether every message received from a given peer came from
     * a different cluster.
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
        report(
          `node "${id}" in cluster "${clusterId}" responded to node "${message.to}", which is ` +
            "in a different cluster",
        );
      },
    };
  },
};

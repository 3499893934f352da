// Builds the report returned by `client.status()`. `GET /v1/status` returns a superset of it.

import type { StatusReport } from "@quorate/client";
import { decodeAddress } from "@quorate/raft/internal";
import type { ServiceNode } from "./service-node.ts";

export function statusReport({
  raft,
  machine,
}: Pick<ServiceNode, "raft" | "machine">): StatusReport {
  const status = raft.currentStatus();
  const { voters, learners, records = [] } = status.configuration;
  const addresses = new Map(records.map(({ id, address }) => [id, address]));
  const progress = new Map(status.peers.map((peer) => [peer.id, peer]));
  return {
    cluster: status.clusterName,
    clusterId: status.clusterId ?? null,
    id: status.id,
    role: status.role,
    term: status.term,
    leader: status.leaderId ?? null,
    commitIndex: status.commitIndex,
    lastApplied: status.lastApplied,
    lastIndex: status.lastIndex,
    firstIndex: status.firstIndex,
    stateHash: machine.stateHash(),
    limits: machine.limits,
    members: [...voters, ...learners].map((id) => {
      const peer = progress.get(id);
      const member = {
        id,
        voter: voters.includes(id),
        addresses: decodeAddress(addresses.get(id) ?? "") ?? {},
      };
      if (peer === undefined) return member;
      const lastContactMs = Math.round(peer.lastContactMs);
      return { ...member, matchIndex: peer.matchIndex, lastContactMs };
    }),
  };
}

/** Resolves a member's display name to its ID. IDs and unknown names are returned unchanged. */
export function memberIdOf({ raft, monitor }: ServiceNode, name: string): string {
  const { voters, learners } = raft.currentStatus().configuration;
  return [...voters, ...learners].find((id) => monitor.names.of(id) === name) ?? name;
}

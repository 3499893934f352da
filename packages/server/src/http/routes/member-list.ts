// The list of members as one node sees it: their roles and addresses. The leader also reports how
// far each member is behind.

import { keyWindowHeader } from "@quorate/client/protocol";
import type { Consistency, NodeStatus } from "@quorate/raft";
import type { Context } from "hono";
import { formatClusterIndex } from "../requests/cluster-index.ts";
import { jsonResponse } from "../responses/success.ts";
import type { Service } from "../service.ts";
import { leaderOf } from "../responses/problem.ts";

/** One entry in the response of `GET /v1/cluster/members`. */
export type ListedMember = {
  readonly id: string;
  /** The display name, which no other member has. */
  readonly name: string;
  readonly role: "voter" | "learner";
  /** True for a learner that becomes a voter as soon as it has caught up. */
  readonly promotes: boolean;
  /** A leader transfers the leadership to a voter with a higher priority. */
  readonly priority: number;
  /**
   * True for a voter that a joint configuration removes. Its vote counts until the change is
   * complete.
   */
  readonly leaving: boolean;
  /**
   * `replaced` if the member came back with another store. It then does not count until it is
   * readmitted. Only the leader detects that, so other nodes report `unknown`.
   */
  readonly store: "current" | "replaced" | "unknown";
  readonly peer: string | null;
  readonly http: string | null;
  readonly client: string | null;
  /** The last entry that is known to be durable on the member. Only the leader reports it. */
  readonly matchIndex?: number;
  /** The number of entries in the leader's log after `matchIndex`. */
  readonly lagEntries?: number;
  /** True if the member lacks an entry that was committed a second ago. */
  readonly behind?: boolean;
  readonly lastContactMs?: number;
};

/** Returns the response that all routes of the members send after a success. */
export function memberListResponse(
  c: Context,
  service: Service,
  consistency: Consistency,
): Response {
  const { raft, machine } = service.node;
  const { clusterId, lastApplied: index, term } = raft.currentStatus();
  const details = { clusterId, position: { index, term }, consistency };
  const headers = {
    etag: memberListEtag(service),
    [keyWindowHeader]: String(machine.limits.keyWindowMs),
  };
  return jsonResponse(c, memberList(service), { details, headers });
}

/**
 * The tag contains the cluster id, because a restored cluster repeats the indexes of the old one.
 */
export function memberListEtag({ node }: Service): string {
  const { clusterId, configurationIndex: index } = node.raft.currentStatus();
  return `"${formatClusterIndex({ index, clusterId })}"`;
}

function memberList(service: Service): object {
  const status = service.node.raft.currentStatus();
  const { configurationIndex, commitIndex, term, leaderId } = status;
  return {
    cluster: service.node.cluster,
    clusterId: status.clusterId ?? null,
    // `leader` is null if the leader has no HTTP address.
    leaderId,
    leader: leaderOf(service, leaderId),
    term,
    configurationIndex,
    committed: configurationIndex <= commitIndex && status.configuration.outgoing === undefined,
    desiredVoters: status.desiredVoters,
    members: membersOf(service, status),
    conditions: status.conditions,
  };
}

function membersOf(service: Service, status: NodeStatus): readonly ListedMember[] {
  const { voters, learners, outgoing = [], records = [] } = status.configuration;
  const ids = [...new Set([...voters, ...outgoing, ...learners])].toSorted();
  return ids.map((id) => {
    const { peer = null, http = null, client = null } = service.node.addresses.of(id) ?? {};
    const isLearner = learners.includes(id);
    const record = records.find((each) => each.id === id);
    return {
      id,
      name: service.node.monitor.names.of(id),
      role: isLearner ? "learner" : "voter",
      promotes: isLearner && record?.promotes === true,
      priority: record?.priority ?? 0,
      leaving: !isLearner && !voters.includes(id),
      peer,
      http,
      client,
      ...(status.role === "leader" ? progressOf(service, status, id) : { store: "unknown" }),
    };
  });
}

/** Returns the fields that only a leader has. */
function progressOf(service: Service, status: NodeStatus, id: string) {
  const peer = status.peers.find((each) => each.id === id);
  const isSelf = id === status.id;
  const store = !isSelf && peer?.mismatchedIncarnation !== undefined ? "replaced" : "current";
  if (peer === undefined && !isSelf) return { store } as const;
  const matchIndex = peer?.matchIndex ?? status.durableIndex;
  const lagEntries = Math.max(0, status.lastIndex - matchIndex);
  // A leader that has just started has no settled index, and would report every member as current.
  const behind = matchIndex < (service.node.monitor.settledIndex || status.commitIndex);
  const lastContactMs = Math.round(peer?.lastContactMs ?? 0);
  return { store, matchIndex, lagEntries, behind, lastContactMs } as const;
}

// Builds the member list, with each member's role and addresses as this node sees them, and its
// replication progress as reported by the leader.

import { keyWindowHeader } from "@quorate/client/protocol";
import { type Replication, replicationOf } from "@quorate/node/internal";
import type { Consistency, NodeStatus } from "@quorate/raft";
import type { Context } from "hono";
import { formatClusterIndex } from "../requests/cluster-index.ts";
import { jsonResponse } from "../responses/success.ts";
import type { Service } from "../service.ts";
import { leaderOf } from "../responses/problem.ts";

/** An entry in the `GET /v1/cluster/members` response. */
export type ListedMember = {
  readonly id: string;
  /** The member's display name, which is unique within the cluster. */
  readonly name: string;
  readonly role: "voter" | "learner";
  /** True if this is a learner that will be promoted to voter once it catches up. */
  readonly promotes: boolean;
  /** The leader hands over leadership to a voter that has a higher priority than its own. */
  readonly priority: number;
  /**
   * True if this voter is being removed by a joint configuration. Its vote still counts until the
   * change completes.
   */
  readonly leaving: boolean;
  /**
   * `replaced` if the member came back with a new data directory, in which case it doesn't count
   * towards a quorum until it's readmitted. Only the leader can detect this, so it's `unknown` if
   * the leader didn't respond, or if a follower served a stale read.
   */
  readonly store: "current" | "replaced" | "unknown";
  readonly peer: string | null;
  readonly http: string | null;
  readonly client: string | null;
  /**
   * The index of the last entry known to be persisted on the member. This and the following fields
   * are omitted if `store` is `unknown`.
   */
  readonly matchIndex?: number;
  /** How many entries the leader's log has beyond `matchIndex`. */
  readonly lagEntries?: number;
  /** True if the member is still missing an entry that was committed a second ago. */
  readonly behind?: boolean;
  readonly lastContactMs?: number;
};

/** Builds the success response that all the membership routes share. */
export async function memberListResponse(
  c: Context,
  service: Service,
  consistency: Consistency,
): Promise<Response> {
  const replication = await findReplication(service, consistency);
  const headers = {
    etag: memberListEtag(service),
    [keyWindowHeader]: String(service.node.machine.limits.keyWindowMs),
  };
  return jsonResponse(c, memberList(service, replication), { consistency }, { headers });
}

/** Only the leader knows how far each member has replicated, and a stale read can't wait for it. */
export async function findReplication(
  { node }: Service,
  consistency: Consistency,
): Promise<Replication | undefined> {
  const status = node.raft.currentStatus();
  if (status.role === "leader") return replicationOf(status, node.monitor);
  return consistency === "stale" ? undefined : (await node.leaderView())?.replication;
}

/**
 * The ETag includes the cluster ID because a cluster restored from a backup reuses the old
 * cluster's log indexes.
 */
export function memberListEtag({ node }: Service): string {
  const { clusterId, configurationIndex: index } = node.raft.currentStatus();
  return `"${formatClusterIndex({ index, clusterId })}"`;
}

function memberList(service: Service, replication: Replication | undefined): object {
  const status = service.node.raft.currentStatus();
  const { configurationIndex, commitIndex, term, leaderId } = status;
  return {
    cluster: service.node.cluster,
    clusterId: status.clusterId ?? null,
    // Report the ID separately, because `leader` is null if the leader has no HTTP address.
    leaderId,
    leader: leaderOf(service, leaderId),
    term,
    configurationIndex,
    committed: configurationIndex <= commitIndex && status.configuration.outgoing === undefined,
    desiredVoters: status.desiredVoters,
    members: membersOf(service, status, replication),
    conditions: replication?.conditions ?? status.conditions,
  };
}

function membersOf(
  service: Service,
  status: NodeStatus,
  replication: Replication | undefined,
): readonly ListedMember[] {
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
      ...progressOf(replication, id),
    };
  });
}

function progressOf(replication: Replication | undefined, id: string) {
  const progress = replication?.members.find((each) => each.id === id);
  if (progress === undefined) return { store: "unknown" } as const;
  const { matchIndex, lagEntries, behind, lastContactMs, mismatchedIncarnation } = progress;
  const store = mismatchedIncarnation === undefined ? "current" : "replaced";
  return { store, matchIndex, lagEntries, behind, lastContactMs } as const;
}

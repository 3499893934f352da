// Combines the reports of all nodes: whether a leader answers now, and how many more failures the cluster tolerates.

import type { NodeStatus } from "@quorate/server/http";
import { exitCodes } from "../errors/catalogue.ts";
import { leaderOf, type NodeReport } from "./node-reports.ts";

export type ClusterHealth = {
  readonly reports: readonly NodeReport[];
  readonly statuses: readonly NodeStatus[];
  /** The leader that a majority has just confirmed. */
  readonly leaderId: string | undefined;
  /** The leader's status, or else that of the node with the highest commit index. */
  readonly view: NodeStatus | undefined;
  readonly voters: readonly string[];
  readonly quorum: number;
  /** The largest group of healthy voters in which none reports a broken connection to another. */
  readonly connected: readonly string[];
  /** Undefined without a leader. */
  readonly tolerates: number | undefined;
  readonly exitCode: number;
};

export function clusterHealth(reports: readonly NodeReport[]): ClusterHealth {
  const statuses = reports.flatMap(({ status }) => status ?? []);
  const confirming = reports.flatMap(({ status, confirmsLeader }) => (confirmsLeader && status?.leader ? status : []));
  const leaderId = confirming.toSorted((a, b) => b.term - a.term)[0]?.leader?.id;
  const view = leaderOf(confirming) ?? statuses.toSorted((a, b) => b.commitIndex - a.commitIndex)[0];
  const voters = view?.members.filter(({ voter }) => voter).map(({ id }) => id) ?? [];
  const quorum = Math.floor(voters.length / 2) + 1;
  const isHealthy = ({ id, cluster, broker, problems }: NodeStatus): boolean =>
    voters.includes(id) &&
    cluster === view?.cluster &&
    broker?.connected !== false &&
    (view.id !== leaderId || stateOf(view, id) === "ok") &&
    !problems.some(({ code }) => code === "QUORATE_STORAGE_FULL");
  const connected = largestGroup((leaderId === undefined ? statuses : confirming).filter(isHealthy)).map(
    ({ id }) => id,
  );
  // The leader's own figure considers both majorities of a joint configuration.
  const spare = Math.max(0, Math.min(connected.length - quorum, view?.tolerates ?? Infinity));
  const failure = view === undefined ? exitCodes.unreachable : exitCodes.noLeader;
  const verdict =
    leaderId === undefined ? { tolerates: undefined, exitCode: failure } : { tolerates: spare, exitCode: exitCodes.ok };
  return { reports, statuses, leaderId, view, voters, quorum, connected, ...verdict };
}

/** Returns the line below the table. */
export function summaryOf({ view, statuses, voters, quorum, connected, tolerates }: ClusterHealth): string {
  if (view === undefined) return "no node answers";
  const learners = view.members.length - voters.length;
  const members = `${counted(voters.length, "voter")}${learners === 0 ? "" : ` and ${counted(learners, "learner")}`}`;
  const down = voters.filter((id) => !statuses.some((status) => status.id === id)).length;
  const impaired = voters.length - down - connected.length;
  const missing = [down > 0 && `${down} down`, impaired > 0 && `${impaired} impaired`].filter(Boolean).join(", ");
  const verdict = tolerates === undefined ? "NO LEADER" : `tolerates ${counted(tolerates, "more failure")}`;
  return `cluster ${view.cluster}  ${members}  quorum ${quorum}  ${verdict}${missing && ` (${missing})`}`;
}

export function stateOf(observer: NodeStatus | undefined, id: string | undefined): string | undefined {
  return observer?.members.find((member) => member.id === id)?.state;
}

function largestGroup([first, ...others]: readonly NodeStatus[]): readonly NodeStatus[] {
  if (first === undefined) return [];
  const reaches = (from: NodeStatus, { id }: NodeStatus) => stateOf(from, id) !== "silent";
  const linked = others.filter((other) => reaches(first, other) && reaches(other, first));
  const including = [first, ...largestGroup(linked)];
  const excluding = linked.length === others.length ? [] : largestGroup(others);
  return including.length >= excluding.length ? including : excluding;
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

// Formats a cluster's health for the `status` and `doctor` commands, as text or JSON.

import { reasonOf } from "@quorate/contracts";
import { bytesText } from "@quorate/contracts/internal";
import { countText, durationText, membersText } from "../program/table.ts";
import { type ClusterHealth, hasReadyWitness } from "./health.ts";
import { type Liveness, livenessOf, stateOf } from "./liveness.ts";

/** Returns a one-line summary of the cluster's health. */
export function summaryOf(health: ClusterHealth): string {
  const { clusterId, dispute, view, statuses, voters, connected, tolerates } = health;
  if (view === undefined) return "no nodes responded";
  if (dispute !== undefined) return `cluster ${view.cluster}  NO LEADER  cluster IDs don't match`;
  if (health.leaderId === undefined && statuses.every(({ lastIndex }) => lastIndex === 0)) {
    // Don't print voter counts, because an empty node only lists itself as a voter while it's still
    // discovering its peers.
    return `cluster ${view.cluster}  NO LEADER  all responding nodes are empty`;
  }
  const members = membersText({ voters: voters.length, all: view.members.length });
  const absent = voters.filter((id) => !statuses.some((status) => status.id === id));
  const count = (liveness: Liveness): number =>
    absent.filter((id) => livenessOf(health, id) === liveness).length;
  const counts = {
    down: count("down"),
    impaired: voters.length - absent.length - connected.length,
    "up but not reporting": count("up"),
    unknown: count("unknown"),
  };
  const missing = Object.entries(counts).flatMap(([label, n]) => (n > 0 ? `${n} ${label}` : []));
  const bound = counts.unknown > 0 ? "at least " : "";
  const verdict =
    tolerates === undefined
      ? "NO LEADER"
      : `tolerates ${bound}${countText(tolerates, "more failure")}`;
  const parts = [`cluster ${view.cluster}`, members, quorumTextOf(health)];
  parts.push(missing.length === 0 ? verdict : `${verdict} (${missing.join(", ")})`);
  if (clusterId !== undefined) parts.push(`id ${clusterId}`);
  return parts.join("  ");
}

function quorumTextOf(health: ClusterHealth): string {
  const { quorum, voters, leader, statuses } = health;
  const text = `quorum ${quorum}`;
  if (leader === undefined) return text;
  if (hasReadyWitness(health)) return `${text}, or 1 with the witness`;
  if (leader.conditions.some(({ code }) => code === "QUORATE_ON_ONE_DISK")) {
    return `${text}  WRITES ARE ON ONE DISK`;
  }
  const isPair = voters.length === 2 && statuses.some(({ witness }) => witness !== undefined);
  return isPair ? `${text}  witness not ready` : text;
}

/** Returns a one-line summary of the database, or an empty list if the cluster doesn't have one. */
export function databaseLinesOf({ view }: ClusterHealth): readonly string[] {
  if (view?.database === undefined) return [];
  const { sizeBytes, walBytes, hash, transaction, waitingWrites, activeNodeId } = view.database;
  const parts = [`database ${bytesText(sizeBytes)}`, `WAL ${bytesText(walBytes)}`, `hash ${hash}`];
  if (activeNodeId !== undefined) parts.push(`active node ${activeNodeId}`);
  if (transaction !== undefined) {
    parts.push(
      `transaction from node "${transaction.nodeId}" open for ${durationText(transaction.openMs)}`,
    );
  }
  if (waitingWrites > 0) parts.push(`${countText(waitingWrites, "write")} waiting`);
  return [parts.join("  ")];
}

/** Builds the object that's printed for `-o json`. */
export function jsonOf(health: ClusterHealth): object {
  const { view, clusterId, leaderId, leader, tolerates, reports } = health;
  const members = (view?.members ?? []).map(({ id, name, version = null, voter, state }) => {
    const liveness = livenessOf(health, id);
    return { id, name, version, voter, state: stateOf(leader, id) ?? state, liveness };
  });
  const nodes = reports.map(({ endpoint, id = null, status = null, error, isRelayed }) => ({
    id,
    endpoint,
    reachable: status !== null && !isRelayed,
    status,
    error:
      error === undefined
        ? null
        : { code: error.code, reason: reasonOf(error), message: error.message },
  }));
  const details = {
    cluster: view?.cluster ?? null,
    clusterId: clusterId ?? null,
    leader: leaderId ?? null,
    tolerates: tolerates ?? null,
  };
  return { schemaVersion: 1, ...details, members, nodes };
}

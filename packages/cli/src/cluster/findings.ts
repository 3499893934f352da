// Collects the findings that `doctor` lists. A single fault usually raises conditions on several
// nodes, so findings are sorted with the likely root cause first and its symptoms after it.

import { fullCodeOf, type QuorateError, reasonOf } from "@quorate/contracts";
import { asSentence, withHint } from "@quorate/contracts/internal";
import type { Condition } from "@quorate/raft";
import { describeCode } from "../program/exit-codes.ts";
import { countText } from "../program/table.ts";
import { foreignClusterOf } from "./cluster-identity.ts";
import type { ClusterHealth } from "./health.ts";
import { ADDRESS_HINT } from "./node-addresses.ts";
import { conditionsOf, diagnosisOf } from "./node-conditions.ts";
import { wrongPortHintOf } from "./http.ts";
import { isOutOfReach, livenessOf, reachesAdvertisedAddresses } from "./liveness.ts";
import { endpointFaultOf, type NodeReport } from "./node-reports.ts";

/**
 * The kinds of finding, in the order they're listed:
 *
 * - `data`: a node's data differs from the cluster's.
 * - `writes`: a node is rejecting writes.
 * - `down`: a node has stopped or isn't responding.
 * - `fault`: any other condition that identifies its own cause.
 * - `leaderless`: a node doesn't have a leader.
 * - `slow`: a disk, network link or event loop is slow.
 * - `symptom`: a condition with many possible causes.
 * - `archive`: a node can't upload to the archive, which doesn't affect the cluster itself.
 * - `archiveLag`: some writes haven't been archived yet.
 * - `job`: a scheduled job is failing.
 * - `minor`: the cluster is still working normally.
 * - `past`: the fault is over, and its effects can't be undone.
 * - `accepted`: the operator opted in to this risk, so it doesn't count as a failure.
 */
const kinds = [
  "data",
  "writes",
  "down",
  "fault",
  "leaderless",
  "slow",
  "symptom",
  "archive",
  "archiveLag",
  "job",
  "minor",
  "past",
  "accepted",
] as const;
type Kind = (typeof kinds)[number];

const kindOfCode: Readonly<Record<string, Kind>> = {
  QUORATE_CLUSTER_MISMATCH: "data",
  QUORATE_STATE_DIVERGED: "data",
  QUORATE_UNREACHABLE: "down",
  QUORATE_CLOSED: "down",
  QUORATE_NO_LEADER: "leaderless",
  QUORATE_SLOW: "slow",
  "QUORATE_SLOW/election": "fault",
  "QUORATE_SLOW/stateMachine": "fault",
  QUORATE_COMMIT_STALLED: "symptom",
  QUORATE_MEMBER_BEHIND: "symptom",
  QUORATE_PEER_UNREACHABLE: "symptom",
  QUORATE_ON_ONE_DISK: "symptom",
  "QUORATE_WITNESS_UNUSABLE/noTicket": "symptom",
  QUORATE_ARCHIVE_FAILED: "archive",
  QUORATE_ARCHIVE_BEHIND: "archiveLag",
  QUORATE_CERTIFICATE_EXPIRING: "minor",
  QUORATE_NO_SNAPSHOTS: "minor",
  QUORATE_OPTIONS_INVALID: "minor",
  QUORATE_PLAIN_TEXT: "accepted",
};

/** Describes a member that's taking part in Raft but didn't answer the CLI or any other node. */
export const NOT_REPORTING = {
  detail: "the node is up, but didn't report its status",
  hint:
    "It may be busy, for example with a long SQL statement, so check its log and the other " +
    "nodes' logs before you restart it.",
} as const;

export const NOT_RESPONDING = {
  detail: "the node isn't responding to the leader",
  hint: "Check that this node is running and can reach the other nodes.",
} as const;

export type Finding = {
  readonly kind: Kind;
  readonly node: string;
  readonly detail: string;
  readonly hint?: string;
};

/** The problem to fix first. `node` is only set if the problem was found on a particular node. */
export type Cause = { readonly node?: string; readonly text: string };

/**
 * Returns all findings, with the likeliest root cause first. `metrics` maps each node ID to the
 * body of its `/metrics` response, and `others` are findings that don't come from a node's status.
 */
export function listFindings(
  health: ClusterHealth,
  metrics: Readonly<Record<string, string>>,
  others: readonly Finding[],
): readonly Finding[] {
  const { reports, view } = health;
  const findings = reports.flatMap((report) => findingsOf(report, health));
  if (view !== undefined) findings.push(...failingJobsIn(metrics[view.id] ?? "", view.id));
  findings.push(...health.unlocated.flatMap((node) => unlocatedFindingsOf(node, health)));
  findings.push(...archiveFindingsOf(health), ...others);
  if (!findings.some(isSerious)) findings.push(...unexplainedFindingsOf(health));
  return findings.toSorted((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind));
}

export function causeFrom({ node, detail, hint }: Finding): Cause {
  return { node, text: withHint(asSentence(detail), hint) };
}

export function needsAttention({ kind }: Finding): boolean {
  return kind !== "past" && kind !== "accepted";
}

function isSerious({ kind }: Finding): boolean {
  return kinds.indexOf(kind) <= kinds.indexOf("symptom");
}

/**
 * Yields the nodes that fail `/readyz` or that the summary counts as impaired. These are only worth
 * listing if there's no other explanation, because almost every fault has one of these effects.
 */
function* unexplainedFindingsOf(health: ClusterHealth): Iterable<Finding> {
  const { leaderId, statuses, voters, connected } = health;
  if (leaderId === undefined) return;
  for (const { id: node, notReadyReasons = [] } of statuses) {
    if (notReadyReasons.length > 0) {
      const detail = `the node isn't ready: ${notReadyReasons.join("; ")}`;
      yield { kind: "symptom", node, detail };
    } else if (voters.includes(node) && !connected.includes(node)) {
      const detail = "the node is impaired, so it doesn't add to the cluster's fault tolerance";
      yield { kind: "symptom", node, detail, hint: "Run `quorate status` to see its errors." };
    }
  }
}

/** Yields archive problems that the nodes don't report as conditions themselves. */
function* archiveFindingsOf({ statuses }: ClusterHealth): Iterable<Finding> {
  if (statuses.every(({ archive }) => archive === undefined)) return;
  for (const { id: node, archive } of statuses) {
    if (archive === undefined) {
      const detail =
        "the `archive` option isn't set, so nothing is uploaded while this node is the leader";
      yield { kind: "archive", node, detail, hint: "Configure the same archive on every node." };
    } else if (archive.gaps > 0) {
      const detail = `the node has left ${countText(archive.gaps, "gap")} in the archive since it started`;
      const hint = "Run `quorate archive list` to see which time ranges can be restored.";
      yield { kind: "past", node, detail, hint };
    }
  }
}

/**
 * Returns findings for a member whose HTTP address is unknown. It's normal for the admin port to be
 * bound to loopback, so the missing address is only a problem if the leader can't report on the
 * member either.
 */
function unlocatedFindingsOf(node: string, health: ClusterHealth): readonly Finding[] {
  const { leader } = health;
  switch (livenessOf(health, node)) {
    case "unknown":
      return [
        { kind: "minor", node, detail: "the node's HTTP address is unknown", hint: ADDRESS_HINT },
      ];
    case "down":
      return [{ kind: "down", node, ...NOT_RESPONDING }];
    case "up":
      if (leader === undefined) return [{ kind: "symptom", node, ...NOT_REPORTING }];
      return node === leader.id ? leader.conditions.map((each) => findingOf(node, each)) : [];
  }
}

/** Returns the finding for a node whose status couldn't be fetched, either directly or by relay. */
function findingOfError(report: NodeReport, error: QuorateError, health: ClusterHealth): Finding {
  const node = report.id ?? report.endpoint;
  if (isOutOfReach(report, health)) {
    const liveness = livenessOf(health, report.id);
    if (liveness === "up") return { kind: "symptom", node, ...NOT_REPORTING };
    // Omit the CLI's connection error, which is meaningless if healthy nodes are unreachable too.
    if (liveness === "down" && !reachesAdvertisedAddresses(health)) {
      return { kind: "down", node, ...NOT_RESPONDING };
    }
  }
  const portHint = wrongPortHintOf(report.endpoint, error.cause);
  if (portHint !== undefined) return { kind: "down", node, detail: error.message, hint: portHint };
  return findingOf(node, { code: error.code, reason: reasonOf(error), detail: error.message });
}

/**
 * Finds failing jobs in a node's metrics. A query would need a leader and the name that
 * `locks.state` is registered under, whereas metrics don't need either.
 */
function failingJobsIn(metrics: string, node: string): readonly Finding[] {
  // Only a line feed ends a sample. Label values can hold any other character, including the ones
  // that regular expressions treat as line endings.
  const samples = metrics.split("\n").filter((line) => /^quorate_job_failing\{.*\} 1$/s.test(line));
  return samples.map((sample) => ({
    kind: "job",
    node,
    detail: `job ${JSON.stringify(labelOf(sample, "name"))} is failing`,
    hint: "Run `quorate jobs show` to find the failed run and the node it ran on.",
  }));
}

/** Reads a label's value from a sample in Prometheus's text format. */
function labelOf(sample: string, name: string): string | undefined {
  const labels = [...sample.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)];
  const escaped = labels.find(([, label]) => label === name)?.[2];
  return escaped?.replaceAll(/\\(.)/g, (_, next: string) => (next === "n" ? "\n" : next));
}

function findingsOf(report: NodeReport, health: ClusterHealth): Finding[] {
  const { view, clusterId } = health;
  const { id, endpoint, status, error, confirmsLeader } = report;
  const node = id ?? endpoint;
  const foreign = foreignClusterOf(report, clusterId);
  if (foreign !== undefined) {
    const hint =
      "Remove this node's address from the endpoints, or restart it with the correct data " +
      "directory.";
    return [{ kind: "data", node, detail: foreign.detail, hint }];
  }
  if (error !== undefined) return [findingOfError(report, error, health)];
  if (status === undefined) return [];
  const findings = conditionsOf(status, health).map((condition) => findingOf(node, condition));
  const fault = endpointFaultOf(report);
  if (fault !== undefined) {
    const condition = { code: fault.code, reason: reasonOf(fault), detail: fault.message };
    findings.push(findingOf(node, condition));
  }
  if (view === undefined) return findings;
  if (status.diagnosis === undefined && !confirmsLeader) {
    findings.push({
      kind: "symptom",
      node,
      detail: `the node can't confirm that node "${status.leaderId}" is still the leader`,
    });
  }
  const diagnosis = diagnosisOf(status);
  if (diagnosis.length > 0) {
    findings.push({ kind: "symptom", node, detail: diagnosis.join(" ") });
  }
  if (health.dispute !== undefined && status.clusterId !== null) {
    // Stop here, because `view` may come from the wrong cluster, and comparing against it could put
    // the blame on a healthy node.
    return [
      ...findings,
      { kind: "data", node, detail: `the node has data from cluster ${status.clusterId}` },
    ];
  }
  for (const key of ["cluster", "version"] as const) {
    if (status[key] !== view[key]) {
      findings.push({
        kind: key === "cluster" ? "data" : "minor",
        node,
        detail: `the node reports ${key} "${status[key]}", but node "${view.id}" reports "${view[key]}"`,
      });
    }
  }
  const isComparable = status.cluster === view.cluster && status.lastApplied === view.lastApplied;
  if (isComparable && status.stateHash !== view.stateHash) {
    const { hint } = describeCode("QUORATE_STATE_DIVERGED");
    findings.push({
      kind: "data",
      node,
      detail: `state has diverged from node "${view.id}" at index ${view.lastApplied}`,
      hint,
    });
  }
  return findings;
}

export function findingOf(node: string, condition: Condition): Finding {
  const fullCode = fullCodeOf(condition);
  const { detail, hint = describeCode(fullCode).hint } = condition;
  const listedKind = kindOfCode[fullCode] ?? kindOfCode[condition.code];
  const kind = listedKind ?? (condition.rejectsWrites === true ? "writes" : "fault");
  return { kind, node, detail, hint };
}

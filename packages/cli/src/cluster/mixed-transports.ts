// Diagnoses nodes that are isolated because they use a different transport from the rest. An
// isolated node only sees silence or garbage, so it wrongly blames stopped voters or the codec.
// Only the CLI can compare the transports of all the nodes.

import type { Condition } from "@quorate/raft";
import type { NodeStatus } from "@quorate/server/http";
import type { NodeReport } from "./node-reports.ts";

export const TRANSPORT_HINT =
  "Restart the nodes so that they all use the same transport, keeping their existing data.";

/** Conditions that a transport mismatch can cause, at either end of a connection. */
const SYMPTOMS = new Set([
  "QUORATE_NO_LEADER",
  "QUORATE_NOT_BOOTSTRAPPED",
  "QUORATE_DECODE_FAILED",
  "QUORATE_PEER_UNREACHABLE",
  "QUORATE_MEMBER_BEHIND",
]);

/** Describes which nodes use which transport, or returns undefined if they all use the same one. */
export function mixedTransportsIn(statuses: readonly NodeStatus[]): string | undefined {
  // A node that listens on two transports can talk to either kind, and reports mismatches itself.
  const named = statuses.filter(
    ({ transport, hasBridge }) => transport !== undefined && hasBridge !== true,
  );
  const byTransport = Map.groupBy(named, ({ transport }) => transport);
  if (byTransport.size < 2) return undefined;
  const groups = Array.from(byTransport, ([transport, nodes]) => {
    return `${transport} on ${nodes.map(({ id }) => id).join(", ")}`;
  });
  return `The nodes are using different transports: ${groups.join("; ")}`;
}

/** Replaces the symptoms of a transport mismatch with a condition that explains the real cause. */
export function withTransportsAsCause(
  reports: readonly NodeReport[],
  clusterId: string | undefined,
): readonly NodeReport[] {
  const statuses = reports
    .flatMap(({ status }) => status ?? [])
    .filter((status) => !status.clusterId || status.clusterId === clusterId);
  const detail = mixedTransportsIn(statuses);
  if (detail === undefined) return reports;
  const working = reports.filter(({ confirmsLeader }) => confirmsLeader);
  const cutOff = statuses.filter(({ transport }) =>
    working.every(({ status }) => transport !== undefined && status?.transport !== transport),
  );
  const isAboutCutOff = ({ peer }: Condition): boolean => cutOff.some(({ id }) => id === peer);
  return reports.map((report) => {
    const { status } = report;
    if (status === undefined) return report;
    const isCutOff = cutOff.includes(status);
    const conditions = status.conditions.filter(
      (condition) => !SYMPTOMS.has(condition.code) || !(isCutOff || isAboutCutOff(condition)),
    );
    if (!isCutOff) return { ...report, status: { ...status, conditions } };
    conditions.unshift({ code: "QUORATE_NO_LEADER", detail, hint: TRANSPORT_HINT });
    const diagnosisLines = [{ text: detail, code: "QUORATE_NO_LEADER" }];
    return { ...report, status: { ...status, conditions, diagnosis: detail, diagnosisLines } };
  });
}

// Keeps the commands from advising a new cluster while the old one can still work. A recovery or a
// restore loses writes, and leaves two clusters if the other nodes run.

import { fullCodeOf } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/server/http";
import type { NodeReport } from "./node-reports.ts";

const ADVISING_NEW_CLUSTER = new Set([
  "QUORATE_NO_LEADER/disksReplaced",
  "QUORATE_NO_LEADER/partnerRanAlone",
  "QUORATE_NO_LEADER/witnessUnusable",
  "QUORATE_NOT_BOOTSTRAPPED/onlyInArchive",
]);
/** Only a running process causes these errors, at its HTTP port or at its peer port. */
const REJECTION_CODES: ReadonlySet<string | undefined> = new Set([
  "QUORATE_UNAUTHENTICATED",
  "QUORATE_FORBIDDEN",
  "QUORATE_RATE_LIMITED",
  "QUORATE_TLS_FAILED",
  "QUORATE_CLUSTER_MISMATCH",
  "QUORATE_VERSION_MISMATCH",
  "QUORATE_DECODE_FAILED",
]);
const REACH_HINT =
  "check that it can reach the other voters, and that all nodes use the same transport";

/**
 * Replaces that advice in the report of a node without a leader. Call it if the command sees a
 * leader or a majority, which such a node cannot see.
 */
export function withoutRashAdvice(report: NodeReport): NodeReport {
  const { status } = report;
  if (status === undefined) return report;
  const conditions = status.conditions.map((condition) =>
    advisesNewCluster(condition) ? { ...condition, hint: REACH_HINT } : condition,
  );
  return { ...report, status: { ...status, conditions, ...safeDiagnosisOf(status) } };
}

function safeDiagnosisOf(status: NodeStatus): Pick<NodeStatus, "diagnosis" | "diagnosisLines"> {
  const lines = status.diagnosisLines;
  if (lines === undefined) {
    // Older nodes don't tag their lines, so we can't tell which one is the hint. Omit them all.
    const isUnsafe = status.diagnosis !== undefined && status.conditions.some(advisesNewCluster);
    return isUnsafe ? { diagnosis: "", diagnosisLines: [] } : {};
  }
  const diagnosisLines = lines.map((line) =>
    line.isHint && advisesNewCluster(line) ? { ...line, text: `To do: ${REACH_HINT}.` } : line,
  );
  return { diagnosis: diagnosisLines.map(({ text }) => text).join("\n"), diagnosisLines };
}

function advisesNewCluster(conditionOrLine: object): boolean {
  return ADVISING_NEW_CLUSTER.has(fullCodeOf(conditionOrLine));
}

/** True if a node that has sent no status gives another sign that it runs. */
export function isSeenRunning(
  id: string,
  reports: readonly NodeReport[],
  observers: readonly NodeStatus[],
): boolean {
  const { error } = reports.find((report) => report.id === id) ?? {};
  if (REJECTION_CODES.has(error?.code)) return true;
  return observers.some(({ members }) => {
    const { lastError } = members.find((member) => member.id === id) ?? {};
    return lastError?.current === true && REJECTION_CODES.has(lastError.code);
  });
}

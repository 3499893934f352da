// Stops the CLI from suggesting a new cluster while the existing one can still work. Recovering or
// restoring loses writes, and leaves two clusters running if the other nodes are still up.

import { fullCodeOf } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/server/http";
import type { NodeReport } from "./node-reports.ts";

const ADVISING_NEW_CLUSTER = new Set([
  "QUORATE_NO_LEADER/archiveAhead",
  "QUORATE_NO_LEADER/disksReplaced",
  "QUORATE_NO_LEADER/partnerRanAlone",
  "QUORATE_NO_LEADER/witnessUnusable",
  "QUORATE_NOT_BOOTSTRAPPED/onlyInArchive",
]);
/**
 * Errors that prove a node is running, because something must have answered on its HTTP or peer
 * port.
 */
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
  "check that this node can reach the other voters, and that all nodes use the same transport";

/**
 * Replaces any advice to create a new cluster in a leaderless node's report. Call this when the CLI
 * can see a leader or a majority that the node itself can't.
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
  if (lines === undefined) return {};
  const diagnosisLines = lines.map((line) =>
    line.isHint && advisesNewCluster(line) ? { ...line, text: `Hint: ${REACH_HINT}.` } : line,
  );
  return { diagnosis: diagnosisLines.map(({ text }) => text).join("\n"), diagnosisLines };
}

export function isBehindArchive(condition: object): boolean {
  return fullCodeOf(condition) === "QUORATE_NO_LEADER/archiveAhead";
}

function advisesNewCluster(conditionOrLine: object): boolean {
  return ADVISING_NEW_CLUSTER.has(fullCodeOf(conditionOrLine));
}

/**
 * Returns true if there's evidence that a node is running even though it didn't return a status.
 */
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

// The command `doctor`. It lists the problems of every reachable node with their remedies, and
// names the cause if the cluster has no leader.

import type { ServiceEvent } from "@quorate/server/http";
import { describeCode, exitCodes } from "../program/exit-codes.ts";
import { writeOutputFile } from "../files/output-file.ts";
import type { Cli } from "../program/cli.ts";
import {
  ADDRESS_HINT,
  checkHealth,
  type ClusterHealth,
  databaseLinesOf,
  diagnosisOf,
  foreignClusterOf,
  jsonOf,
  leaderIdOf,
  problemsOf,
  summaryOf,
} from "../cluster/health.ts";
import { wrongPortHintOf } from "../cluster/http.ts";
import { explainMissingLeader } from "../cluster/missing-leader.ts";
import type { NodeReport } from "../cluster/node-reports.ts";
import { addClusterOptions } from "../program/options.ts";
import { openResponse } from "../cluster/requests.ts";

type Finding = { readonly node: string; readonly detail: string; readonly hint?: string };

const TIMEOUT_MS = 5000;
const RECENT_MS = 600_000;
const MAX_RECENT_EVENTS = 10;

export function addDoctorCommand(cli: Cli): void {
  addClusterOptions(cli.program.command("doctor"))
    .description("explain problems, such as a missing leader")
    .option(
      "--bundle <file>",
      "also save status, events and metrics of all nodes; contains no secrets and no data",
    )
    .action(async ({ bundle }: { readonly bundle?: string }) => {
      const health = await checkHealth(cli);
      const findings = health.reports.flatMap((report) => findingsOf(report, health));
      for (const node of health.unlocated) {
        findings.push({ node, detail: "has no known HTTP address", hint: ADDRESS_HINT });
      }
      const streams = Object.values(await download(cli, health, "/v1/events?follow=false"));
      const events = streams.flatMap(eventsIn).toSorted((a, b) => a.timeMs - b.timeMs);
      const result = { ...jsonOf(health), cause: explainMissingLeader(health) ?? null, findings };
      cli.print(result, cli.programName.translate(textOf(health, findings, events)));
      const hasOnlyFindings = health.exitCode === exitCodes.ok && findings.length > 0;
      cli.exitCode = hasOnlyFindings ? exitCodes.failure : health.exitCode;
      if (bundle === undefined) return;
      const contents = {
        ...result,
        time: new Date(),
        events,
        metrics: await download(cli, health, "/metrics"),
      };
      await writeOutputFile(bundle, [`${JSON.stringify(contents, undefined, 2)}\n`], 0o600);
      cli.io.stderr(`wrote ${bundle}\n`);
    });
}

function findingsOf(report: NodeReport, health: ClusterHealth): Finding[] {
  const { view, clusterId } = health;
  const { id, endpoint, status, error, confirmsLeader } = report;
  const node = id ?? endpoint;
  const foreign = foreignClusterOf(report, clusterId);
  if (foreign !== undefined) {
    const hint = "Remove its address from the endpoints, or start it with its own data directory.";
    return [{ node, detail: foreign.detail, hint }];
  }
  const portHint = wrongPortHintOf(endpoint, error?.cause);
  if (error !== undefined && portHint !== undefined) {
    return [{ node, detail: error.message, hint: portHint }];
  }
  const own = status === undefined ? [] : problemsOf(status, health);
  const problems = error === undefined ? own : [{ code: error.code, detail: error.message }];
  const findings = problems.map((problem) => findingOf(node, problem));
  if (status === undefined || view === undefined) return findings;
  if (status.diagnosis === undefined && !confirmsLeader) {
    findings.push({ node, detail: `cannot confirm that ${leaderIdOf(status)} still leads` });
  }
  const diagnosis = diagnosisOf(status);
  if (diagnosis.length > 0) {
    findings.push({ node, detail: diagnosis.join(" ") });
  }
  if (health.dispute !== undefined && status.clusterId !== null) {
    // `view` may be of the other cluster, so a comparison with it could blame the healthy node.
    return [...findings, { node, detail: `has the data of the cluster ${status.clusterId}` }];
  }
  for (const key of ["cluster", "version"] as const) {
    if (status[key] !== view[key]) {
      findings.push({
        node,
        detail: `its ${key} is ${status[key]}, that of ${view.id} is ${view[key]}`,
      });
    }
  }
  const isComparable = status.cluster === view.cluster && status.lastApplied === view.lastApplied;
  if (isComparable && status.stateHash !== view.stateHash) {
    const { hint } = describeCode("QUORATE_STATE_DIVERGED");
    findings.push({
      node,
      detail: `its state differs from that of ${view.id} at index ${view.lastApplied}`,
      hint,
    });
  }
  return findings;
}

/**
 * Prefers the remedy at the end of a problem's detail, which names nodes and values, to the general
 * remedy of its code.
 */
function findingOf(node: string, problem: { code: string; detail: string }): Finding {
  const [detail = "", hint = describeCode(problem.code).hint] = problem.detail.split(". To do: ");
  return problem.code === "QUORATE_NO_LEADER" ? { node, detail } : { node, detail, hint };
}

function textOf(
  health: ClusterHealth,
  findings: readonly Finding[],
  events: readonly ServiceEvent[],
): string {
  const lines = [summaryOf(health), ...databaseLinesOf(health)];
  const recent = recentEventsOf(health, events);
  if (recent.length > 0) lines.push("", "Recent events (UTC)");
  for (const { timeMs, node, text } of recent) {
    const timeOfDay = new Date(timeMs).toISOString().slice(11, 23);
    lines.push(`  ${timeOfDay}  ${node}  ${text}`);
  }
  lines.push("", findings.length > 0 ? "Problems" : "No problems.");
  for (const [position, { node, detail, hint }] of findings.entries()) {
    lines.push(`  ${node}  ${detail}`);
    const isSharedWithNext = hint === findings[position + 1]?.hint;
    if (hint !== undefined && !isSharedWithNext) lines.push(`      To do: ${hint}`);
  }
  const cause = explainMissingLeader(health);
  lines.push("", cause === undefined ? `${health.leaderId} leads and answers.` : `Cause: ${cause}`);
  return `${lines.join("\n")}\n`;
}

/** Returns the latest elections, warnings and errors. */
function recentEventsOf(
  { dispute, view }: ClusterHealth,
  events: readonly ServiceEvent[],
): readonly ServiceEvent[] {
  const isNotable = (event: ServiceEvent): boolean => {
    if (event.type === "electionCompleted") return event.node === event.leaderId;
    // The remedy in this event could make the operator empty the wrong directory.
    const isMismatch = "code" in event && event.code === "QUORATE_CLUSTER_MISMATCH";
    if (isMismatch && dispute !== undefined) return false;
    return event.level === "warn" || event.level === "error";
  };
  const sinceMs = (view?.timeMs ?? 0) - RECENT_MS;
  const recent = events.filter((event) => event.timeMs > sinceMs && isNotable(event));
  return recent.slice(-MAX_RECENT_EVENTS);
}

/** Reads `path` from each node of the cluster. Resolves with the bodies by the id of the node. */
async function download(
  cli: Cli,
  { reports, statuses }: ClusterHealth,
  path: string,
): Promise<Record<string, string>> {
  const read = async ({ endpoint, status }: NodeReport): Promise<[string, string][]> => {
    // A node of another cluster may have the id of a member.
    if (status === undefined || !statuses.includes(status)) return [];
    try {
      const response = await openResponse(cli, { endpoint, path, timeoutMs: TIMEOUT_MS });
      return [[status.id, await response.text()]];
    } catch (error) {
      cli.io.stderr(`${status.id}: cannot read ${path}: ${String(error)}\n`);
      return [];
    }
  };
  return Object.fromEntries((await Promise.all(reports.map(read))).flat());
}

function eventsIn(stream: string): readonly ServiceEvent[] {
  const lines = stream.split("\n").filter((line) => line.startsWith("data: "));
  // A node writes each event as JSON in one line.
  return lines.map((line) => JSON.parse(line.slice("data: ".length)) as ServiceEvent);
}

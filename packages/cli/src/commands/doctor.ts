// Implements `doctor`, which identifies the problem to fix first and then lists every node's
// conditions with their hints.

import type { MemberDiagnostics, ServiceEvent } from "@quorate/server/http";
import { exitCodes } from "../program/exit-codes.ts";
import { rejectOtherFile, writeOutputFile } from "../files/output-file.ts";
import type { Cli } from "../program/cli.ts";
import { archiveLinesOf } from "../cluster/archive.ts";
import { databaseLinesOf, jsonOf, summaryOf } from "../cluster/health-output.ts";
import { checkHealth, type ClusterHealth } from "../cluster/health.ts";
import { relayLinesOf } from "../cluster/node-addresses.ts";
import {
  type Cause,
  causeFrom,
  type Finding,
  listFindings,
  needsAttention,
} from "../cluster/findings.ts";
import { hedge, repeatForBalancer } from "../cluster/hedge.ts";
import { explainMissingLeader } from "../cluster/missing-leader.ts";
import { memberStatusPath, type NodeReport } from "../cluster/node-reports.ts";
import { findingsOfEvents, recentEventsOf } from "../cluster/recent-events.ts";
import { addClusterOptions } from "../program/options.ts";
import { askNode } from "../cluster/requests.ts";
import { linesText } from "../program/terminal.ts";

const bundleFile = { name: "a diagnostic bundle", pattern: /^\{\s*"format": "quorate-bundle"/ };

const MAX_RECENT_EVENTS = 10;

export function addDoctorCommand(cli: Cli): void {
  addClusterOptions(cli.program.command("doctor"))
    .description("diagnose problems such as a missing leader")
    .option(
      "--bundle <file>",
      "also save every node's status, events and metrics to a file (excludes secrets and data)",
    )
    .action(async ({ bundle }: { readonly bundle?: string }) => {
      if (bundle !== undefined) await rejectOtherFile(bundle, bundleFile);
      const health = await checkHealth(cli);
      const { diagnostics, failures } = await downloadDiagnostics(cli, health);
      const metrics = Object.fromEntries(diagnostics.map((each) => [each.id, each.metrics]));
      const events = diagnostics
        .flatMap((each) => each.events)
        .toSorted((a, b) => a.timeMs - b.timeMs);
      const recent = recentEventsOf(health, events);
      const others = [...findingsOfEvents(health, recent), ...failures];
      const findings = listFindings(health, metrics, others);
      const result = { ...jsonOf(health), cause: jsonOfCause(causeOf(health, findings)), findings };
      cli.print(result, cli.forPeople(textOf(health, findings, recent)));
      const hasOnlyFindings = health.exitCode === exitCodes.ok && findings.some(needsAttention);
      cli.exitCode = hasOnlyFindings ? exitCodes.failure : health.exitCode;
      if (bundle === undefined) return;
      const contents = { format: "quorate-bundle", ...result, time: new Date(), events, metrics };
      await writeOutputFile(bundle, [`${JSON.stringify(contents, undefined, 2)}\n`], 0o600);
      cli.tell(`wrote "${bundle}"`);
    });
}

/** Describes the problem that should be fixed first, including its hint. */
function causeOf(health: ClusterHealth, [first]: readonly Finding[]): Cause | undefined {
  const explanation = explainMissingLeader(health);
  if (typeof explanation === "string") return { text: explanation };
  if (explanation !== undefined) return causeFrom(explanation);
  if (first === undefined || first.kind === "minor" || !needsAttention(first)) return undefined;
  return causeFrom(first);
}

function jsonOfCause(cause: Cause | undefined): string | null {
  if (cause === undefined) return null;
  return cause.node === undefined ? cause.text : `${cause.node}: ${cause.text}`;
}

function textOf(
  health: ClusterHealth,
  findings: readonly Finding[],
  recent: readonly ServiceEvent[],
): string {
  const cause = causeOf(health, findings);
  const label = cause?.node === undefined ? "Cause" : `Cause (on ${cause.node})`;
  const lines = cause === undefined ? [] : [`${label}: ${cause.text}`, ""];
  lines.push(summaryOf(health), ...databaseLinesOf(health), ...archiveLinesOf(health));
  lines.push(...relayLinesOf(health));
  if (recent.length > 0) lines.push("", "Recent events (UTC)");
  lines.push(...recent.slice(-MAX_RECENT_EVENTS).map(lineOf));
  if (findings.length > 0) lines.push("", "Conditions");
  else if (health.exitCode === exitCodes.ok) lines.push("", "No conditions need attention.");
  for (const [position, { node, detail, hint }] of findings.entries()) {
    lines.push(`  ${node}  ${detail}`);
    const isSharedWithNext = hint === findings[position + 1]?.hint;
    if (hint !== undefined && !isSharedWithNext) lines.push(`      Hint: ${hint}`);
  }
  if (health.leaderId !== undefined) {
    lines.push("", `Node "${health.leaderId}" is the leader and is responding.`);
  }
  return linesText(lines);
}

function lineOf({ timeMs, node, text }: ServiceEvent): string {
  const timeOfDay = new Date(timeMs).toISOString().slice(11, 23);
  return `  ${timeOfDay}  ${node}  ${text}`;
}

/**
 * Fetches every node's events and metrics. Each request names its node, because a load balancer
 * might not send it to the one that answered before. A failed download is a finding, since the
 * missing events could be hiding a problem.
 */
async function downloadDiagnostics(cli: Cli, { reports, statuses }: ClusterHealth) {
  const failures: Finding[] = [];
  const download = async ({ endpoint, status }: NodeReport) => {
    // Skip nodes from other clusters, since they could have the same ID as one of our members.
    if (status === undefined || !statuses.includes(status)) return [];
    const path = `${memberStatusPath(status.id)}/diagnostics`;
    const attempts = repeatForBalancer(cli, (signal) =>
      askNode(cli, { endpoint, path, signal }).catch(String),
    );
    const results = await hedge(attempts, (result) => typeof result !== "string");
    const body = results.find((result) => typeof result !== "string");
    // The cast is safe because every node returns `MemberDiagnostics` from this route.
    if (body !== undefined) return [{ id: status.id, ...(body as MemberDiagnostics) }];
    const failure = results.find((result) => typeof result === "string");
    const detail = `failed to fetch the node's events and metrics: ${failure}`;
    failures.push({ kind: "minor", node: status.id, detail });
    return [];
  };
  const downloads = await Promise.all(reports.map(download));
  return { diagnostics: downloads.flat(), failures };
}

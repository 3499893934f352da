// quorate doctor: asks every reachable node, names the cause of a missing leader, and lists each problem with its remedy.

import type { NodeStatus, ServiceEvent } from "@quorate/server/http";
import { describeCode, exitCodes } from "../program/exit-codes.ts";
import { writeOutputFile } from "../files/output-file.ts";
import type { Cli } from "../program/cli.ts";
import {
  checkHealth,
  type ClusterHealth,
  diagnosisOf,
  foreignClusterOf,
  jsonOf,
  type NodeReport,
  problemsOf,
  summaryOf,
} from "../cluster/health.ts";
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
      const streams = Object.values(await download(cli, health, "/v1/events?follow=false"));
      const events = streams.flatMap(eventsIn).toSorted((a, b) => a.timeMs - b.timeMs);
      const result = { ...jsonOf(health), cause: causeOf(health) ?? null, findings };
      cli.print(result, cli.programName.translate(textOf(health, findings, events)));
      cli.exitCode =
        health.exitCode === exitCodes.ok && findings.length > 0
          ? exitCodes.failure
          : health.exitCode;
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

/** Returns why there is no leader; undefined if there is one. */
function causeOf({
  reports,
  clusterId,
  dispute,
  leaderId,
  view,
  statuses,
  voters,
  quorum,
  connected,
}: ClusterHealth): string | undefined {
  if (leaderId !== undefined) return undefined;
  if (dispute !== undefined) return dispute;
  if (view === undefined)
    return "No node reports its status. Check the endpoints, the token, and that the nodes run.";
  const running = statuses.filter(({ id }) => voters.includes(id));
  const down = voters.filter((id) => !running.some((status) => status.id === id));
  const names = (test: (node: NodeStatus) => boolean) =>
    running.flatMap((one) => (test(one) ? one.id : [])).join(", ");
  const foreign = names(({ cluster }) => cluster !== view.cluster);
  const brokerless = names(({ broker }) => broker?.connected === false);
  const full = names(({ problems }) =>
    problems.some(({ code }) => code === "QUORATE_STORAGE_FULL"),
  );
  const stored = running.filter(({ lastIndex }) => lastIndex > 0).length;
  const needed = `An election needs ${quorum} of ${voters.length} voters`;
  const displaced = reports.flatMap((report) => {
    const isForeign = foreignClusterOf(report, clusterId) !== undefined;
    return isForeign && down.some((id) => id === report.id) ? [report.id] : [];
  });
  if (running.length < quorum && displaced.length > 0) {
    const cause = `${needed}, and ${displaced.join(", ")} runs with the data of another cluster.`;
    return `${cause} Start it with its own data directory.`;
  }
  if (stored === 0 && down.length > 0)
    return `The first election needs all voters. Start ${down.join(", ")}.`;
  const notFormed = running.flatMap(({ problems }) => problems).find(isNotFormed);
  if (stored === 0 && notFormed !== undefined) return `${notFormed.detail}.`;
  if (running.length < quorum) {
    const cause = `${needed}, and ${down.join(", ")} cannot be reached.`;
    const remedy = `Start ${quorum - running.length} of them.`;
    const limit = " Other nodes cannot replace them: if their data is lost, use quorate recover.";
    return `${cause} ${remedy}${statuses.length > running.length ? limit : ""}`;
  }
  if (foreign !== "")
    return `The name of the cluster is not ${view.cluster} on ${foreign}. Use one name on all nodes.`;
  if (brokerless !== "")
    return `${brokerless} cannot reach the broker. Start it, or correct transport.servers.`;
  if (full !== "") return `The disk of ${full} is full. Free some space.`;
  if (connected.length < (stored === 0 ? voters.length : quorum))
    return "The voters run, but too few reach each other. Repair the connections above.";
  if (stored > 0 && stored < quorum) {
    const empty = names(({ lastIndex }) => lastIndex === 0);
    return `${needed} with their data, and the disk of ${empty} is empty. Start a voter that has its data, or see quorate recover --help.`;
  }
  const slow = running.flatMap(({ problems }) => problems.filter(isAboutSpeed));
  if (slow.length > 0) {
    const details = [...new Set(slow.map(({ detail }) => detail))].join("; ");
    return `The election is slow: ${details}. The timeouts grow until it succeeds.`;
  }
  return "Enough voters run, but their votes do not arrive in time. If this lasts, check for packet loss, slow disks and CPU load.";
}

function isNotFormed({ code }: { readonly code: string }): boolean {
  return code === "QUORATE_NOT_FORMED";
}

function isAboutSpeed({ code }: { readonly code: string }): boolean {
  return ["QUORATE_DISK_SLOW", "QUORATE_LOOP_SLOW", "QUORATE_ELECTION_SLOW"].includes(code);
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
  const own = status === undefined ? [] : problemsOf(status, health);
  const problems = error === undefined ? own : [{ code: error.code, detail: error.message }];
  const findings = problems.map((problem) => findingOf(node, problem));
  if (status === undefined || view === undefined) return findings;
  if (status.diagnosis === undefined && !confirmsLeader) {
    findings.push({ node, detail: `cannot confirm that ${status.leader?.id} still leads` });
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
    if (status[key] !== view[key])
      findings.push({
        node,
        detail: `its ${key} is ${status[key]}, that of ${view.id} is ${view[key]}`,
      });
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

/** A problem of the membership ends with a remedy of its own, which names nodes and values. */
function findingOf(node: string, problem: { code: string; detail: string }): Finding {
  const [detail = "", hint = describeCode(problem.code).hint] = problem.detail.split(". To do: ");
  return problem.code === "QUORATE_NO_LEADER" ? { node, detail } : { node, detail, hint };
}

function textOf(
  health: ClusterHealth,
  findings: readonly Finding[],
  events: readonly ServiceEvent[],
): string {
  const cause = causeOf(health);
  const isNotable = (event: ServiceEvent): boolean =>
    event.type === "electionCompleted"
      ? event.node === event.leaderId
      : event.level === "warn" || event.level === "error";
  // Such an event contains the remedy for a wrong volume.
  const isMisleading = (event: ServiceEvent): boolean =>
    health.dispute !== undefined && "code" in event && event.code === "QUORATE_CLUSTER_MISMATCH";
  const recent = events
    .filter((event) => event.timeMs > (health.view?.timeMs ?? 0) - RECENT_MS && isNotable(event))
    .filter((event) => !isMisleading(event))
    .slice(-MAX_RECENT_EVENTS);
  const lines = [
    summaryOf(health),
    ...(recent.length > 0 ? ["\nRecent events (UTC)"] : []),
    ...recent.map(
      ({ timeMs, node, text }) =>
        `  ${new Date(timeMs).toISOString().slice(11, 23)}  ${node}  ${text}`,
    ),
    findings.length > 0 ? "\nProblems" : "\nNo problems.",
    ...findings.flatMap(({ node, detail, hint }, i) => [
      `  ${node}  ${detail}`,
      ...(hint === undefined || hint === findings[i + 1]?.hint ? [] : [`      To do: ${hint}`]),
    ]),
    cause === undefined ? `\n${health.leaderId} leads and answers.` : `\nCause: ${cause}`,
  ];
  return `${lines.join("\n")}\n`;
}

/** Returns the text at `path` of each node that answers, by its id. */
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
  return lines.map((line) => JSON.parse(line.slice("data: ".length)) as ServiceEvent); // written by a node
}

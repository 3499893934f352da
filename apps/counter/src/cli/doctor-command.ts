// quorate doctor: asks every reachable node, names the cause of a missing leader, and lists each problem with its remedy.

import { QuorateError } from "@quorate/contracts";
import type { NodeStatus, ServiceEvent } from "@quorate/server/http";
import type { Command } from "commander";
import { describeCode, exitCodes } from "../errors/catalogue.ts";
import { writeOutputFile } from "../output-file.ts";
import { repeatWhileLimited } from "./cluster-calls.ts";
import { type ClusterHealth, clusterHealth, summaryOf } from "./cluster-health.ts";
import { type CliIo, fetchOf } from "./io.ts";
import { collectReports, type NodeReport } from "./node-reports.ts";
import { addClusterOptions, endpointsOf, valuesOf } from "./options.ts";
import { problemIn, readBody } from "./problem-body.ts";
import { jsonOf } from "./status-command.ts";

type Finding = { readonly node: string; readonly detail: string; readonly hint?: string };

const TIMEOUT_MS = 5000;
const RECENT_MS = 600_000;
const MAX_RECENT_EVENTS = 10;

/** Adds `quorate doctor`. */
export function addDoctorCommand(program: Command, io: CliIo, setExitCode: (code: number) => void): void {
  addClusterOptions(program.command("doctor"))
    .description("explain problems, such as a missing leader")
    .option("--bundle <file>", "also save status, events and metrics of all nodes; contains no secrets and no data")
    .action(async ({ bundle }: { readonly bundle?: string }, command: Command) => {
      const values = valuesOf(command);
      const health = clusterHealth(await collectReports(io, endpointsOf(io, values), { confirm: true }));
      const findings = health.reports.flatMap((report) => findingsOf(report, health));
      const events = Object.values(await download(io, health, "/v1/events?follow=false"))
        .flatMap(eventsIn)
        .toSorted((a, b) => a.timeMs - b.timeMs);
      const result = { ...jsonOf(health), cause: causeOf(health) ?? null, findings };
      io.stdout(values.output === "json" ? `${JSON.stringify(result)}\n` : textOf(health, findings, events));
      setExitCode(health.exitCode === exitCodes.ok && findings.length > 0 ? exitCodes.failure : health.exitCode);
      if (bundle === undefined) return;
      const contents = { ...result, time: new Date(), events, metrics: await download(io, health, "/metrics") };
      await writeOutputFile(bundle, [`${JSON.stringify(contents, undefined, 2)}\n`], 0o600);
      io.stderr(`wrote ${bundle}\n`);
    });
}

/** Returns why there is no leader; undefined if there is one. */
function causeOf({ leaderId, view, statuses, voters, quorum, connected }: ClusterHealth): string | undefined {
  if (leaderId !== undefined) return undefined;
  if (view === undefined) return "No node reports its status. Check the endpoints, the token, and that the nodes run.";
  const running = statuses.filter(({ id }) => voters.includes(id));
  const down = voters.filter((id) => !running.some((status) => status.id === id));
  const names = (test: (status: NodeStatus) => boolean) =>
    running
      .filter(test)
      .map(({ id }) => id)
      .join(", ");
  const foreign = names(({ cluster }) => cluster !== view.cluster);
  const brokerless = names(({ broker }) => broker?.connected === false);
  const full = names(({ problems }) => problems.some(({ code }) => code === "QUORATE_STORAGE_FULL"));
  const stored = running.filter(({ lastIndex }) => lastIndex > 0).length;
  const needed = `An election needs ${quorum} of ${voters.length} voters`;
  if (stored === 0 && down.length > 0) return `The first election needs all voters. Start ${down.join(", ")}.`;
  if (running.length < quorum)
    return `${needed}, and ${down.join(", ")} cannot be reached. Start ${quorum - running.length} of them.`;
  if (foreign !== "") return `The name of the cluster is not ${view.cluster} on ${foreign}. Use one name on all nodes.`;
  if (brokerless !== "") return `${brokerless} cannot reach the broker. Start it, or correct transport.servers.`;
  if (full !== "") return `The disk of ${full} is full. Free some space.`;
  if (connected.length < (stored === 0 ? voters.length : quorum))
    return "The voters run, but too few reach each other. Repair the connections above.";
  if (stored > 0 && stored < quorum) {
    const empty = names(({ lastIndex }) => lastIndex === 0);
    return `${needed} with their data, and the disk of ${empty} is empty. Start a voter that has its data, or see quorate recover --help.`;
  }
  return "Enough voters run, but their votes do not arrive in time. If this lasts, check for packet loss, slow disks and CPU load.";
}

function findingsOf(
  { id, endpoint, status, error, confirmsLeader }: NodeReport,
  { view }: ClusterHealth,
): readonly Finding[] {
  const node = id ?? endpoint;
  const problems = error === undefined ? (status?.problems ?? []) : [{ code: error.code, detail: error.message }];
  const findings: Finding[] = problems.map(({ code, detail }) => ({
    node,
    detail,
    ...(code !== "QUORATE_NO_LEADER" && { hint: describeCode(code).hint }),
  }));
  if (status === undefined || view === undefined) return findings;
  if (status.diagnosis !== undefined) findings.push({ node, detail: status.diagnosis.replaceAll("\n", " ") });
  else if (!confirmsLeader) findings.push({ node, detail: `cannot confirm that ${status.leader?.id} still leads` });
  for (const key of ["cluster", "version"] as const) {
    if (status[key] !== view[key])
      findings.push({ node, detail: `its ${key} is ${status[key]}, that of ${view.id} is ${view[key]}` });
  }
  if (
    status.cluster === view.cluster &&
    status.lastApplied === view.lastApplied &&
    status.stateHash !== view.stateHash
  ) {
    const detail = `its state differs from that of ${view.id} at index ${view.lastApplied}`;
    findings.push({
      node,
      detail,
      hint: "Rebuild the node whose state differs from the majority: quorate start --rebuild.",
    });
  }
  return findings;
}

function textOf(health: ClusterHealth, findings: readonly Finding[], events: readonly ServiceEvent[]): string {
  const cause = causeOf(health);
  const isNotable = (event: ServiceEvent): boolean =>
    event.type === "electionCompleted"
      ? event.node === event.leaderId
      : event.level === "warn" || event.level === "error";
  const recent = events
    .filter((event) => event.timeMs > (health.view?.timeMs ?? 0) - RECENT_MS && isNotable(event))
    .slice(-MAX_RECENT_EVENTS);
  const lines = [
    summaryOf(health),
    ...(recent.length > 0 ? ["\nRecent events (UTC)"] : []),
    ...recent.map(({ timeMs, node, text }) => `  ${new Date(timeMs).toISOString().slice(11, 23)}  ${node}  ${text}`),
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
async function download(io: CliIo, { reports }: ClusterHealth, path: string): Promise<Record<string, string>> {
  const get = async (endpoint: string): Promise<string> => {
    const response = await fetchOf(io)(new URL(path, endpoint).href, { signal: AbortSignal.timeout(TIMEOUT_MS) });
    if (response.ok) return response.text();
    throw new QuorateError(problemIn((await readBody(response)) ?? {}, { endpoint, status: response.status }));
  };
  const read = async ({ endpoint, status }: NodeReport): Promise<[string, string][]> => {
    if (status === undefined) return [];
    try {
      return [[status.id, await repeatWhileLimited(() => get(endpoint))]];
    } catch (error) {
      io.stderr(`${status.id}: cannot read ${path}: ${String(error)}\n`);
      return [];
    }
  };
  return Object.fromEntries((await Promise.all(reports.map(read))).flat());
}

function eventsIn(stream: string): readonly ServiceEvent[] {
  const lines = stream.split("\n").filter((line) => line.startsWith("data: "));
  return lines.map((line) => JSON.parse(line.slice("data: ".length)) as ServiceEvent); // written by a node
}

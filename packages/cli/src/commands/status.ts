// quorate status: prints the status of every node in one table, once or continuously.

import { setTimeout as pause } from "node:timers/promises";
import type { NodeStatus } from "@quorate/server/http";
import type { Cli } from "../program/cli.ts";
import {
  checkHealth,
  type ClusterHealth,
  diagnosisOf,
  foreignClusterOf,
  jsonOf,
  type NodeReport,
  problemsOf,
  stateOf,
  summaryOf,
} from "../cluster/health.ts";
import { addClusterOptions, milliseconds, wholeNumber } from "../program/options.ts";
import { durationText, tableText } from "../program/table.ts";
import { escapeControls } from "../program/terminal.ts";

type Flags = { readonly watch?: true; readonly intervalMs: number; readonly count?: number };

/** Short names of problems for the table. Others appear with their code. */
const problemNames: Readonly<Record<string, string>> = {
  QUORATE_UNREACHABLE: "unreachable",
  QUORATE_NO_LEADER: "no leader",
  QUORATE_NOT_FORMED: "no cluster",
  QUORATE_STORAGE_FULL: "disk full",
  QUORATE_STATE_FULL: "state full",
  QUORATE_STATE_DIVERGED: "state differs",
  QUORATE_BROKER_UNAVAILABLE: "broker unreachable",
};

export function addStatusCommand(cli: Cli): void {
  addClusterOptions(cli.program.command("status"))
    .description("print the status of every node")
    .option(
      "--watch",
      "refresh the table until interrupted; without a terminal, print only changes",
    )
    .option("--interval-ms <ms>", "time between refreshes of --watch", milliseconds, 1000)
    .option("--count <number>", "end --watch after so many refreshes", wholeNumber(1))
    .action(async ({ watch, intervalMs, count = Infinity }: Flags) => {
      const redraws = watch && cli.io.isTerminal && !cli.isJson;
      let health: ClusterHealth | undefined;
      for (let round = 0; round < (watch ? count : 1); round += 1) {
        if (round > 0) await pause(intervalMs);
        if (cli.io.readerLeft?.aborted === true) return;
        const previous = health;
        // The members that were found stay visible when the given endpoints fail.
        const isMember = ({ id }: NodeReport) =>
          previous?.view === undefined || stateOf(previous.view, id) !== undefined;
        const found = previous?.reports.filter(isMember).map(({ endpoint }) => endpoint) ?? [];
        health = await checkHealth(cli, [...new Set([...found, ...cli.endpoints()])]);
        cli.exitCode = health.exitCode;
        if (!redraws && previous !== undefined && conditionOf(previous) === conditionOf(health))
          continue;
        const title = watch
          ? `${redraws ? "\u001b[H\u001b[J" : ""}${new Date().toISOString()}\n`
          : "";
        if (cli.isJson) cli.print(jsonOf(health), "");
        else cli.draw(title + textOf(cli, health));
        for (const line of detailsOf(health)) cli.io.stderr(`${line}\n`);
      }
    });
}

/** Returns the table without indexes and times, which change in a healthy cluster too. */
function conditionOf(health: ClusterHealth): string {
  const nodes = health.reports.map((node) => [
    node.id,
    node.status?.role,
    node.status?.term,
    errorsOf(node, health),
  ]);
  return JSON.stringify([summaryOf(health), nodes]);
}

function textOf({ io }: Cli, health: ClusterHealth): string {
  const head = [
    "NODE",
    "ADDRESS",
    "ROLE",
    "TERM",
    "COMMIT",
    "APPLIED",
    "LAG",
    "LAST CONTACT",
    "ERRORS",
  ];
  const leaderCell = io.isTerminal && !io.env["NO_COLOR"] ? { bold: "LEADER" } : "LEADER";
  const rows = health.reports.map((report) => {
    const { endpoint, id, status } = report;
    const isOwn = foreignClusterOf(report, health.clusterId) === undefined;
    const leads = isOwn && id === health.leaderId && status?.role === "leader";
    const leader =
      isOwn && health.view?.role === "leader" && health.view.id !== id ? health.view : undefined;
    return [
      id ?? "?",
      endpoint.replace(/^https?:\/\//, ""),
      leads ? leaderCell : status && roleOf(status),
      status?.term,
      status?.commitIndex,
      status?.lastApplied,
      leader && status && Math.max(0, leader.commitIndex - status.lastApplied),
      durationText(leader?.members.find((member) => member.id === id)?.lastContactMs),
      errorsOf(report, health),
    ];
  });
  return `${tableText(head, rows)}${escapeControls(summaryOf(health))}\n`;
}

/** Returns the role of a node that is not the confirmed leader. */
function roleOf({ id, role, members }: NodeStatus): string {
  const self = members.find((member) => member.id === id);
  if (self === undefined) return "no member";
  return self.voter ? role.replace("leader", "unconfirmed") : "learner";
}

function errorsOf(report: NodeReport, { view, clusterId }: ClusterHealth): string {
  if (foreignClusterOf(report, clusterId) !== undefined) return "other cluster";
  const { id, status, error } = report;
  const state = view?.role === "leader" ? stateOf(view, id) : undefined;
  const own =
    error === undefined
      ? (status?.problems.filter(({ peer }) => peer === undefined) ?? [])
      : [error];
  const inWords = (code: string): string =>
    code
      .replace(/^QUORATE_(PEER_)?/, "")
      .replaceAll("_", " ")
      .toLowerCase();
  const links = (status?.members ?? []).map(
    ({ id: peer, lastError }) => lastError?.current && `${peer}: ${inWords(lastError.code)}`,
  );
  const names = own.map(({ code }) => problemNames[code] ?? code);
  return [...names, state !== "ok" && state, ...links].filter(Boolean).join(", ");
}

function detailsOf(health: ClusterHealth): readonly string[] {
  const details = health.reports.flatMap((report) => nodeDetailsOf(report, health));
  if (health.dispute === undefined) return details;
  return [...details, `QUORATE_CLUSTER_MISMATCH: ${health.dispute}`];
}

function nodeDetailsOf(report: NodeReport, health: ClusterHealth): readonly string[] {
  const { endpoint, error, status } = report;
  if (status === undefined) return [`${endpoint}: ${error?.code}: ${error?.message}`];
  const foreign = foreignClusterOf(report, health.clusterId);
  const problems = (foreign === undefined ? problemsOf(status, health) : [foreign]).map(
    ({ code, detail }) => `${code}: ${detail}`,
  );
  return [...problems, ...diagnosisOf(status)].map((line) => `${status.id}: ${line}`);
}

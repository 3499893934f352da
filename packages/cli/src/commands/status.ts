// Implements `status`, which prints a table with a row for each node, either once or continuously.

import { setTimeout as pause } from "node:timers/promises";
import { fullCodeOf } from "@quorate/contracts";
import { withHint } from "@quorate/contracts/internal";
import type { NodeStatus } from "@quorate/server/http";
import type { Cli } from "../program/cli.ts";
import { archiveLinesOf } from "../cluster/archive.ts";
import { NOT_REPORTING, NOT_RESPONDING } from "../cluster/findings.ts";
import { foreignClusterOf } from "../cluster/cluster-identity.ts";
import { databaseLinesOf, jsonOf, summaryOf } from "../cluster/health-output.ts";
import { checkHealth, type ClusterHealth } from "../cluster/health.ts";
import { ADDRESS_HINT, addressOf, relayLinesOf } from "../cluster/node-addresses.ts";
import { conditionsOf, diagnosisOf } from "../cluster/node-conditions.ts";
import { wrongPortHintOf } from "../cluster/http.ts";
import {
  isOutOfReach,
  livenessOf,
  reachesAdvertisedAddresses,
  stateOf,
} from "../cluster/liveness.ts";
import { endpointFaultOf, type NodeReport } from "../cluster/node-reports.ts";
import { addClusterOptions, milliseconds, wholeNumber } from "../program/options.ts";
import { durationText, tableText } from "../program/table.ts";
import { linesText } from "../program/terminal.ts";

type Flags = { readonly watch?: true; readonly intervalMs: number; readonly count?: number };

const CLEAR_SCREEN = "\u001b[H\u001b[J";

/**
 * Short labels for conditions in the status table. Conditions that aren't listed here are shown by
 * their code.
 */
const conditionNames: Readonly<Record<string, string>> = {
  QUORATE_UNREACHABLE: "unreachable",
  QUORATE_NO_LEADER: "no leader",
  "QUORATE_NO_LEADER/archiveAhead": "behind its archive",
  "QUORATE_NO_LEADER/partnerRanAlone": "waiting for partner",
  QUORATE_NOT_BOOTSTRAPPED: "no cluster",
  QUORATE_ON_ONE_DISK: "on one disk",
  QUORATE_WITNESS_UNUSABLE: "witness unusable",
  QUORATE_STORAGE_FULL: "disk full",
  QUORATE_STORAGE_LOST: "files lost",
  QUORATE_PLAIN_TEXT: "not encrypted",
  QUORATE_TRANSPORT_MISMATCH: "transport mismatch",
  QUORATE_STATE_FULL: "state full",
  QUORATE_STATE_DIVERGED: "state diverged",
  "QUORATE_BROKER_FAILED/unavailable": "broker unreachable",
  QUORATE_ARCHIVE_BEHIND: "archive behind",
  QUORATE_ARCHIVE_FAILED: "archive failing",
  "QUORATE_ARCHIVE_FAILED/unreachable": "archive unreachable",
  "QUORATE_ARCHIVE_FAILED/denied": "archive denied",
};

export function addStatusCommand(cli: Cli): void {
  addClusterOptions(cli.program.command("status"))
    .description("show the status of every node")
    .option(
      "--watch",
      "refresh the table until interrupted; if output isn't a terminal, only print changes",
    )
    .option("--interval-ms <ms>", "refresh interval for `--watch`", milliseconds, 1000)
    .option("--count <number>", "stop `--watch` after this many refreshes", wholeNumber(1))
    .action(async (flags: Flags) => {
      if (flags.watch) await watchStatus(cli, flags);
      else await printStatus(cli, await checkHealth(cli), "");
    });
}

async function watchStatus(cli: Cli, { intervalMs, count = Infinity }: Flags): Promise<void> {
  const redraws = cli.io.isTerminal && !cli.isJson;
  let previous: ClusterHealth | undefined;
  let discovered: readonly string[] = [];
  for (let round = 0; round < count; round += 1) {
    if (round > 0) await pause(intervalMs);
    if (cli.io.readerLeft?.aborted === true) return;
    // Also query the members found in the previous round, so that they stay visible if the original
    // endpoints go down.
    const endpoints = new Set([...discovered, ...cli.endpoints()]);
    const health = await checkHealth(cli, [...endpoints]);
    cli.exitCode = health.exitCode;
    if (redraws || previous === undefined || conditionOf(previous) !== conditionOf(health)) {
      await printStatus(cli, health, `${redraws ? CLEAR_SCREEN : ""}${new Date().toISOString()}\n`);
    }
    previous = health;
    discovered = memberEndpointsOf(health, discovered);
  }
}

async function printStatus(cli: Cli, health: ClusterHealth, title: string): Promise<void> {
  cli.exitCode = health.exitCode;
  if (cli.isJson) cli.print(jsonOf(health), "");
  else cli.draw(title + (await textOf(cli, health)));
  for (const line of detailsOf(health)) cli.tell(line);
}

/**
 * Returns the addresses at which members have answered, either in this round or an earlier one. An
 * address that has never worked may be unreachable from here, or lead to a different cluster.
 */
function memberEndpointsOf(health: ClusterHealth, earlier: readonly string[]): readonly string[] {
  const { view, reports } = health;
  const members = reports.filter(({ id }) => view === undefined || stateOf(view, id) !== undefined);
  return members.flatMap(({ endpoint, status }) =>
    status !== undefined || earlier.includes(endpoint) ? endpoint : [],
  );
}

/**
 * Returns a fingerprint of the cluster's state, which `--watch` uses to decide when to print again.
 * Indexes and timestamps are left out because they keep changing even in a healthy cluster.
 */
function conditionOf(health: ClusterHealth): string {
  const nodes = health.reports.map((node) => [
    node.id,
    node.status?.role,
    node.status?.term,
    node.status?.transport,
    errorsOf(node, health),
  ]);
  return JSON.stringify([summaryOf(health), health.leaderId, nodes]);
}

async function textOf(cli: Cli, health: ClusterHealth): Promise<string> {
  const { io } = cli;
  const head = [
    "NODE",
    "ADDRESS",
    "ROLE",
    "TERM",
    "COMMIT",
    "APPLIED",
    "LAG",
    "LAST CONTACT",
    "VERSION",
    "TRANSPORT",
    "ERRORS",
  ];
  const leaderCell = io.isTerminal && !io.env["NO_COLOR"] ? { bold: "LEADER" } : "LEADER";
  const rows = health.reports.map((report) => {
    const { id, status } = report;
    const isOwn = foreignClusterOf(report, health.clusterId) === undefined;
    const leads =
      isOwn &&
      id !== undefined &&
      id === health.leaderId &&
      (status === undefined || status.role === "leader");
    const leader =
      isOwn && health.view?.role === "leader" && health.view.id !== id ? health.view : undefined;
    return [
      cli.nameOf(id ?? "?"),
      addressOf(report, health)?.replace(/^https?:\/\//, ""),
      leads ? leaderCell : status && roleOf(status),
      status?.term,
      status?.commitIndex,
      status?.lastApplied,
      leader && status && Math.max(0, leader.commitIndex - status.lastApplied),
      durationText(
        leader &&
          (health.leader ?? leader).members.find((member) => member.id === id)?.lastContactMs,
      ),
      status?.version ?? memberOf(health, id)?.version,
      status?.transport,
      cli.forPeople(errorsOf(report, health)),
    ];
  });
  rows.push(...health.unlocated.map((id) => reportedRowOf(id, health)));
  const lines = [summaryOf(health), ...databaseLinesOf(health), ...archiveLinesOf(health)];
  return (await tableText(head, rows)) + linesText(lines.map((line) => cli.forPeople(line)));
}

/**
 * Builds the table row for a member whose HTTP address is unknown, using what the other nodes
 * report about it.
 */
function reportedRowOf(id: string, health: ClusterHealth) {
  const { name, version, voter, state: ownView } = memberOf(health, id) ?? {};
  const reported = health.leader?.members.find((member) => member.id === id);
  const state = reported?.state ?? ownView;
  const leads = id === health.leaderId;
  const followerRole = voter ? "follower" : "learner";
  const role = state === "silent" || state === "unknown" ? undefined : followerRole;
  const unknownProgress = [undefined, undefined, undefined, undefined];
  return [
    name,
    undefined,
    leads ? "LEADER" : role,
    ...unknownProgress,
    leads ? undefined : durationText(reported?.lastContactMs),
    version,
    undefined,
    state === "ok" ? "" : state,
  ];
}

function memberOf({ view }: ClusterHealth, id: string | undefined) {
  return view?.members.find((member) => member.id === id);
}

/** Returns the role to display for any node other than the confirmed leader. */
function roleOf({ id, role, members }: NodeStatus): string {
  const self = members.find((member) => member.id === id);
  if (self === undefined) return "not a member";
  return self.voter ? role.replace("leader", "unconfirmed") : "learner";
}

function errorsOf(report: NodeReport, health: ClusterHealth): string {
  const { view, leader, clusterId } = health;
  if (foreignClusterOf(report, clusterId) !== undefined) return "other cluster";
  const { id, status, error } = report;
  const ownConditions = status?.conditions.filter(({ peer }) => peer === undefined) ?? [];
  const failure = isOutOfReach(report, health)
    ? { code: "QUORATE_UNREACHABLE" }
    : (error ?? endpointFaultOf(report));
  const conditions = failure === undefined ? ownConditions : [...ownConditions, failure];
  const errors = conditions.map((condition) => {
    const fullCode = fullCodeOf(condition);
    return conditionNames[fullCode] ?? conditionNames[condition.code] ?? fullCode;
  });
  if (error !== undefined && livenessOf(health, id) === "up") errors.unshift("up");
  const stateAtLeader = stateOf(leader ?? (view?.role === "leader" ? view : undefined), id);
  if (stateAtLeader !== undefined && stateAtLeader !== "ok") errors.push(stateAtLeader);
  for (const { id: peer, lastError } of status?.members ?? []) {
    if (lastError?.current) errors.push(`${peer}: ${inWords(fullCodeOf(lastError))}`);
  }
  return errors.join(", ");
}

/**
 * Converts an error code to a short label. For example, `QUORATE_PEER_UNREACHABLE` becomes
 * "unreachable".
 */
function inWords(code: string): string {
  return code
    .replace(/^QUORATE_(PEER_)?/, "")
    .replace(/_FAILED\/|\//, " ")
    .replaceAll(/_|(?<=[a-z])(?=[A-Z])/g, " ")
    .toLowerCase();
}

function detailsOf(health: ClusterHealth): readonly string[] {
  const details = health.reports.flatMap((report) => nodeDetailsOf(report, health));
  details.push(...relayLinesOf(health));
  const { leader } = health;
  for (const id of health.unlocated) {
    if (livenessOf(health, id) === "unknown") {
      details.push(`${id}: HTTP address unknown. Hint: ${ADDRESS_HINT}`);
    } else if (id === leader?.id) {
      details.push(
        ...leader.conditions.map(
          (each) => `${id}: ${each.code}: ${withHint(each.detail, each.hint)}`,
        ),
      );
    }
  }
  if (health.dispute === undefined) return details;
  return [...details, `QUORATE_CLUSTER_MISMATCH: ${health.dispute}`];
}

function nodeDetailsOf(report: NodeReport, health: ClusterHealth): readonly string[] {
  const { endpoint, error, status } = report;
  if (status === undefined) {
    const failure = `${endpoint}: ${fullCodeOf(error)}: ${error?.message}`;
    const liveness = isOutOfReach(report, health) ? livenessOf(health, report.id) : undefined;
    if (liveness === "up") {
      return [failure, `${report.id}: ${withHint(NOT_REPORTING.detail, NOT_REPORTING.hint)}`];
    }
    // Omit the CLI's connection error, which is meaningless if healthy nodes are unreachable too.
    if (liveness === "down" && !reachesAdvertisedAddresses(health)) {
      return [`${report.id}: ${withHint(NOT_RESPONDING.detail, NOT_RESPONDING.hint)}`];
    }
    const hint = wrongPortHintOf(endpoint, error?.cause);
    return hint === undefined ? [failure] : [failure, `  ${hint}`];
  }
  const foreign = foreignClusterOf(report, health.clusterId);
  const conditions = (foreign === undefined ? conditionsOf(status, health) : [foreign]).map(
    (condition) => `${fullCodeOf(condition)}: ${withHint(condition.detail, condition.hint)}`,
  );
  const fault = endpointFaultOf(report);
  if (fault !== undefined) conditions.push(`${fullCodeOf(fault)}: ${fault.message}`);
  return [...conditions, ...diagnosisOf(status)].map((line) => `${status.id}: ${line}`);
}

// quorate status: prints the status of every node in one table, once or continuously.

import { setTimeout as pause } from "node:timers/promises";
import type { Command } from "commander";
import { type ClusterHealth, clusterHealth, stateOf, summaryOf } from "./cluster-health.ts";
import { type CliIo, usesColor } from "./io.ts";
import { collectReports, type NodeReport } from "./node-reports.ts";
import { addClusterOptions, endpointsOf, valuesOf, wholeNumber } from "./options.ts";
import { durationText, tableText } from "./table.ts";

type StatusValues = { readonly watch?: boolean; readonly intervalMs: number; readonly count?: number };

/** Short names of problems for the table. Others appear with their code. */
const problemNames: Readonly<Record<string, string>> = {
  QUORATE_UNREACHABLE: "unreachable",
  QUORATE_NO_LEADER: "no leader",
  QUORATE_STORAGE_FULL: "disk full",
  QUORATE_STATE_FULL: "state full",
  QUORATE_NATS_UNAVAILABLE: "broker unreachable",
};

/** Adds `quorate status`. */
export function addStatusCommand(program: Command, io: CliIo, setExitCode: (code: number) => void): void {
  addClusterOptions(program.command("status"))
    .description("print the status of every node")
    .option("--watch", "refresh the table until interrupted; without a terminal, print only changes")
    .option("--interval-ms <ms>", "time between refreshes of --watch", wholeNumber(1), 1000)
    .option("--count <number>", "end --watch after so many refreshes", wholeNumber(1))
    .action(async ({ watch = false, intervalMs, count = Infinity }: StatusValues, command: Command) => {
      const values = valuesOf(command);
      const isJson = values.output === "json";
      const redraws = watch && io.isTerminal && !isJson;
      let health: ClusterHealth | undefined;
      for (let round = 0; round < (watch ? count : 1); round += 1) {
        if (round > 0) await pause(intervalMs);
        const previous = health;
        // The members that were found stay visible when the given endpoints fail.
        const members =
          previous?.reports.filter(
            ({ id }) => previous.view === undefined || stateOf(previous.view, id) !== undefined,
          ) ?? [];
        const endpoints = new Set([...members.map(({ endpoint }) => endpoint), ...endpointsOf(io, values)]);
        health = clusterHealth(await collectReports(io, [...endpoints], { confirm: true }));
        setExitCode(health.exitCode);
        if (!redraws && previous !== undefined && conditionOf(previous) === conditionOf(health)) continue;
        if (watch && !isJson) io.stdout(`${redraws ? "\u001b[H\u001b[J" : ""}${new Date().toISOString()}\n`);
        io.stdout(isJson ? `${JSON.stringify(jsonOf(health))}\n` : textOf(io, health));
        for (const line of health.reports.flatMap(detailsOf)) io.stderr(`${line}\n`);
      }
    });
}

/** Returns the output of `-o json`. */
export function jsonOf({ view, leaderId, tolerates, reports }: ClusterHealth): object {
  return {
    schemaVersion: 1,
    cluster: view?.cluster ?? null,
    leader: leaderId ?? null,
    tolerates: tolerates ?? null,
    nodes: reports.map(({ endpoint, id, status, error }) => ({
      id: id ?? null,
      endpoint,
      reachable: status !== undefined,
      status: status ?? null,
      error: error ?? null,
    })),
  };
}

/** Returns the table without indexes and times, which change in a healthy cluster too. */
function conditionOf(health: ClusterHealth): string {
  const nodes = health.reports.map((report) => [
    report.id,
    report.status?.role,
    report.status?.term,
    errorsOf(report, health),
  ]);
  return JSON.stringify([summaryOf(health), nodes]);
}

function textOf(io: CliIo, health: ClusterHealth): string {
  const head = ["NODE", "ADDRESS", "ROLE", "TERM", "COMMIT", "APPLIED", "LAG", "LAST CONTACT", "ERRORS"];
  const rows = health.reports.map((report) => rowOf(report, health, usesColor(io)));
  return `${tableText(head, rows)}${summaryOf(health)}\n`;
}

function rowOf(report: NodeReport, health: ClusterHealth, color: boolean): readonly string[] {
  const { endpoint, id, status } = report;
  const leads = id === health.leaderId && status?.role === "leader";
  const leader = health.view?.role === "leader" && health.view.id !== id ? health.view : undefined;
  const contactMs = leader?.members.find((member) => member.id === id)?.lastContactMs;
  const self = status?.members.find((member) => member.id === id);
  const role =
    self === undefined ? "no member" : self.voter ? status?.role.replace("leader", "unconfirmed") : "learner";
  return [
    id ?? "?",
    endpoint.replace(/^https?:\/\//, ""),
    status && (leads ? (color ? "\u001b[1mLEADER\u001b[22m" : "LEADER") : role),
    status?.term,
    status?.commitIndex,
    status?.lastApplied,
    leader && status && Math.max(0, leader.commitIndex - status.lastApplied),
    contactMs === undefined ? undefined : durationText(contactMs),
    errorsOf(report, health),
  ].map((cell) => String(cell ?? "-"));
}

function errorsOf({ id, status, error }: NodeReport, { view }: ClusterHealth): string {
  const state = view?.role === "leader" ? stateOf(view, id) : undefined;
  const own = error === undefined ? (status?.problems.filter(({ peer }) => peer === undefined) ?? []) : [error];
  const links = status?.members.flatMap(({ id: peer, lastError }) =>
    lastError?.current === true
      ? `${peer}: ${lastError.code
          .replace(/^QUORATE_(PEER_)?/, "")
          .replaceAll("_", " ")
          .toLowerCase()}`
      : [],
  );
  return [...own.map(({ code }) => problemNames[code] ?? code), state !== "ok" && state, ...(links ?? [])]
    .filter(Boolean)
    .join(", ");
}

function detailsOf({ endpoint, error, status }: NodeReport): readonly string[] {
  if (status === undefined) return [`${endpoint}: ${error?.code}: ${error?.message}`];
  const lines = [
    ...status.problems.map(({ code, detail }) => `${code}: ${detail}`),
    ...(status.diagnosis?.split("\n") ?? []),
  ];
  return lines.map((line) => `${status.id}: ${line}`);
}

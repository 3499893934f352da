// Implements `tls init` and `tls rotate`. They import ../tls lazily, because node-forge is large
// and would slow down startup for every other command.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as pause } from "node:timers/promises";
import { QuorateError } from "@quorate/contracts";
import { shellWord } from "@quorate/contracts/internal";
import { parseHttpAddress } from "@quorate/server/internal";
import { type Command, Option } from "commander";
import { loadRaw } from "../config/load.ts";
import { isObject, valueAt } from "../config/json.ts";
import { linesText } from "../program/terminal.ts";
import type { InitOptions, InitResult } from "../tls/init.ts";
import type { RotationStep } from "../tls/rotate.ts";
import { type Cli, UsageError } from "../program/cli.ts";
import { askMembers } from "../cluster/members.ts";
import { addClusterOptions, addOutputOption, wholeNumber } from "../program/options.ts";
import { collectReports, type NodeReport } from "../cluster/node-reports.ts";

type InitFlags = Readonly<{
  directory: string;
  days: number;
  renew?: boolean;
  config?: string;
  cluster?: string;
  nodes?: readonly string[];
  hosts?: readonly string[];
  clients?: readonly string[];
}>;
type RotateFlags = Readonly<{ directory: string; days: number; copy?: string; until?: string }>;

const DEFAULT_DAYS = 365;
const parseDays = wholeNumber(1, { to: 3650 });
/**
 * Allows for Kubernetes, which can take up to two minutes to update the files in a mounted secret.
 */
const STEP_TIMEOUT_MS = 300_000;
const POLL_MS = 200;

export function addTlsCommands(cli: Cli): void {
  const tls = cli.program
    .command("tls")
    .description("create and rotate node and client certificates");
  addInitCommand(cli, tls);
  addRotateCommand(cli, tls);
}

function addInitCommand(cli: Cli, tls: Command): void {
  addOutputOption(tls.command("init"))
    .description(
      "create a certificate authority (CA) and any missing node certificates, for development use",
    )
    .option("--directory <folder>", "directory to write the files to", "tls")
    .option("--config <file>", "config file to read the cluster name and node IDs from")
    .option("--cluster <name>", "cluster name")
    .option("--nodes <id,id>", "node IDs", parseList)
    .option(
      "--hosts <host,host>",
      "host names and IP addresses for HTTPS, in addition to those in the configuration",
      parseList,
    )
    .option("--clients <name,name>", "also create certificates for these clients", parseList)
    .option(
      "--days <n>",
      "how many days the node certificates are valid for, from 1 to 3650",
      parseDays,
      DEFAULT_DAYS,
    )
    .option(
      "--renew",
      "also replace the listed nodes' and clients' certificates, keeping their host names",
    )
    .action(async (flags: InitFlags) => {
      const { directory, days, renew = false } = flags;
      const { initTls } = await import("../tls/init.ts");
      const files = await initTls({ directory, ...namesOf(flags), validDays: days, renew });
      cli.report(files, describeFiles(files));
    });
}

function addRotateCommand(cli: Cli, tls: Command): void {
  addClusterOptions(tls.command("rotate"))
    .description(
      "replace a running cluster's CA and all of its certificates; waits up to 5 minutes at " +
        "each step",
    )
    .option("--directory <folder>", "directory created by `quorate tls init`", "tls")
    .option(
      "--copy <command>",
      "shell command that copies the files to nodes and clients; runs at each step",
    )
    .addOption(
      new Option("--until <step>", "stop after this step so that you can update clients").choices([
        "1",
        "2",
      ]),
    )
    .option(
      "--days <n>",
      "how many days the new certificates are valid for, from 1 to 3650",
      parseDays,
      DEFAULT_DAYS,
    )
    .action(async ({ directory, days, copy, until }: RotateFlags) => {
      // Fail early if the endpoints are missing, before any files have been changed.
      cli.endpoints();
      const { rotationSteps } = await import("../tls/rotate.ts");
      let steps = 0;
      for await (const step of rotationSteps(directory, days)) {
        await step.write();
        if (copy !== undefined) await runCopy(copy);
        await waitUntilLoaded(cli, step);
        steps += 1;
        cli.tell(`Step ${steps} of 3: every node ${step.result}.`);
        if (String(steps) === until) break;
      }
      const text =
        steps === 3
          ? "The certificate authority has been replaced."
          : "Update the clients, then run this command again.";
      cli.report({ steps }, `${text}\n`);
    });
}

/** Parses a comma-separated list. If the flag is repeated, the lists are combined. */
function parseList(text: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, ...text.split(",")];
}

/**
 * Reads the cluster, node and host names from the flags, falling back to the config file. The file
 * isn't validated, so it can be incomplete.
 */
function namesOf(flags: InitFlags): Pick<InitOptions, "cluster" | "nodes" | "hostsOf" | "clients"> {
  const { members, peers, advertise, cluster: configured } = loadRaw(flags.config);
  const cluster = flags.cluster ?? configured;
  // Nodes with random IDs share a single certificate, named "server", which they present to
  // clients.
  const shared = peers === undefined ? undefined : ["server"];
  const nodes = flags.nodes ?? (isObject(members) ? Object.keys(members) : shared);
  if (typeof cluster !== "string" || nodes === undefined) {
    const hint = "Pass `--config FILE`, or both `--cluster NAME` and `--nodes n1,n2,n3`.";
    throw new UsageError("The cluster name and node IDs are required.", hint);
  }
  const hostsOf = (id: string): readonly string[] => {
    const addresses = ["http", "client"].flatMap((port) => [
      valueAt(members, [id, port]),
      valueAt(advertise, [port]),
    ]);
    const ownHosts = addresses
      .filter((address) => typeof address === "string")
      .filter((address) => !address.includes("{"))
      .flatMap((address) => parseHttpAddress(address)?.host ?? []);
    return [...ownHosts, ...(flags.hosts ?? [])];
  };
  return { cluster, nodes, hostsOf, clients: flags.clients ?? [] };
}

/** Returns one line per certificate, showing the config or flags needed to use it. */
function describeFiles({ ca, caKey, isNewAuthority, nodes, clients }: InitResult): string {
  const warning = `don't copy "${caKey}" to any node, because it can sign certificates for new members`;
  const rows = [{ id: "ca", isNew: isNewAuthority, usage: `${ca}; ${warning}` }];
  for (const { id, isNew, cert, key } of nodes) {
    const transport = JSON.stringify({ type: "tcp", tls: { ca, cert, key } });
    rows.push({ id, isNew, usage: `"transport": ${transport}` });
  }
  for (const { id, isNew, cert, key } of clients) {
    const usage = `--cert-file ${shellWord(cert, "path")} --key-file ${shellWord(key, "path")}`;
    rows.push({ id, isNew, usage });
  }
  return linesText(rows.map((row) => `${row.id}  ${row.isNew ? "created" : "kept"}  ${row.usage}`));
}

async function runCopy(command: string): Promise<void> {
  // Redirect the command's output to stderr so that our stdout stays valid JSON.
  const child = spawn(command, { shell: true, stdio: ["inherit", 2, 2] });
  const [code, signal] = await once(child, "exit");
  if (code === 0) return;
  const message = `the \`--copy\` command exited with ${signal ?? code}`;
  const hint = "Fix the copy command, then rerun `quorate tls rotate`.";
  throw new QuorateError<string>({
    code: "QUORATE_TLS_FAILED",
    reason: "notCopied",
    message,
    hint,
  });
}

/**
 * Waits until every node has loaded the files for a rotation step. Rejects with
 * `QUORATE_MEMBER_BEHIND` on timeout.
 */
async function waitUntilLoaded(cli: Cli, step: RotationStep): Promise<void> {
  const timeoutMs = cli.timeoutMs(STEP_TIMEOUT_MS);
  const deadlineMs = performance.now() + timeoutMs;
  let printed = "";
  for (;;) {
    const { members } = await askMembers(cli);
    const reports = await collectReports(cli, cli.endpoints(), { confirm: false });
    const own = reports.filter(({ status }) => !status || status.clusterId === cli.clusterId);
    const obstacles = members.flatMap(({ id }) => obstaclesOf(id, own, step)).join(" ");
    if (obstacles === "") return;
    if (performance.now() >= deadlineMs) {
      throw new QuorateError({
        code: "QUORATE_MEMBER_BEHIND",
        message:
          `Timed out after ${timeoutMs} ms waiting until every node ` +
          `${step.result}. ${obstacles}`,
        hint:
          "The cluster will keep working. Check that every node is running and receives the " +
          "files from the TLS directory, then rerun this command.",
      });
    }
    if (cli.io.isTerminal && obstacles !== printed) cli.tell(`waiting: ${obstacles}`);
    printed = obstacles;
    await pause(POLL_MS);
  }
}

/**
 * Explains why a member hasn't loaded the files for a rotation step. Returns an empty list if it
 * has.
 */
function obstaclesOf(
  id: string,
  reports: readonly NodeReport[],
  step: RotationStep,
): readonly string[] {
  const { status, error } = reports.find((report) => report.id === id) ?? {};
  if (status === undefined) return [`${id}: ${error?.message ?? "The node didn't respond."}`];
  const isLoaded = step.isLoadedBy(Object.values(status.certificates ?? {}));
  return isLoaded ? [] : [`Node "${id}" hasn't loaded the files yet.`];
}

// Implements `tls init` and `tls rotate`. They import ../tls lazily, because node-forge is large
// and would slow down startup for every other command.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as pause } from "node:timers/promises";
import { QuorateError } from "@quorate/contracts";
import type { ListedMember, NodeStatus } from "@quorate/server/http";
import { parseHttpAddress } from "@quorate/server/internal";
import { type Command, Option } from "commander";
import { loadRaw } from "../config/load.ts";
import { isObject, valueAt } from "../config/json.ts";
import type { InitOptions, InitResult } from "../tls/init.ts";
import type { RotationStep } from "../tls/rotate.ts";
import { type Cli, UsageError } from "../program/cli.ts";
import { askMembers } from "../cluster/members.ts";
import { addClusterOptions, addOutputOption, wholeNumber } from "../program/options.ts";
import { askNode } from "../cluster/requests.ts";

type InitFlags = Readonly<{
  directory: string;
  days: number;
  renew?: boolean;
  config?: string;
  cluster?: string;
  nodes?: string;
  hosts?: string;
  clients?: string;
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
    .description("create and replace certificates for nodes and clients");
  addInitCommand(cli, tls);
  addRotateCommand(cli, tls);
}

function addInitCommand(cli: Cli, tls: Command): void {
  addOutputOption(tls.command("init"))
    .description(
      "create a certificate authority and a certificate per node, if missing; for development",
    )
    .option("--directory <folder>", "folder of the files", "tls")
    .option("--config <file>", "configuration file with the names of the cluster and its nodes")
    .option("--cluster <name>", "name of the cluster")
    .option("--nodes <id,id>", "ids of the nodes")
    .option(
      "--hosts <host,host>",
      "host names and IP addresses for HTTPS, besides those in the configuration",
    )
    .option("--clients <name,name>", "also create certificates for these clients")
    .option(
      "--days <n>",
      "days for which the nodes' certificates are valid, 1 to 3650",
      parseDays,
      DEFAULT_DAYS,
    )
    .option("--renew", "replace existing certificates too")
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
      "replace the authority and all certificates of a running cluster; " +
        "waits up to 5 minutes at each step",
    )
    .option("--directory <folder>", "folder of quorate tls init", "tls")
    .option(
      "--copy <command>",
      "shell command that copies the files to nodes and clients; runs at each step",
    )
    .addOption(
      new Option("--until <step>", "stop after this step, to update clients").choices(["1", "2"]),
    )
    .option(
      "--days <n>",
      "days for which the new certificates are valid, 1 to 3650",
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
        cli.io.stderr(`Step ${steps} of 3: every node ${step.result}.\n`);
        if (String(steps) === until) break;
      }
      const text =
        steps === 3
          ? "The authority is replaced."
          : "Update the clients, then run this command again.";
      cli.report({ steps }, `${text}\n`);
    });
}

/**
 * Reads the cluster, node and host names from the flags, falling back to the config file. The file
 * isn't validated, so it can be incomplete.
 */
function namesOf(flags: InitFlags): Pick<InitOptions, "cluster" | "nodes" | "hostsOf" | "clients"> {
  const { members, peers, cluster: configured } = loadRaw(flags.config);
  const cluster = flags.cluster ?? configured;
  // Nodes with random IDs share a single certificate, named "server", which they present to
  // clients.
  const shared = peers === undefined ? undefined : ["server"];
  const nodes = flags.nodes?.split(",") ?? (isObject(members) ? Object.keys(members) : shared);
  if (typeof cluster !== "string" || nodes === undefined) {
    const hint = "Add --config FILE, or --cluster NAME and --nodes n1,n2,n3.";
    throw new UsageError("The names of the cluster and its nodes are missing.", hint);
  }
  const hostsOf = (id: string): readonly string[] => {
    const addresses = ["http", "client"].map((port) => valueAt(members, [id, port]));
    const ownHosts = addresses
      .filter((address) => typeof address === "string")
      .flatMap((address) => parseHttpAddress(address)?.host ?? []);
    return [...ownHosts, ...(flags.hosts?.split(",") ?? [])];
  };
  return { cluster, nodes, hostsOf, clients: flags.clients?.split(",") ?? [] };
}

/** Returns one line per certificate, showing the config or flags needed to use it. */
function describeFiles({ ca, caKey, isNewAuthority, nodes, clients }: InitResult): string {
  const warning = `do not copy ${caKey} to any node: it can sign certificates for new members`;
  const rows = [{ id: "ca", isNew: isNewAuthority, usage: `${ca}; ${warning}` }];
  for (const { id, isNew, cert, key } of nodes) {
    const transport = JSON.stringify({ type: "tcp", tls: { ca, cert, key } });
    rows.push({ id, isNew, usage: `"transport": ${transport}` });
  }
  for (const { id, isNew, cert, key } of clients) {
    rows.push({ id, isNew, usage: `--cert-file ${cert} --key-file ${key}` });
  }
  return rows.map((row) => `${row.id}  ${row.isNew ? "created" : "kept"}  ${row.usage}\n`).join("");
}

async function runCopy(command: string): Promise<void> {
  // Redirect the command's output to stderr so that our stdout stays valid JSON.
  const child = spawn(command, { shell: true, stdio: ["inherit", 2, 2] });
  const [code, signal] = await once(child, "exit");
  if (code === 0) return;
  const message = `the command of --copy ended with ${signal ?? code}`;
  const hint = "Correct it, and run this command again.";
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
    const reasons = await Promise.all(members.map((member) => obstaclesOf(cli, member, step)));
    const obstacles = reasons.flat().join(" ");
    if (obstacles === "") return;
    if (performance.now() >= deadlineMs) {
      throw new QuorateError({
        code: "QUORATE_MEMBER_BEHIND",
        message: `Not every node ${step.result} after ${timeoutMs} ms. ${obstacles}`,
        hint:
          "The cluster keeps working. Check that each node runs and gets the files " +
          "of the folder, then run this command again.",
      });
    }
    if (cli.io.isTerminal && obstacles !== printed) cli.io.stderr(`waiting: ${obstacles}\n`);
    printed = obstacles;
    await pause(POLL_MS);
  }
}

/**
 * Explains why a member hasn't loaded the files for a rotation step. Returns an empty list if it
 * has.
 */
async function obstaclesOf(
  cli: Cli,
  { id, http }: ListedMember,
  step: RotationStep,
): Promise<readonly string[]> {
  try {
    const status = await askNode(cli, { endpoint: http ?? "", path: "/v1/status" });
    const { certificates = {} } = status as NodeStatus;
    return step.isLoadedBy(Object.values(certificates)) ? [] : [`${id} has not loaded the files.`];
  } catch (error) {
    if (error instanceof QuorateError) return [`${id}: ${error.message}`];
    throw error;
  }
}

// The commands that create a new cluster from old data: restore starts from a backup, and
// recover starts from one stopped node after the loss of a majority.

import { randomBytes } from "node:crypto";
import { parseHostPort } from "@quorate/contracts/adapter-kit";
import type { InitialVoter } from "@quorate/raft";
import { parseHttpAddress, urlOf } from "@quorate/server/internal";
import { type Command, Option } from "commander";
import { storageTypes } from "../config/schema.ts";
import { exitCodes } from "../program/exit-codes.ts";
import type { NewCluster, Origin } from "../offline/new-cluster.ts";
import { type Cli, UsageError } from "../program/cli.ts";
import { addAddresses, addOutputOption, type Addresses, requireName } from "../program/options.ts";
import type { StorageType } from "../service/compose.ts";

type Flags = Addresses & { readonly id?: string; readonly data: string; readonly cluster?: string };
type RestoreFlags = Flags & { readonly storageType: StorageType };
type RecoverFlags = Flags & { readonly into: string; readonly yes?: true };

export function addOfflineCommands(cli: Cli, snapshot: Command): void {
  defineRestore(cli, cli.program.command("restore"));
  // Users of etcd look for it beside `snapshot save`.
  defineRestore(cli, snapshot.command("restore", { hidden: true }));

  addInitialVoterOptions(cli.program.command("recover"))
    .description(
      "create a new cluster from the data of one stopped node, if a majority is lost for good",
    )
    .addOption(dataOption(cli, "data directory of the stopped node; it is not changed"))
    .requiredOption("--into <directory>", "directory to create; it must not exist yet")
    .option("--yes", "create the new cluster; otherwise, only print the consequences")
    .action((flags: RecoverFlags) => recover(cli, flags));
}

function defineRestore(cli: Cli, command: Command): void {
  const storageType = new Option("--storage-type <type>", "storage of the new node");
  addInitialVoterOptions(command)
    .argument("<file>", "a file of backup or snapshot save, or a SQLite file of db.backup")
    .description("create the first node of a new cluster from a backup")
    .addOption(dataOption(cli, "directory to create; it must be missing or empty"))
    .addOption(storageType.choices(storageTypes).default("file"))
    .action((file: string, flags: RestoreFlags) => restore(cli, file, flags));
}

/** Returns the option `--data`, with the default that `start` and `openDatabase` have. */
function dataOption({ variables }: Cli, description: string): Option {
  const directory = variables["QUORATE_DATA"] || "./data";
  const option = new Option("--data <directory>", description);
  return option.default(directory, "QUORATE_DATA, or ./data");
}

/** Returns the directory in `--data`. The variable of a service may contain `{id}`. */
function directoryOf({ data, id }: Flags): string {
  const directory = id === undefined ? data : data.replaceAll("{id}", id);
  if (directory !== ":memory:" && !directory.includes("{id}")) return directory;
  throw new UsageError(`${data} is not a directory`, "Name the data directory with --data.");
}

function addInitialVoterOptions(command: Command): Command {
  command
    .option("--id <id>", 'id of the first node in "members" (default: a random id, for "peers")')
    .option("--cluster <name>", "name of the new cluster (default: that of the old cluster)");
  return addOutputOption(addAddresses(command));
}

async function restore(cli: Cli, file: string, flags: RestoreFlags): Promise<void> {
  const node = await firstNodeOf(flags);
  const { clusterNameIn, restoreInto } = await import("../offline/new-cluster.ts");
  const cluster = flags.cluster ?? (await clusterNameIn(file));
  const initialVoter = { ...node, cluster, type: flags.storageType };
  const created = await restoreInto(directoryOf(flags), file, initialVoter);
  report(cli, created, { ...initialVoter, isNamed: flags.id !== undefined });
}

async function recover(cli: Cli, flags: RecoverFlags): Promise<void> {
  const node = await firstNodeOf(flags);
  const { readOrigin, recoverInto } = await import("../offline/new-cluster.ts");
  const origin = await readOrigin(directoryOf(flags), flags.into);
  const initialVoter = { ...node, cluster: flags.cluster ?? origin.cluster };
  cli.io.stderr(describeRisks(origin, initialVoter));
  if (flags.yes !== true) {
    cli.io.stderr("Nothing was changed. Add --yes to create the new cluster.\n");
    cli.exitCode = exitCodes.usage;
    return;
  }
  const created = await recoverInto(flags.into, directoryOf(flags), initialVoter);
  report(cli, created, { ...initialVoter, isNamed: flags.id !== undefined });
}

/** Checks the flags, and returns the id and the addresses of the new cluster's first node. */
async function firstNodeOf(flags: Flags): Promise<Pick<InitialVoter, "id" | "address">> {
  const { id = randomBytes(8).toString("hex"), cluster, peer, http, client } = flags;
  requireName(id);
  if (cluster !== undefined) requireName(cluster);
  if (http === undefined) {
    if (peer === undefined && client === undefined) return { id };
    const hint =
      "Add all addresses of the node, or none: then it uses those in its configuration file.";
    throw new UsageError("--http is missing", hint);
  }
  const httpAddress = parseHttpAddress(http);
  if (httpAddress === undefined) {
    const hint = "Write it as HOST:PORT or https://HOST:PORT.";
    throw new UsageError(`--http "${http}" is not an address`, hint);
  }
  const otherAddresses: { peer?: string; client?: string } = {};
  for (const purpose of ["peer", "client"] as const) {
    const address = flags[purpose];
    if (address === undefined) continue;
    if (parseHostPort(address) === undefined) {
      throw new UsageError(`--${purpose} "${address}" is not an address`, "Write it as HOST:PORT.");
    }
    otherAddresses[purpose] = address;
  }
  const { encodeAddress } = await import("@quorate/raft");
  return { id, address: encodeAddress({ ...otherAddresses, http: urlOf(httpAddress) }) };
}

function describeRisks(from: Origin, { cluster, id }: InitialVoter): string {
  const lines = [
    `DANGER: this creates a new cluster ${cluster} with ${id} as its only member, ` +
      `from the data of ${from.node} of cluster ${from.cluster}.`,
    `The data ends at index ${from.index}, term ${from.term}.`,
    `It belongs to the cluster with the id ${from.clusterId}. The new cluster gets another id.`,
    "Writes that the old cluster acknowledged and this node never received ARE LOST. " +
      "They cannot be identified.",
    "Writes that this node received and the old cluster never acknowledged TAKE EFFECT.",
    `If a majority of ${from.members.join(", ")} can still be started, start it instead: ` +
      "no data is lost then.",
  ];
  const others = from.members.filter((member) => member !== from.node);
  if (others.length === 0) {
    lines.push("It has no other members.");
  } else {
    lines.push(
      "Use the node with the highest term, then the highest index. " +
        `Never start ${others.join(", ")} with their old directories again:`,
      "they belong to the old cluster, and the new cluster rejects them.",
    );
  }
  return `${lines.join("\n  ")}\n`;
}

/** Prints the result and the next steps. A test compares the steps with the guide. */
function report(
  cli: Cli,
  created: NewCluster,
  initialVoter: InitialVoter & { isNamed: boolean },
): void {
  const { cluster, id, isNamed } = initialVoter;
  const { directory, from } = created;
  const renaming = [
    `The name has changed: set "cluster": "${cluster}" in the configuration before step 3.`,
    "Certificates contain the name. With TLS, repeat your quorate tls init with --renew.",
  ];
  const withMembers = [
    `  3. Start all nodes: ${id} with this directory, the others with empty directories.`,
    `     Each configuration must list all of them in "members", also that of ${id}.`,
    "  4. For each of the others: quorate members add ID --peer … --http … --wait",
    "     quorate status shows the complete command for each of them.",
  ];
  const withPeers = [
    '  3. Start one node with this directory, and with "peers" or your broker.',
    "     To keep its configuration, move the directory into the place of its old one.",
    "  4. Start the others with empty directories. They join by themselves.",
    '     If you use named "members", repeat this command with --id.',
  ];
  const lines = [
    `${directory} is the data directory of ${id}, the only member of the new cluster ${cluster}.`,
    ...describeContent(created),
    "Next steps:",
    "  1. Stop all nodes of the old cluster, and move their data directories away.",
    "  2. If you use locks, wait for their longest time to live, or stop all their holders.",
    "     Until then, a holder from the old cluster may work at the same time as a new one.",
    ...(isNamed ? withMembers : withPeers),
    ...(from === undefined || cluster === from.cluster ? [] : renaming),
  ];
  cli.report({ cluster, id, ...created }, `${lines.join("\n")}\n`);
}

function describeContent({ from, clusterId }: NewCluster): readonly string[] {
  if (from === undefined) {
    return [
      "It contains the SQLite file, which openDatabase imports at its first start.",
      "Such a file has neither the tables and locks of `state`, nor the name of its cluster.",
      "If your application sets `cluster`, restore with the same name in --cluster.",
    ];
  }
  return [
    `It contains the data of ${from.node} of cluster ${from.cluster}, up to index ${from.index}.`,
    `The cluster id was ${from.clusterId}, and is now ${clusterId}.`,
  ];
}

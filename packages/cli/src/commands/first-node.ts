// Flags and output shared by `restore` and `recover`, which both create the first node of a new
// cluster.

import { randomBytes } from "node:crypto";
import { parseHostPort } from "@quorate/contracts/adapter-kit";
import type { InitialVoter } from "@quorate/raft";
import { parseHttpAddress, urlOf } from "@quorate/server/internal";
import type { Command } from "commander";
import type { NewCluster } from "../offline/new-cluster.ts";
import { type Cli, UsageError } from "../program/cli.ts";
import { addAddresses, addOutputOption, type Addresses, requireName } from "../program/options.ts";
import { pointText } from "../program/time.ts";
import type { SettingsFlags } from "./node-settings.ts";

export type NodeFlags = Addresses & SettingsFlags & { readonly cluster?: string };

export function addInitialVoterOptions(command: Command): Command {
  command
    .option("--id <id>", 'id of the first node in "members" (default: a random id, for "peers")')
    .option("--cluster <name>", "name of the new cluster (default: that of the old cluster)");
  return addOutputOption(addAddresses(command));
}

/** Validates the flags and returns the ID and addresses of the new cluster's first node. */
export async function firstNodeOf(flags: NodeFlags): Promise<Pick<InitialVoter, "id" | "address">> {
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

/**
 * Warns that the node will get a random ID. Call this before copying the data, which can take hours
 * and would have to be repeated if the user meant to pass `--id`.
 */
export function noteRandomId(cli: Cli, { id }: NodeFlags): void {
  if (id !== undefined) return;
  cli.io.stderr(
    'The node gets a random id. If you use named "members", run this command with --id instead.\n',
  );
}

/** Prints the result and the next steps. A test checks that these steps match the guide. */
export function report(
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
  const moving =
    "     To keep its configuration, move the directory into the place of its old one.";
  const withPeers = [
    '  3. Start one node with this directory, and with "peers" or your broker.',
    ...(created.isMovable ? [moving] : []),
    "  4. Start the others with empty directories. They join by themselves.",
  ];
  const outside = [
    "     Also move away all data that their storage keeps outside those directories,",
    "     or give each node an empty place. A node with a new directory rejects old data.",
  ];
  const lines = [
    `${directory} is the data directory of ${id}, the only member of the new cluster ${cluster}.`,
    ...describeContent(created),
    ...describeStorage(created),
    "Next steps:",
    "  1. Stop all nodes of the old cluster, and move their data directories away.",
    ...(isOwnStorage(created) ? [] : outside),
    "  2. If you use locks, wait for their longest time to live, or stop all their holders.",
    "     Until then, a holder from the old cluster may work at the same time as a new one.",
    ...(isNamed ? withMembers : withPeers),
    ...(from === undefined || cluster === from.cluster ? [] : renaming),
  ];
  cli.report({ cluster, id, ...created }, `${lines.join("\n")}\n`);
}

function isOwnStorage({ storage, isMovable }: NewCluster): boolean {
  return isMovable && (storage === "file" || storage === "sqlite");
}

function describeStorage({ storage, isMovable }: NewCluster): readonly string[] {
  const selection = storage === "file" ? [] : [`Start its node with the storage "${storage}".`];
  if (isMovable) return selection;
  return [
    ...selection,
    "The storage keeps the data outside the directory. Do not move the directory,",
    "and give the node the same path and the same section storage as this command had.",
  ];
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
    `It contains the data of node ${from.node} of cluster ${from.cluster}, up to ${pointText(from)}.`,
    `The cluster id was ${from.clusterId}, and is now ${clusterId}.`,
  ];
}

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
import { linesText } from "../program/terminal.ts";
import { pointText } from "../program/time.ts";
import type { SettingsFlags } from "./node-settings.ts";

export type NodeFlags = Addresses & SettingsFlags & { readonly cluster?: string };

export function addInitialVoterOptions(command: Command): Command {
  command
    .option(
      "--id <id>",
      "the first node's ID in `members` (default: a random ID, for use with `peers`)",
    )
    .option("--cluster <name>", "name of the new cluster (default: the old cluster's name)");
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
      "Pass all of the node's addresses, or omit them all to use the ones in its config file.";
    throw new UsageError("`--http` is missing", hint);
  }
  const httpAddress = parseHttpAddress(http);
  if (httpAddress === undefined) {
    const hint = "Use the format HOST:PORT or https://HOST:PORT.";
    throw new UsageError(`"${http}" is not a valid address for \`--http\``, hint);
  }
  const otherAddresses: { peer?: string; client?: string } = {};
  for (const purpose of ["peer", "client"] as const) {
    const address = flags[purpose];
    if (address === undefined) continue;
    if (parseHostPort(address) === undefined) {
      throw new UsageError(
        `"${address}" is not a valid address for \`--${purpose}\``,
        "Use the format HOST:PORT.",
      );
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
    "The node will get a random ID. If you use named `members`, rerun this command with `--id`.\n",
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
    `The cluster name has changed, so set "cluster": "${cluster}" in the configuration before ` +
      "step 3.",
    "Certificates include the cluster name, so if you use TLS, rerun `quorate tls init` with " +
      "`--renew`.",
  ];
  const withMembers = [
    `  3. Start all nodes: "${id}" with this directory, and the others with empty directories.`,
    `     Every node, including "${id}", must list all of the nodes in \`members\`.`,
    "  4. For each of the other nodes, run: quorate members add ID --peer … --http … --wait",
    "     `quorate status` shows the full command for each node.",
  ];
  const moving =
    "     To reuse the node's configuration, move this directory to where its old one was.";
  const withPeers = [
    "  3. Start one node with this directory, using `peers` or your broker.",
    ...(created.isMovable ? [moving] : []),
    "  4. Start the other nodes with empty directories. They will join automatically.",
  ];
  const outside = [
    "     Also move aside any data their storage keeps outside those directories, or give each",
    "     node an empty location. A node with a new directory will reject the old data.",
  ];
  const lines = [
    `Created data directory "${directory}" for node "${id}", the only member of new cluster ` +
      `"${cluster}".`,
    ...describeContent(created),
    ...describeStorage(created),
    "Next steps:",
    "  1. Stop every node in the old cluster and move their data directories away.",
    ...(isOwnStorage(created) ? [] : outside),
    "  2. If you use locks, wait for the longest time to live to pass, or stop all lock holders.",
    "     Until then, a holder from the old cluster could run at the same time as a new one.",
    ...(isNamed ? withMembers : withPeers),
    ...(from === undefined || cluster === from.cluster ? [] : renaming),
  ];
  cli.report({ cluster, id, ...created }, linesText(lines));
}

function isOwnStorage({ storage, isMovable }: NewCluster): boolean {
  return isMovable && (storage === "file" || storage === "sqlite");
}

function describeStorage({ storage, isMovable }: NewCluster): readonly string[] {
  const selection = storage === "file" ? [] : [`Start the node with storage type "${storage}".`];
  if (isMovable) return selection;
  return [
    ...selection,
    "This storage adapter keeps its data outside the directory. Don't move the directory,",
    "and start the node with the same path and `storage` section that this command used.",
  ];
}

function describeContent({ from, clusterId }: NewCluster): readonly string[] {
  if (from === undefined) {
    return [
      "It contains the SQLite file, which `openDatabase` will import on first startup.",
      "A plain SQLite file doesn't include the tables and locks in `state`, or the cluster name.",
      "If your application sets `cluster`, pass the same name to `--cluster` when you restore.",
    ];
  }
  return [
    `It contains the data from node "${from.node}" in cluster "${from.cluster}", up to ` +
      `${pointText(from)}.`,
    `The cluster ID has changed from ${from.clusterId} to ${clusterId}.`,
  ];
}

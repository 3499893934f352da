// quorate snapshot restore and quorate recover: create a new cluster from a backup, or after the loss of a majority.

import { type Command, Option } from "commander";
import type { NewCluster } from "../offline/new-cluster.ts";
import { exitCodes } from "../errors/catalogue.ts";
import { parseHttpAddress, urlOf } from "@quorate/server/http";
import { nameHint, namePattern } from "../config/option.ts";
import { UsageError } from "./failure.ts";
import type { CliIo } from "./io.ts";
import { outputOption, reportOf } from "./options.ts";
import { snapshotGroup } from "./snapshot-commands.ts";

type FounderValues = {
  readonly data: string;
  readonly into: string;
  readonly cluster: string;
  readonly newCluster: string;
  readonly id: string;
  readonly storageType: "file" | "sqlite";
  readonly peer?: string;
  readonly http?: string;
  readonly client?: string;
  readonly yes?: true;
};
type Founder = { readonly clusterId: string; readonly nodeId: string; readonly address?: string };

/** Adds the commands that make data directories. `setExitCode` is called when nothing was done. */
export function addOfflineCommands(program: Command, io: CliIo, setExitCode: (code: number) => void): void {
  addFounder(snapshotGroup(program).command("restore <file>"))
    .description("create the first node of a new cluster from a saved snapshot")
    .requiredOption("--data <directory>", "directory to create; it must not exist yet")
    .requiredOption("--cluster <name>", "name of the new cluster; choose one that was never used")
    .addOption(
      new Option("--storage-type <type>", "storage of the new node").choices(["file", "sqlite"]).default("file"),
    )
    .action(async (file: string, values: FounderValues, command: Command) => {
      const { restoreInto } = await import("../offline/new-cluster.ts");
      const founder = { ...(await founderOf(values, values.cluster)), type: values.storageType };
      io.stdout(describeMade(command, await restoreInto(values.data, file, founder), founder));
    });

  addFounder(program.command("recover"))
    .description("create a new cluster from the data of one stopped node, if a majority is lost for good")
    .requiredOption("--data <directory>", "data directory of the stopped node; it is not changed")
    .requiredOption("--into <directory>", "directory to create; it must not exist yet")
    .requiredOption("--new-cluster <name>", "name of the new cluster; choose one that was never used")
    .option("--yes", "create the new cluster; without this flag, the command only prints the consequences")
    .action(async (values: FounderValues, command: Command) => {
      const founder = await founderOf(values, values.newCluster);
      const { lookAt, recoverInto } = await import("../offline/new-cluster.ts");
      const from = await lookAt(values.data);
      if (from.cluster === values.newCluster) throw sameName(from.cluster);
      io.stderr(warning(from, values));
      if (values.yes !== true) {
        io.stderr("Nothing was changed. Add --yes to create the new cluster.\n");
        setExitCode(exitCodes.usage);
        return;
      }
      io.stdout(describeMade(command, await recoverInto(values.into, values.data, founder), founder));
    });
}

function addFounder(command: Command): Command {
  return command
    .requiredOption("--id <id>", "id of the new cluster's first node")
    .option("--peer <address>", "its address for other nodes, HOST:PORT")
    .option("--http <address>", "its HTTP address, HOST:PORT")
    .option("--client <address>", "its address for the binary protocol, HOST:PORT")
    .addOption(outputOption());
}

async function founderOf({ id, peer, http, client }: FounderValues, clusterId: string): Promise<Founder> {
  for (const name of [id, clusterId]) {
    if (namePattern.test(name)) continue;
    throw new UsageError(`"${name}" is not a valid name`, nameHint);
  }
  if (http === undefined) {
    if (peer === undefined && client === undefined) return { clusterId, nodeId: id };
    throw new UsageError(
      "--http is missing",
      "Add all addresses of the node, or none: then it uses those in its configuration file.",
    );
  }
  const { encodeAddress } = await import("@quorate/node");
  const base = parseHttpAddress(http);
  if (base === undefined)
    throw new UsageError(`--http "${http}" is not an address`, "Write it as HOST:PORT or https://HOST:PORT.");
  const address = encodeAddress({
    ...(peer !== undefined && { peer }),
    http: urlOf(base),
    ...(client !== undefined && { client }),
  });
  return { clusterId, nodeId: id, address };
}

function warning(from: NewCluster["from"], { newCluster, id }: FounderValues): string {
  const others = from.members.filter((member) => member !== from.node);
  return [
    `DANGER: this creates the cluster ${newCluster} with ${id} as its only member, from the data of ${from.node} of cluster ${from.cluster}.`,
    `  The data ends at index ${from.index}, term ${from.term}.`,
    "  Writes that the old cluster acknowledged and this node never received ARE LOST. They cannot be identified.",
    "  Writes that this node received and the old cluster never acknowledged TAKE EFFECT.",
    `  If a majority of ${from.members.join(", ")} can still be started, start it instead: no data is lost then.`,
    `  ${others.length === 0 ? "It has no other members." : `Use the member with the highest term, then the highest index. Never start ${others.join(", ")} with their old directories again:`}`,
    ...(others.length === 0 ? [] : [`  they belong to cluster ${from.cluster}, and the new cluster refuses them.`]),
    "",
  ].join("\n");
}

function describeMade(command: Command, made: NewCluster, { clusterId: cluster, nodeId: id }: Founder): string {
  const text = `${made.directory} is the data directory of ${id}, the only member of the new cluster ${cluster}.
It contains the data of ${made.from.node} of cluster ${made.from.cluster}, up to index ${made.from.index}.
Start it with "cluster": "${cluster}", "id": "${id}", this "data", and itself as the only one of "members".
Then start other nodes with "join": true and empty directories, and add them: quorate members add ID …
`;
  return reportOf(command, { cluster, id, ...made }, text);
}

function sameName(cluster: string): UsageError {
  return new UsageError(
    `--new-cluster is the name of the old cluster, ${cluster}`,
    "Choose another name: the new cluster refuses members of the old one by its name.",
  );
}

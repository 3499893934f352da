// Implements `recover`, which creates a new cluster from one stopped node's data after a majority
// of the voters has been lost.

import { resolve } from "node:path";
import type { InitialVoter } from "@quorate/raft";
import type { Adapters } from "../adapters.ts";
import { loadRaw } from "../config/load.ts";
import type { StoppedNode } from "../offline/new-cluster.ts";
import type { Cli } from "../program/cli.ts";
import { exitCodes } from "../program/exit-codes.ts";
import {
  addInitialVoterOptions,
  firstNodeOf,
  type NodeFlags,
  noteRandomId,
  report,
} from "./first-node.ts";
import { addSettingsOptions, readSettings, storageSectionOf } from "./node-settings.ts";

type RecoverFlags = NodeFlags & {
  readonly into: string;
  readonly intoConfig?: string;
  readonly yes?: true;
};

export function addRecoverCommand(cli: Cli, adapters: Adapters): void {
  const command = addInitialVoterOptions(cli.program.command("recover")).description(
    "create a new cluster from the data of one stopped node, if a majority is lost for good",
  );
  addSettingsOptions(command, {
    data:
      "directory of the stopped node; a storage other than file and sqlite may " +
      "rewrite its files, so copy them first",
    storage: "storage of that node (default: QUORATE_STORAGE, --config, or as in the directory)",
  })
    .requiredOption("--into <directory>", "directory to create; it must not exist yet")
    .option("--into-config <file>", "file with the new node's section storage (default: the old)")
    .option("--yes", "create the new cluster; otherwise, only print the consequences")
    .action((flags: RecoverFlags) => recover(cli, adapters, flags));
}

async function recover(cli: Cli, adapters: Adapters, flags: RecoverFlags): Promise<void> {
  const node = await firstNodeOf(flags);
  const places = await placesOf(cli, adapters, flags);
  const { readOrigin, recoverCluster } = await import("../offline/new-cluster.ts");
  const origin = await readOrigin(places.old, flags.into);
  const initialVoter = { ...node, cluster: flags.cluster ?? origin.cluster };
  cli.learnNames(origin.names);
  cli.io.stderr(cli.forPeople(describeRisks(origin, initialVoter)));
  noteRandomId(cli, flags);
  if (flags.yes !== true) {
    cli.io.stderr("Nothing was changed. Add --yes to create the new cluster.\n");
    cli.exitCode = exitCodes.usage;
    return;
  }
  const { rejectUsed } = await import("../offline/new-directory.ts");
  // Check the target directory first, because copying the old data can take minutes.
  await rejectUsed(resolve(flags.into));
  const created = await recoverCluster(places, initialVoter);
  report(cli, created, { ...initialVoter, isNamed: flags.id !== undefined });
}

async function placesOf(cli: Cli, adapters: Adapters, flags: RecoverFlags) {
  const { selectStorage, selectStorageOf } = await import("../offline/selected-storage.ts");
  const { directory, section } = readSettings(cli, flags);
  const storage = await selectStorageOf(directory, adapters, section);
  const { type = storage.type, options } =
    flags.intoConfig === undefined ? section : storageSectionOf(loadRaw(flags.intoConfig));
  return {
    old: { directory, storage },
    into: { directory: flags.into, storage: selectStorage(adapters, { type, options }) },
  };
}

function describeRisks(from: StoppedNode, { cluster, id }: InitialVoter): string {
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
  if (from.partner !== undefined) {
    lines.push(
      "If this node is one of a pair, first start it with its witness: it may continue alone.",
      `In a pair, ${from.partner} may have run alone: ALL WRITES OF THAT TIME ARE LOST. ` +
        "If quorate archive list ends at a higher index, quorate restore loses fewer.",
    );
  }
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

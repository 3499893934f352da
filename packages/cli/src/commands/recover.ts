// Implements `recover`, which creates a new cluster from one stopped node's data after a majority
// of the voters has been lost.

import { resolve } from "node:path";
import { oneLine } from "@quorate/contracts/internal";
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
    "create a new cluster from one stopped node's data after permanently losing a majority",
  );
  addSettingsOptions(command, {
    data:
      "the stopped node's data directory; back it up first unless the storage type is `file` " +
      "or `sqlite`, because other adapters may rewrite its files",
    storage:
      "the stopped node's storage type (default: QUORATE_STORAGE, `--config`, or detected from " +
      "the directory)",
  })
    .requiredOption("--into <directory>", "data directory to create; must not already exist")
    .option(
      "--into-config <file>",
      "config file with the new node's `storage` section (default: same as the old node)",
    )
    .option("--yes", "create the new cluster; without this flag, only print what would happen")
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
    cli.io.stderr("Nothing was changed. Add `--yes` to create the new cluster.\n");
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
    `DANGER: this creates a new cluster "${cluster}" with node "${id}" as its only member, ` +
      `using the data from node "${from.node}" in cluster "${from.cluster}".`,
    `The data ends at index ${from.index}, term ${from.term}.`,
    `It belongs to cluster ID ${from.clusterId}. The new cluster will get a different ID.`,
    "Any writes that the old cluster acknowledged but this node never received WILL BE LOST, " +
      "and there's no way to tell which they were.",
    "Any writes that this node received but the old cluster never acknowledged WILL TAKE EFFECT.",
    `If you can still start a majority of ${from.members.join(", ")}, do that instead, because ` +
      "it won't lose any data.",
  ];
  if (from.partner !== undefined) {
    lines.push(
      "If this node is part of a two-node cluster, try starting it with its witness first, as " +
        "it may be able to continue alone.",
      `Its partner "${from.partner}" may have been running alone, and ALL WRITES FROM THAT ` +
        "PERIOD WILL BE LOST. If `quorate archive list` ends at a higher index, `quorate " +
        "restore` will lose fewer writes.",
    );
  }
  const others = from.members.filter((member) => member !== from.node);
  if (others.length === 0) {
    lines.push("The old cluster has no other members.");
  } else {
    lines.push(
      "Recover from the node with the highest term, using the highest index to break ties. " +
        `Never start ${others.join(", ")} with their old data directories again:`,
      "that data belongs to the old cluster, and the new cluster will reject it.",
    );
  }
  return `${lines.map(oneLine).join("\n  ")}\n`;
}

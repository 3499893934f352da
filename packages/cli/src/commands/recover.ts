// The command `recover`. After the loss of a majority, it creates a new cluster from the data of
// one stopped node.

import type { InitialVoter } from "@quorate/raft";
import type { Origin } from "../offline/new-cluster.ts";
import type { Cli } from "../program/cli.ts";
import { exitCodes } from "../program/exit-codes.ts";
import {
  addInitialVoterOptions,
  dataOption,
  directoryOf,
  firstNodeOf,
  type NodeFlags,
  noteRandomId,
  report,
} from "./first-node.ts";

type RecoverFlags = NodeFlags & { readonly into: string; readonly yes?: true };

export function addRecoverCommand(cli: Cli): void {
  addInitialVoterOptions(cli.program.command("recover"))
    .description(
      "create a new cluster from the data of one stopped node, if a majority is lost for good",
    )
    .addOption(dataOption(cli, "data directory of the stopped node; it is not changed"))
    .requiredOption("--into <directory>", "directory to create; it must not exist yet")
    .option("--yes", "create the new cluster; otherwise, only print the consequences")
    .action((flags: RecoverFlags) => recover(cli, flags));
}

async function recover(cli: Cli, flags: RecoverFlags): Promise<void> {
  const node = await firstNodeOf(flags);
  const { readOrigin, recoverInto } = await import("../offline/new-cluster.ts");
  const origin = await readOrigin(directoryOf(flags), flags.into);
  const initialVoter = { ...node, cluster: flags.cluster ?? origin.cluster };
  cli.learnNames(origin.names);
  cli.io.stderr(cli.forPeople(describeRisks(origin, initialVoter)));
  noteRandomId(cli, flags);
  if (flags.yes !== true) {
    cli.io.stderr("Nothing was changed. Add --yes to create the new cluster.\n");
    cli.exitCode = exitCodes.usage;
    return;
  }
  const created = await recoverInto(flags.into, directoryOf(flags), initialVoter);
  report(cli, created, { ...initialVoter, isNamed: flags.id !== undefined });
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

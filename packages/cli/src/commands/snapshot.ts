// Implements `backup`, `snapshot take` and `snapshot save`, which talk to running nodes. See
// `restore.ts` and `disk.ts` for `restore` and `snapshot inspect`, which work on files.

import type { Command } from "commander";
import type { Backup, Retention } from "../files/backups.ts";
import { isStandardOutput } from "../files/output-file.ts";
import type { Cli } from "../program/cli.ts";
import { addClusterOptions, wholeNumber } from "../program/options.ts";
import { saveSnapshot, takeSnapshots } from "../cluster/snapshots.ts";

export function addSnapshotCommands(cli: Cli, snapshot: Command): void {
  addClusterOptions(snapshot.command("take"))
    .description("take a snapshot on every node in --endpoints and shorten its log")
    .action(async () => {
      for await (const taken of takeSnapshots(cli)) {
        const { node, index, sizeBytes, firstIndex } = taken;
        const text =
          `${node}: the state after entry ${index}, ${sizeBytes} bytes; ` +
          `its log begins at entry ${firstIndex}\n`;
        cli.report(taken, text);
      }
    });

  addClusterOptions(snapshot.command("save <file>"))
    .description("save the whole state to a file, with every acknowledged write")
    .option("--stale", "save what one node has, even without a leader; writes may be missing")
    .action(async (file: string, { stale }: { readonly stale?: true }) => {
      const saved = await saveSnapshot(cli, file, { isStale: stale === true });
      const text = `${describeSaved({ file, ...saved })}, from ${saved.from}\n`;
      cli.report({ file, ...saved }, text, isStandardOutput(file) ? "stderr" : "stdout");
    });

  addClusterOptions(cli.program.command("backup"))
    .argument("<directory>")
    .description(
      "save the state to a new file in the directory, verify it, then delete expired backups",
    )
    .option("--keep <count>", "latest backups to keep", wholeNumber(1), 24)
    .option(
      "--keep-daily <days>",
      "also keep the last backup of this many days (UTC)",
      wholeNumber(0),
      14,
    )
    .action(async (directory: string, retention: Retention) => {
      const { backUp } = await import("../files/backups.ts");
      const made = await backUp(directory, retention, (file) => saveSnapshot(cli, file));
      const deleted = made.deleted.map((file) => `deleted ${file}\n`).join("");
      cli.report(made, `${describeSaved(made)}\n${deleted}`);
      for (const file of made.namesakes) {
        cli.io.stderr(
          `Warning: ${file} is of another cluster with this name, whose backups never expire. ` +
            "If you did not replace that cluster, its data was lost: restore this file. " +
            "That loses all later writes.\n",
        );
      }
    });
}

function describeSaved({ file, clusterId, index }: Pick<Backup, "file" | "clusterId" | "index">) {
  return `${file} holds the state after entry ${index} of cluster ${clusterId}`;
}

// Implements `backup`, `snapshot take` and `snapshot save`, which talk to running nodes. See
// `restore.ts` and `disk.ts` for `restore` and `snapshot inspect`, which work on files.

import type { Command } from "commander";
import type { Backup, Retention } from "../files/backups.ts";
import { isStandardOutput, rejectOtherFile } from "../files/output-file.ts";
import type { Cli } from "../program/cli.ts";
import { addClusterOptions, wholeNumber } from "../program/options.ts";
import { saveSnapshot, takeSnapshots } from "../cluster/snapshots.ts";

const backupFile = { name: "a backup file", pattern: /^\{"format":"quorate-snapshot"/ };

export function addSnapshotCommands(cli: Cli, snapshot: Command): void {
  addClusterOptions(snapshot.command("take"))
    .description("take a snapshot and compact the log on every node in `--endpoints`")
    .action(async () => {
      for await (const taken of takeSnapshots(cli)) {
        const { node, index, sizeBytes, firstIndex } = taken;
        const text =
          `${node}: took a snapshot at index ${index} (${sizeBytes} bytes); the log now starts ` +
          `at index ${firstIndex}\n`;
        cli.report(taken, text);
      }
    });

  addClusterOptions(snapshot.command("save <file>"))
    .description("save the entire state to a file, including every acknowledged write")
    .option("--stale", "save one node's local state; works without a leader, but may miss writes")
    .action(async (file: string, { stale }: { readonly stale?: true }) => {
      await rejectOtherFile(file, backupFile);
      const saved = await saveSnapshot(cli, file, { isStale: stale === true });
      const text = `${describeSaved({ file, ...saved })}, downloaded from ${saved.from}\n`;
      cli.report({ file, ...saved }, text, isStandardOutput(file) ? "stderr" : "stdout");
    });

  addClusterOptions(cli.program.command("backup"))
    .argument("<directory>")
    .description("write a new backup file to the directory, verify it, then delete expired backups")
    .option("--keep <count>", "number of recent backups to keep", wholeNumber(1), 24)
    .option(
      "--keep-daily <days>",
      "also keep each day's last backup for this many days (UTC)",
      wholeNumber(0),
      14,
    )
    .action(async (directory: string, retention: Retention) => {
      const { backUp } = await import("../files/backups.ts");
      const made = await backUp(directory, retention, (file) => saveSnapshot(cli, file));
      const deleted = made.deleted.map((file) => `deleted "${file}"\n`).join("");
      cli.report(made, `${describeSaved(made)}\n${deleted}`);
      for (const file of made.namesakes) {
        cli.tell(
          `Warning: "${file}" is from a different cluster with the same name, so that ` +
            "cluster's backups will never expire. If you didn't replace that cluster on purpose, " +
            "its data has been lost and you should restore this file. Restoring it will discard " +
            "all later writes.",
        );
      }
    });
}

function describeSaved({ file, clusterId, index }: Pick<Backup, "file" | "clusterId" | "index">) {
  return `"${file}" contains the state of cluster ${clusterId} at index ${index}`;
}

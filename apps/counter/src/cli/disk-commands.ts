// quorate log show|verify and quorate snapshot inspect: print and verify the data directory of a stopped node.

import { readdirSync, statSync } from "node:fs";
import type { LogInspection, LogReport, SnapshotsReport } from "@quorate/storage-file";
import type { Command } from "commander";
import { exitCodes } from "../errors/catalogue.ts";
import {
  describeEntry,
  describeLog,
  describeSaved,
  describeSnapshots,
  describeVerdict,
  jsonOfEntry,
} from "./disk-report.ts";
import { UsageError } from "./failure.ts";
import type { CliIo } from "./io.ts";
import { outputOption, reportOf, valuesOf, wholeNumber } from "./options.ts";
import { snapshotGroup } from "./snapshot-commands.ts";

/** Number of entries that `log show` prints by default. */
const shownByDefault = 10;

/** Adds the commands about directories. `setExitCode` is called when something is damaged. */
export function addDiskCommands(program: Command, io: CliIo, setExitCode: (code: number) => void): void {
  const log = program.command("log").description("inspect the log of a stopped node");
  const failIf = (isDamaged: boolean): void => setExitCode(isDamaged ? exitCodes.failure : exitCodes.ok);

  log
    .command("show <directory>")
    .description("print the log in a data directory")
    .addOption(outputOption())
    .option("--from <index>", "first entry to print", wholeNumber(1))
    .option("--to <index>", "last entry to print", wholeNumber(1))
    .action(async (directory: string, { from, to }: { from?: number; to?: number }, command: Command) => {
      const inspection = await inspectLogIn(directory);
      const { report } = inspection;
      const lastIndex = to ?? report.last.index;
      const firstIndex = from ?? Math.max(1, lastIndex - shownByDefault + 1);
      const isJson = valuesOf(command).output === "json";
      // One line for each entry: a log may not fit into one string.
      io.stdout(reportOf(command, jsonOfReport(report), describeLog(report)));
      for await (const entry of inspection.entries({ firstIndex, lastIndex })) {
        io.stdout(isJson ? `${JSON.stringify(jsonOfEntry(entry))}\n` : describeEntry(entry));
      }
      failIf(report.damage !== undefined);
    });

  log
    .command("verify <directory>")
    .description("verify the log and the snapshots in a data directory; exit code 1 if they are damaged")
    .addOption(outputOption())
    .action(async (directory: string, _options: unknown, command: Command) => {
      const { report } = await inspectLogIn(directory);
      const found = await inspectSnapshotsIn(directory);
      const { snapshots, unfinished: unfinishedSnapshots } = found;
      const { problems, text } = describeVerdict(report, found);
      const intact = problems.length === 0;
      const facts = { intact, problems, log: jsonOfReport(report), snapshots, unfinishedSnapshots };
      io.stdout(reportOf(command, facts, text));
      failIf(!intact);
    });

  snapshotGroup(program)
    .command("inspect <path>")
    .description("print and verify the snapshots in a data directory or file; exit code 1 if one is damaged")
    .addOption(outputOption())
    .action(async (path: string, _options: unknown, command: Command) => {
      if (statSync(path, { throwIfNoEntry: false })?.isFile() === true) {
        const { verifySnapshotFile } = await import("@quorate/server/snapshot-file");
        const saved = await verifySnapshotFile(path);
        io.stdout(reportOf(command, saved, describeSaved(path, saved)));
        return;
      }
      const report = await inspectSnapshotsIn(path);
      io.stdout(reportOf(command, report, describeSnapshots(report)));
      failIf(report.snapshots.some(({ damage }) => damage !== undefined));
    });
}

async function inspectLogIn(directory: string): Promise<LogInspection> {
  requireDirectory(directory);
  // Loaded only here: the other commands need no storage.
  const { inspectFileLog } = await import("../compose.ts");
  const inspection = await inspectFileLog({ directory });
  const { segments, identity, damage } = inspection.report;
  if (segments.length > 0 || identity !== undefined || damage !== undefined) return inspection;
  throw new UsageError(
    `${directory} contains no log of the file storage`,
    "Use the data directory of a node: the value of `data` in its configuration.",
  );
}

async function inspectSnapshotsIn(directory: string): Promise<SnapshotsReport> {
  requireDirectory(directory);
  const { inspectFileSnapshots, storeFiles } = await import("../compose.ts");
  if (storeFiles.typeOf(readdirSync(directory)) === "file") return inspectFileSnapshots({ directory });
  throw new UsageError(
    `${directory} contains SQLite databases; this command reads only the file storage`,
    "Save a snapshot of the running node and inspect it: quorate snapshot save FILE.",
  );
}

function requireDirectory(directory: string): void {
  if (statSync(directory, { throwIfNoEntry: false })?.isDirectory() === true) return;
  throw new UsageError(`${directory} is not a directory`, "Use the data directory of a node.");
}

function jsonOfReport({ configurations, ...report }: LogReport): object {
  return { ...report, configurations: configurations.map(({ index, term }) => ({ index, term })) };
}

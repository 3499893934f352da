// quorate log show|verify and quorate snapshot inspect: print and verify the data directory of a stopped node.
// The storage is loaded only when one of them runs.

import { readdirSync, statSync } from "node:fs";
import { basename } from "node:path";
import type { ChecksummedSnapshot } from "@quorate/contracts";
import type {
  Damage,
  LogReport,
  ReportedEntry,
  SegmentReport,
  SnapshotReport,
  SnapshotsReport,
} from "@quorate/storage-file";
import type { Command } from "commander";
import { exitCodes } from "../program/exit-codes.ts";
import { type Cli, UsageError } from "../program/cli.ts";
import { addOutputOption, wholeNumber } from "../program/options.ts";

/** The files are intact, but do not belong together. */
type Misfit = Pick<Damage, "code" | "file" | "means" | "remedy">;

/** `clusterId` is that in the notes. An empty store has one too, but belongs to no cluster yet. */
type Log = Omit<LogReport, "notes"> & { readonly clusterId: string | undefined };

/** Number of entries that `log show` prints by default. */
const shownByDefault = 10;
/** Bytes of an entry's data that are printed. */
const previewBytes = 40;
const startEmpty =
  "Do not start from it: let the other nodes bring this one up to date in an empty directory.";
const intact = field("verified", "every byte is intact");

export function addDiskCommands(cli: Cli, snapshot: Command): void {
  const log = cli.program.command("log").description("inspect the log of a stopped node");

  addOutputOption(log.command("show <directory>"))
    .description("print the log in a data directory")
    .option("--from <index>", "first entry to print", wholeNumber(1))
    .option("--to <index>", "last entry to print", wholeNumber(1))
    .action(async (directory: string, { from, to }: { from?: number; to?: number }) => {
      const inspection = await inspectLogIn(directory);
      const { report } = inspection;
      const lastIndex = to ?? report.last.index;
      const firstIndex = from ?? Math.max(1, lastIndex - shownByDefault + 1);
      cli.report(jsonOfLog(report), describeLog(report));
      // One line for each entry: a log may not fit into one string.
      for await (const entry of inspection.entries({ firstIndex, lastIndex })) {
        cli.io.stdout(
          `${cli.isJson ? JSON.stringify(jsonOfEntry(entry)) : describeEntry(entry)}\n`,
        );
      }
      if (report.damage !== undefined) cli.exitCode = exitCodes.failure;
    });

  addOutputOption(log.command("verify <directory>"))
    .description(
      "verify the log and the snapshots in a data directory; exit code 1 if they are damaged",
    )
    .action(async (directory: string) => {
      const { report } = await inspectLogIn(directory);
      const { snapshots, unfinished: unfinishedSnapshots } = await inspectSnapshotsIn(directory);
      const latest = snapshots.at(-1)?.index;
      const damages = [report, ...snapshots].flatMap(({ damage }) => damage ?? []);
      const problems = damages.length > 0 ? damages : misfitsOf(report, snapshots.at(-1));
      const facts = {
        intact: problems.length === 0,
        problems,
        log: jsonOfLog(report),
        snapshots,
        unfinishedSnapshots,
      };
      if (facts.intact) return cli.report(facts, describeIntact(report, latest));
      cli.report(facts, `${report.directory}: damaged\n${problems.map(describeProblem).join("")}`);
      cli.exitCode = exitCodes.failure;
    });

  addOutputOption(snapshot.command("inspect <path>"))
    .description(
      "print and verify the snapshots in a data directory or file; exit code 1 if one is damaged",
    )
    .action(async (path: string) => {
      if (statSync(path, { throwIfNoEntry: false })?.isFile() === true) {
        const { verifySnapshotFile } = await import("@quorate/server/snapshot-file/internal");
        const saved = await verifySnapshotFile(path);
        const from = field(
          "snapshot",
          `${basename(path)}  saved from node ${saved.node} of cluster ${saved.cluster}`,
        );
        return cli.report(saved, from + describeStored(saved) + intact);
      }
      const report = await inspectSnapshotsIn(path);
      cli.report(report, describeSnapshots(report));
      if (report.snapshots.some(({ damage }) => damage !== undefined))
        cli.exitCode = exitCodes.failure;
    });
}

async function inspectLogIn(directory: string) {
  requireDirectory(directory);
  const { inspectFileLog } = await import("../service/compose.ts");
  const inspection = await inspectFileLog({ directory });
  const { notes, ...found } = inspection.report;
  const { segments, identity, damage } = found;
  if (segments.length > 0 || identity !== undefined || damage !== undefined) {
    const { clusterIdInNotes } = await import("@quorate/node");
    const report: Log = { ...found, clusterId: clusterIdInNotes({ identity, notes }) };
    return { ...inspection, report };
  }
  const hint = "Use the data directory of a node: the value of `data` in its configuration.";
  throw new UsageError(`${directory} contains no log of the file storage`, hint);
}

async function inspectSnapshotsIn(directory: string): Promise<SnapshotsReport> {
  requireDirectory(directory);
  const { inspectFileSnapshots, storeFiles } = await import("../service/compose.ts");
  if (storeFiles.typeOf(readdirSync(directory)) === "file")
    return inspectFileSnapshots({ directory });
  const hint = "Save a snapshot of the running node and inspect it: quorate snapshot save FILE.";
  throw new UsageError(
    `${directory} contains SQLite databases; this command reads only the file storage`,
    hint,
  );
}

function requireDirectory(directory: string): void {
  if (statSync(directory, { throwIfNoEntry: false })?.isDirectory() === true) return;
  throw new UsageError(`${directory} is not a directory`, "Use the data directory of a node.");
}

/** Returns the reason for which a node refuses these intact files, if there is one. */
function misfitsOf(log: Log, latest: SnapshotReport | undefined): readonly Misfit[] {
  const { directory, identity, clusterId, last } = log;
  if (last.index === 0 && latest === undefined) return [];
  if (identity === undefined || clusterId === undefined) {
    const missing = identity === undefined ? "identity" : "notes of its own";
    const means = `The directory has data, but no ${missing}: the origin of the data is unknown.`;
    return [{ code: "QUORATE_LOG_CORRUPT", file: directory, means, remedy: startEmpty }];
  }
  if (latest?.stored !== undefined && latest.stored.clusterId !== clusterId) {
    const means =
      `The snapshot belongs to cluster ${latest.stored.clusterId}, ` +
      `but the log belongs to cluster ${clusterId}.`;
    return [{ code: "QUORATE_CLUSTER_MISMATCH", file: latest.file, means, remedy: startEmpty }];
  }
  return gapsBetween(log, latest?.index);
}

function gapsBetween(
  { base, directory }: Log,
  snapshotIndex: number | undefined,
): readonly Misfit[] {
  if (base.index <= (snapshotIndex ?? 0)) return [];
  const found =
    snapshotIndex === undefined ? "there is none" : `the latest ends at entry ${snapshotIndex}`;
  const means = `The log begins after entry ${base.index}, so a snapshot up to there is needed, but ${found}.`;
  return [{ code: "QUORATE_LOG_CORRUPT", file: directory, means, remedy: startEmpty }];
}

function jsonOfLog({ configurations, ...report }: Log): object {
  return { ...report, configurations: configurations.map(({ index, term }) => ({ index, term })) };
}

function jsonOfEntry({ data, ...entry }: ReportedEntry): object {
  return { ...entry, bytes: data.length, data: Buffer.from(data).toString("base64") };
}

function describeLog(report: Log): string {
  const { identity, hardState, base, last, configurations, damage } = report;
  const owner =
    identity &&
    `node ${identity.nodeId} of cluster ${identity.clusterName}, incarnation ${identity.incarnation}`;
  const voted =
    hardState.votedFor === undefined ? "no vote in it" : `vote for ${hardState.votedFor}`;
  const range =
    last.index === base.index
      ? "none"
      : `${base.index + 1} to ${last.index}, the last of term ${last.term}`;
  const before =
    base.index === 0
      ? ""
      : `; entry ${base.index} of term ${base.term} and all before were compacted`;
  const changes = configurations.map(({ index }) => index).join(", ");
  return [
    field("directory", report.directory),
    field("belongs to", owner ?? "nobody yet"),
    last.index === 0 ? "" : field("cluster id", report.clusterId ?? "unknown"),
    field("term", `${hardState.term}, ${voted}`),
    damage === undefined ? field("entries", range + before) : field("readable", range),
    changes && field("membership", `changed by entry ${changes}`),
    ...report.segments.map((segment) =>
      field("segment", `${basename(segment.file)}  ${describeSegment(segment)}`),
    ),
    describeTorn(report),
    damage === undefined ? "" : describeProblem(damage),
  ].join("");
}

function describeSegment({ sizeBytes, usedBytes, state, entries }: SegmentReport): string {
  if (state === "unread") return "not read: it is damaged, or follows something that is damaged";
  if (state === "spare") return "made ahead, not used yet";
  const held =
    entries === undefined
      ? "no entry of the log"
      : `entries ${entries.firstIndex} to ${entries.lastIndex}`;
  return `${held}, ${sizeText(usedBytes)} of ${sizeText(sizeBytes)} used`;
}

function describeTorn({ torn }: Log): string {
  if (torn === undefined) return "";
  const place = `${torn.bytes} bytes at offset ${torn.offset} of ${basename(torn.file)}`;
  return field("torn write", `${place}: never acknowledged, the next start removes them`);
}

function describeEntry({ index, term, kind, data, file, offset }: ReportedEntry): string {
  const start = Buffer.from(data.subarray(0, previewBytes)).toString("latin1");
  const preview = start.replaceAll(/[^\x20-\x7e]/g, ".") + (data.length > previewBytes ? "…" : "");
  const facts = `${String(index).padStart(8)}  term ${String(term).padEnd(4)} ${kind.padEnd(13)} ${String(data.length).padStart(7)} bytes`;
  return `${facts}  ${basename(file)}+${offset}${preview && `  ${preview}`}`;
}

function describeIntact(report: Log, snapshotIndex: number | undefined): string {
  const { directory, base, last, hardState } = report;
  const start = snapshotIndex === undefined ? "" : `snapshot ${snapshotIndex}, then `;
  const entries =
    last.index === base.index ? "no entry" : `entries ${base.index + 1} to ${last.index}`;
  const verdict = `${directory}: intact (${start}${entries}, term ${hardState.term})\n`;
  const hasData = last.index > 0 || snapshotIndex !== undefined;
  const cluster = hasData ? field("cluster id", report.clusterId ?? "unknown") : "";
  return verdict + cluster + describeTorn(report);
}

function describeSnapshots({ snapshots, unfinished, directory }: SnapshotsReport): string {
  const lines = snapshots.flatMap(({ file, index, stored, damage }, position) => {
    const use =
      position === snapshots.length - 1
        ? "the node starts from it"
        : "an older one, which the next start removes";
    const content = stored === undefined ? "" : describeStored({ ...stored, index });
    return [
      field("snapshot", `${basename(file)}  ${use}`),
      content,
      damage ? describeProblem(damage) : intact,
    ];
  });
  if (snapshots.length === 0) lines.push(`no snapshot in ${directory}\n`);
  for (const name of unfinished)
    lines.push(field("unfinished", `${name}: the next start removes it`));
  return lines.join("");
}

function describeStored({
  clusterId,
  index,
  term,
  configuration,
  sizeBytes,
  checksum,
}: ChecksummedSnapshot): string {
  const { voters, learners, outgoing } = configuration;
  const leaving =
    outgoing === undefined ? "" : `; leaving joint consensus with ${outgoing.join(", ")}`;
  const listening = learners.length === 0 ? "" : `; learners ${learners.join(", ")}`;
  return [
    field("cluster id", clusterId),
    field("holds", `the state after entry ${index} of term ${term}, ${sizeText(sizeBytes)}`),
    field("membership", `voters ${voters.join(", ")}${listening}${leaving}`),
    field("checksum", checksum.toString(16).padStart(8, "0")),
  ].join("");
}

function describeProblem(problem: Damage | Misfit): string {
  const title = `${problem.code} in ${problem.file}`;
  const advice = field("means", problem.means) + field("remedy", problem.remedy);
  if (!("offset" in problem)) return `${title}\n${advice}`;
  return `${title}, offset ${problem.offset}\n${field("expected", problem.expected)}${field("found", problem.found)}${advice}`;
}

/** Returns one line, with its end. */
function field(name: string, text: string): string {
  return `  ${name.padEnd(11)} ${text}\n`;
}

function sizeText(bytes: number): string {
  if (bytes < 1024) return `${bytes} bytes`;
  if (bytes < 1024 * 1024) return `${(bytes / 1024).toFixed(1)} KiB`;
  return `${(bytes / 1024 / 1024).toFixed(1)} MiB`;
}

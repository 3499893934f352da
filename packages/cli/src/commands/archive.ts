// Implements `archive list` and `archive verify`. Both only read the archive, so they don't need a
// running node.

import { type Archive, codeOf, messageOf } from "@quorate/contracts";
import { bytesText } from "@quorate/contracts/internal";
import type { ArchivedCluster, ArchiveKey } from "@quorate/raft";
import type { Adapters } from "../adapters.ts";
import { type Cli, UsageError } from "../program/cli.ts";
import { exitCodes } from "../program/exit-codes.ts";
import { addOutputOption } from "../program/options.ts";
import { progressPrinter } from "../program/progress.ts";
import { countText, tableText } from "../program/table.ts";
import { pointText, timeText } from "../program/time.ts";
import { addArchiveKeyOption, type ArchiveKeyFlags, archiveKeyOf } from "./archive-key.ts";

type Flags = ArchiveKeyFlags & { readonly clusterId?: string };
type Settings = Flags & { readonly adapters: Adapters };
type KeyedArchive = { readonly archive: Archive; readonly archiveKey: ArchiveKey | undefined };

const PROBLEM_HINT =
  "Replace the affected objects with intact copies, or move corrupted ones out of the archive. " +
  "A running\nleader will re-upload those needed for its latest state within minutes of its " +
  "next write.\n";

const FORK_HINT =
  "You'll need `--cluster-id` to restore until you move the wrong cluster's directory out of " +
  "the archive.\n";

export function addArchiveCommands(cli: Cli, adapters: Adapters): void {
  const parent = cli.program.command("archive").description("list and verify an archive");
  const define = (name: string) =>
    addArchiveKeyOption(addOutputOption(parent.command(name)))
      .argument("[url]", "s3://BUCKET/PREFIX, or a directory (default: QUORATE_ARCHIVE)")
      .option("--cluster-id <id>", "only include the cluster with this ID");
  define("list")
    .description("list the time ranges that can be restored")
    .action((url: string | undefined, flags: Flags) =>
      list(cli, url ?? defaultArchive(cli), { ...flags, adapters }),
    );
  define("verify")
    .description("download and check every object, then do a dry run of a restore")
    .action((url: string | undefined, flags: Flags) =>
      verify(cli, url ?? defaultArchive(cli), { ...flags, adapters }),
    );
}

/**
 * Returns the archive location from `QUORATE_ARCHIVE`, which `start` and `openDatabase` also use.
 */
export function defaultArchive({ io }: Cli): string {
  const location = io.env["QUORATE_ARCHIVE"];
  if (location) return location;
  const hint = "Pass its URL or path as an argument, or set QUORATE_ARCHIVE.";
  throw new UsageError("no archive or backup was specified", hint);
}

async function list(cli: Cli, url: string, flags: Settings): Promise<void> {
  const { clusterId, adapters } = flags;
  const { openArchive } = await import("../offline/archive.ts");
  const { listArchive } = await import("@quorate/raft");
  const archiveKey = await archiveKeyOf(cli, flags);
  const archive = await openArchive(url, adapters);
  const clusters = await listArchive(archive, { archiveKey, clusterId });
  const missing = clusterId === undefined ? "cluster" : `cluster with ID ${clusterId}`;
  const none =
    `No ${missing} found in ${archive.name}.\nUse the same URL as the nodes, including the ` +
    "full prefix.\n";
  const texts = await Promise.all(clusters.map(describeCluster));
  cli.report({ archive: archive.name, clusters }, texts.join("\n") || none);
}

async function verify(cli: Cli, url: string, flags: Settings): Promise<void> {
  const { clusterId, adapters } = flags;
  const { openArchive } = await import("../offline/archive.ts");
  const { verifyArchive } = await import("@quorate/raft");
  const archiveKey = await archiveKeyOf(cli, flags);
  const archive = await openArchive(url, adapters);
  const onProgress = progressPrinter(cli);
  const verified = await verifyArchive(archive, { archiveKey, clusterId, onProgress });
  const clusters: ArchivedCluster[] = [];
  for (const cluster of verified) {
    clusters.push(await rehearse(cli, { archive, archiveKey }, cluster));
  }
  const isIntact = clusters.every(({ problems, forks }) => problems.length + forks.length === 0);
  const texts = await Promise.all(
    clusters.map(async (cluster) => (await describeCluster(cluster)) + describeVerdict(cluster)),
  );
  cli.report({ archive: archive.name, isIntact, clusters }, texts.join("\n"));
  if (!isIntact) cli.exitCode = exitCodes.failure;
}

/**
 * Does a dry run of a restore, because objects that are individually intact can still be
 * inconsistent with each other.
 */
async function rehearse(cli: Cli, { archive, archiveKey }: KeyedArchive, cluster: ArchivedCluster) {
  const { clusterId, periods, problems } = cluster;
  if (problems.length > 0) return cluster;
  const { readArchive } = await import("@quorate/raft");
  const at = periods.at(-1)?.to.index;
  cli.tell(`Testing a restore of cluster ${clusterId} (dry run).`);
  try {
    const onProgress = progressPrinter(cli);
    const data = await readArchive(archive, { archiveKey, clusterId, at, onProgress });
    for await (const _ of data.entries()) continue;
    return cluster;
  } catch (error) {
    if (codeOf(error) !== "QUORATE_NOT_RESTORABLE") throw error;
    return { ...cluster, problems: [messageOf(error)] };
  }
}

async function describeCluster(archived: ArchivedCluster): Promise<string> {
  const { cluster = "unknown", clusterId, periods, objects, sizeBytes, problems } = archived;
  const { descent, forks } = archived;
  const size = `${countText(objects, "object")}, ${bytesText(sizeBytes)}`;
  const rows = periods.map(({ from, to }) => [
    timeText(from.timeMs),
    timeText(to.timeMs),
    `${from.index} to ${to.index}`,
  ]);
  return [
    `Cluster "${cluster}" (ID ${clusterId}): ${size}\n`,
    // A cluster that was restored from a plain SQLite file doesn't have a source index.
    descent?.index ? `Restored from index ${descent.index} of cluster ${descent.sourceId}.\n` : "",
    await tableText(["FROM", "TO", "INDEXES"], rows),
    periods.length > 1 ? "The gaps between these time ranges can't be restored.\n" : "",
    ...problems.map((problem) => `Problem: ${problem}\n`),
    ...forks.map((fork) => `Fork: ${fork}.\n${FORK_HINT}`),
  ].join("");
}

function describeVerdict({ periods, problems, forks }: ArchivedCluster): string {
  const end = periods.at(-1)?.to;
  if (end === undefined) return `Nothing can be restored.\n${PROBLEM_HINT}`;
  if (problems.length > 0) return `Only the listed time ranges can be restored.\n${PROBLEM_HINT}`;
  if (forks.length > 0) {
    return "All objects are intact, but you need to decide which side of the fork to keep.\n";
  }
  return `All objects are intact. You can restore up to ${pointText(end)}.\n`;
}

// Formats the file storage's reports about a data directory as text or JSON, for the commands in
// ../commands/disk.ts to print.

import { basename } from "node:path";
import type { ChecksummedSnapshot } from "@quorate/contracts";
import { bytesText, oneLine } from "@quorate/contracts/internal";
import type { Corruption, LogReport, ReportedEntry, SegmentReport } from "./storages.ts";
import type { DatabaseReport } from "@quorate/sqlite/offline/internal";

/** Describes files that are individually intact but inconsistent with each other. */
export type Inconsistency = Pick<Corruption, "code" | "file" | "means" | "remedy">;

export type Log = Omit<LogReport, "metadata"> & {
  /**
   * The cluster ID from the metadata. Even an empty store has one, although it doesn't belong to a
   * cluster yet.
   */
  readonly clusterId: string | undefined;
};

/** How many bytes of each entry's data to print. */
const PREVIEW_BYTES = 40;

const verifiedLine = field("verified", "all data is intact");

export function jsonOfLog({ configurations, ...report }: Log): object {
  return { ...report, configurations: configurations.map(({ index, term }) => ({ index, term })) };
}

export function jsonOfEntry({ data, ...entry }: ReportedEntry): object {
  return { ...entry, bytes: data.length, data: data.toBase64() };
}

export function describeLog(log: Log): string {
  const { hardState, last, configurations, corruption } = log;
  let text = field("directory", log.directory) + field("belongs to", describeOwner(log));
  if (last.index > 0) {
    text += field("cluster ID", log.clusterId ?? "unknown");
  }
  const { term, votedFor } = hardState;
  const vote = votedFor === undefined ? "no vote cast" : `voted for "${votedFor}"`;
  text += field("term", `${term}, ${vote}`);
  text += describeRange(log);
  if (configurations.length > 0) {
    const indexes = configurations.map(({ index }) => index);
    text += field("membership", `changed at index ${indexes.join(", ")}`);
  }
  for (const segment of log.segments) {
    text += field("segment", `${basename(segment.file)}  ${describeSegment(segment)}`);
  }
  text += describeTornWrite(log);
  return corruption === undefined ? text : text + describeProblem(corruption);
}

/**
 * Formats an entry as one line, without a trailing newline. Bytes that aren't printable ASCII are
 * shown as dots.
 */
export function describeEntry({ index, term, kind, data, file, offset }: ReportedEntry): string {
  const start = Buffer.from(data.subarray(0, PREVIEW_BYTES)).toString("latin1");
  const preview = start.replaceAll(/[^\x20-\x7e]/g, ".") + (data.length > PREVIEW_BYTES ? "…" : "");
  const line =
    `${String(index).padStart(8)}  term ${String(term).padEnd(4)} ${kind.padEnd(13)} ` +
    `${String(data.length).padStart(7)} bytes  ${basename(file)}+${offset}`;
  return preview === "" ? line : `${line}  ${preview}`;
}

export function describeIntact(log: Log, snapshotIndex: number | undefined): string {
  const { directory, base, last, hardState } = log;
  const snapshot = snapshotIndex === undefined ? "" : `snapshot ${snapshotIndex}, then `;
  const entries =
    last.index === base.index ? "no entries" : `entries ${base.index + 1} to ${last.index}`;
  const verdict = `${directory}: intact (${snapshot}${entries}, term ${hardState.term})\n`;
  const hasData = last.index > 0 || snapshotIndex !== undefined;
  const cluster = hasData ? field("cluster ID", log.clusterId ?? "unknown") : "";
  return verdict + cluster + describeTornWrite(log);
}

export function describeCorrupted(
  log: Log,
  problems: readonly (Corruption | Inconsistency)[],
): string {
  return `${log.directory}: corrupted\n${problems.map(describeProblem).join("")}`;
}

/** Describes a database that has passed verification. */
export function describeDatabase(database: DatabaseReport | undefined): string {
  if (database === undefined) return "";
  return describePages(database) + verifiedLine;
}

function describePages({ sizeBytes, files }: DatabaseReport): string {
  const place = files[0] ?? "the snapshot";
  return field("database", `${bytesText(sizeBytes)} of SQLite pages in ${place}`);
}

/** Describes a verified backup file written by `snapshot save`. */
export function describeSavedSnapshot(
  file: string,
  saved: ChecksummedSnapshot & { readonly node: string; readonly cluster: string },
  database: DatabaseReport | undefined,
): string {
  const origin = `saved from node "${saved.node}" in cluster "${saved.cluster}"`;
  const title = field("snapshot", `${basename(file)}  ${origin}`);
  const pages = database === undefined ? "" : describePages(database);
  return title + describeContent(saved) + pages + verifiedLine;
}

/**
 * Describes a verified SQLite file written by `db.backup`. These files don't have checksums, so
 * only their structure can be verified.
 */
export function describeSqliteFile(file: string, sizeBytes: number): string {
  return (
    field("database", `${basename(file)}  SQLite file, ${bytesText(sizeBytes)}`) +
    field("verified", "SQLite found no corruption")
  );
}

function describeOwner({ identity }: Log): string {
  if (identity === undefined) return "no node yet";
  const { nodeId, clusterName, incarnation } = identity;
  return `node "${nodeId}" in cluster "${clusterName}", incarnation ${incarnation}`;
}

function describeRange({ base, last, corruption }: Log): string {
  const isEmpty = last.index === base.index;
  const range = isEmpty
    ? "none"
    : `${base.index + 1} to ${last.index}, ending in term ${last.term}`;
  if (corruption !== undefined) return field("readable", range);
  if (base.index === 0) return field("entries", range);
  const compacted = `compacted through entry ${base.index} (term ${base.term})`;
  return field("entries", `${range}; ${compacted}`);
}

function describeSegment({ sizeBytes, usedBytes, state, entries }: SegmentReport): string {
  if (state === "unread") {
    return "not read because of corruption in or before this segment";
  }
  if (state === "spare") return "preallocated, not used yet";
  const content =
    entries === undefined
      ? "no log entries"
      : `entries ${entries.firstIndex} to ${entries.lastIndex}`;
  return `${content}, ${bytesText(usedBytes)} of ${bytesText(sizeBytes)} used`;
}

function describeTornWrite({ torn }: Log): string {
  if (torn === undefined) return "";
  const place = `${torn.bytes} bytes at offset ${torn.offset} of ${basename(torn.file)}`;
  return field(
    "torn write",
    `${place}: never acknowledged, and will be removed at the next startup`,
  );
}

function describeContent(snapshot: ChecksummedSnapshot): string {
  const { clusterId, index, term, configuration, sizeBytes, checksum } = snapshot;
  const { voters, learners, outgoing } = configuration;
  const membership = [`voters ${voters.join(", ")}`];
  if (learners.length > 0) {
    membership.push(`learners ${learners.join(", ")}`);
  }
  if (outgoing !== undefined) {
    membership.push(`in joint consensus with outgoing voters ${outgoing.join(", ")}`);
  }
  return [
    field("cluster ID", clusterId),
    field("contains", `the state as of entry ${index} (term ${term}), ${bytesText(sizeBytes)}`),
    field("membership", membership.join("; ")),
    field("checksum", checksum.toString(16).padStart(8, "0")),
  ].join("");
}

function describeProblem(problem: Corruption | Inconsistency): string {
  const title = `${problem.code} in ${problem.file}`;
  const advice = field("meaning", problem.means) + field("hint", problem.remedy);
  if (!("offset" in problem)) return `${title}\n${advice}`;
  const comparison = field("expected", problem.expected) + field("found", problem.found);
  return `${title}, offset ${problem.offset}\n${comparison}${advice}`;
}

/** Formats a name and value as an indented line, including the trailing newline. */
function field(name: string, value: string): string {
  return `  ${name.padEnd(11)} ${oneLine(value)}\n`;
}

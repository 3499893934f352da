// A disaster scenario for a cluster with an archive. While clients write continuously, leaders are
// killed, S3 becomes temporarily unavailable, and finally every host is lost.

import assert from "node:assert";
import { rmSync } from "node:fs";
import { quorateCommand } from "@quorate/demo/server-command";
import { until } from "@quorate/demo/wait";
import { run } from "@quorate/testkit/processes";
import type { S3Server } from "@quorate/testkit/s3-server";
import { ids, rounds } from "../database/database-cluster.ts";

/** A running three-node cluster under load. */
export type ArchivedCluster = {
  leader(): Promise<string>;
  start(id: string): unknown;
  kill(id: string): Promise<void>;
  dataOf(id: string): string;
  /** Returns the highest position in the write history that any client has seen. */
  position(): number;
  statuses(): Promise<readonly Status[]>;
};

type Status = {
  readonly commitIndex: number;
  readonly archive?: { readonly archivedIndex?: number | undefined } | undefined;
};

/** The highest log index reported as archived, and a history position that it's known to cover. */
export type Archived = { readonly index: number; readonly position: number };

const withinMs = 120_000;

export async function runDisaster(cluster: ArchivedCluster, s3: S3Server): Promise<Archived> {
  for (let round = 0; round < rounds; round += 1) {
    await archiveMore(cluster);
    await replaceLeader(cluster);
    await archiveMore(cluster);
    s3.isAway = true;
    await untilHigher("a failed upload", () => s3.droppedRequests);
    await replaceLeader(cluster);
    await untilHigher("a failed S3 request from the new leader", () => s3.droppedRequests);
    s3.isAway = false;
  }
  const archived = await archiveMore(cluster);
  await Promise.all(ids.map((id) => cluster.kill(id)));
  for (const id of ids) rmSync(cluster.dataOf(id), { recursive: true });
  return archived;
}

/** Runs `quorate restore` and returns the log index that it restored up to. */
export async function restore(url: string, ...flags: readonly string[]): Promise<number> {
  const output = await run([...quorateCommand(), "restore", url, ...flags, "-o", "json"]);
  // Pick out the JSON line, because the output also includes progress messages from stderr.
  const report = output.split("\n").find((line) => line.startsWith("{")) ?? assert.fail(output);
  return JSON.parse(report).from.index;
}

async function replaceLeader(cluster: ArchivedCluster): Promise<void> {
  const leader = await cluster.leader();
  await cluster.kill(leader);
  await cluster.leader();
  await untilHigher("a write through the new leader", () => cluster.position());
  await cluster.start(leader);
}

/**
 * Waits until a new write is reported as archived. Clients aren't told the log index of their
 * writes, so we use an upper bound: the highest commit index seen after the write was acknowledged.
 */
async function archiveMore(cluster: ArchivedCluster): Promise<Archived> {
  await untilHigher("a write", () => cluster.position());
  const marks: { readonly position: number; readonly commitIndex: number }[] = [];
  return until({ what: "an upload", withinMs }, async () => {
    const position = cluster.position();
    const statuses = await cluster.statuses();
    if (statuses.length < ids.length) return undefined;
    marks.push({ position, commitIndex: Math.max(...statuses.map((each) => each.commitIndex)) });
    const index = Math.max(...statuses.map(({ archive }) => archive?.archivedIndex ?? 0));
    const included = marks.findLast(({ commitIndex }) => commitIndex <= index);
    return included && { index, position: included.position };
  });
}

async function untilHigher(what: string, read: () => number): Promise<void> {
  const before = read();
  await until({ what, withinMs }, () => read() > before || undefined);
}

// Synthesizes the archive of a small database that receives one write per second. The archive
// repeats a single *cycle* recorded from a real node, which consists of a snapshot and all the
// segments up to the next snapshot.
import assert from "node:assert";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { directoryArchive } from "@quorate/archive-directory";
import type { Entry } from "@quorate/contracts";
import { memoryArchive } from "@quorate/memory";
import { readArchive } from "@quorate/raft";
import { encodeSegment, keyOf, putObject } from "@quorate/raft/fixtures";
import { openDatabase } from "@quorate/sqlite";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import type { ComputedObjects } from "./computed-s3.ts";

export type Cycle = Awaited<ReturnType<typeof recordCycle>>;

/** When the state is small, the leader uploads a new snapshot after this many segments. */
export const CYCLE_SEGMENTS = 2048;
/**
 * An estimate is good enough here, because a restore only uses the listed sizes for progress
 * reporting and prefetching.
 */
const HEADER_BYTES = 400;

export function timeMsOf(index: number): number {
  return Date.UTC(2027, 0, 15) + index * 1000;
}

/**
 * Records one cycle from a real node. Apart from a few entries written at startup, each entry
 * inserts one row into the `orders` table.
 */
export async function recordCycle() {
  using folder = temporaryFolder("bench");
  const options = {
    data: join(folder.path, "data"),
    snapshots: { retainEntries: 0 },
    onEvent() {},
  };
  // Compact the log first, so that the archive starts with a snapshot.
  await using empty = await openDatabase(options);
  await empty.migrate(["create table orders (item)"]);
  await empty.node.raft.takeSnapshot();
  await empty.close();

  const archive = join(folder.path, "archive");
  mkdirSync(archive);
  await using db = await openDatabase({ ...options, archive, archiveKey: "none" });
  for (let row = 0; row < CYCLE_SEGMENTS; row += 1) {
    await db.sql`insert into orders values (${row})`;
  }
  await db.close();

  const data = await readArchive(directoryArchive(archive));
  const entries: Entry[] = [];
  for await (const batch of data.entries()) entries.push(...batch);
  assert(data.source !== undefined && entries.length >= CYCLE_SEGMENTS);
  const snapshot = await buffer(data.source.chunks());
  return { data, snapshot, segments: entries.map((entry) => encodeSegment([entry])) };
}

/**
 * Builds an archive with a snapshot at every multiple of `CYCLE_SEGMENTS`. Cycle 0 is left out, as
 * though the retention policy had already deleted it.
 */
export function longArchive(cycle: Cycle, lastIndex: number): ComputedObjects {
  const { clusterId, cluster, node, configuration, last } = cycle.data;
  const writer = { term: last.term, inheritedIndex: 0, id: "0123456789abcdef" };
  const segmentCount = lastIndex - CYCLE_SEGMENTS;
  function objectAt(position: number) {
    const isSegment = position < segmentCount;
    const index = isSegment
      ? CYCLE_SEGMENTS + position + 1
      : CYCLE_SEGMENTS * (position - segmentCount + 1);
    const atMs = timeMsOf(index);
    const range = { index, firstIndex: index, firstMs: atMs, lastMs: atMs };
    const folder = isSegment ? "log" : "snapshots";
    const key = keyOf({ clusterId, folder, ...range, elapsedMs: index * 1000, writer });
    const body = isSegment ? cycle.segments[position % CYCLE_SEGMENTS] : cycle.snapshot;
    assert(body !== undefined);
    const times = isSegment ? [[index, atMs, 0] as const] : [];
    return { key, body, times, sizeBytes: HEADER_BYTES + body.length };
  }
  return {
    count: segmentCount + Math.floor(lastIndex / CYCLE_SEGMENTS),
    describe: objectAt,
    async read(position) {
      const { key, body, times } = objectAt(position);
      const header = { key, cluster, node, term: last.term, configuration, times };
      const archive = memoryArchive();
      await putObject(archive, { ...header, owner: "quorate", bodyBytes: body.length }, [body]);
      return buffer(archive.get(key));
    },
  };
}

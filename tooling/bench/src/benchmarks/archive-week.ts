// Restores about 2,000 rows from archives that hold a day and a week of writes, at one write per
// second. Each archive is restored to its latest state, and to its midpoint both by index and by
// timestamp. The result is the peak resident memory across those restores.
import assert from "node:assert";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import type { Benchmark, Sample } from "../measure.ts";
import { serveObjects } from "../systems/computed-s3.ts";
import {
  type Cycle,
  CYCLE_SEGMENTS,
  longArchive,
  recordCycle,
  timeMsOf,
} from "../systems/long-archive.ts";
import { peakMiBOf } from "./archive-large.ts";

/**
 * Every restore point is this many segments past a snapshot, so that all restores download the same
 * amount of data.
 */
const RESTORED_SEGMENTS = 2000;

export function weekBenchmarks(): readonly Benchmark[] {
  let recording: Promise<Cycle> | undefined;
  const ofDays = (days: number): Omit<Benchmark, "name"> => ({
    group: "archive-week",
    unit: "MiB",
    isLong: true,
    async open() {
      recording ??= recordCycle();
      const cycle = await recording;
      return (_, isWarmUp) => (isWarmUp ? Number.NaN : measureRestores(cycle, days));
    },
  });
  return [
    { ...ofDays(1), name: "archive-day" },
    { ...ofDays(7), name: "archive-week", comparedTo: "archive-day" },
  ];
}

async function measureRestores(cycle: Cycle, days: number): Promise<Sample> {
  using folder = temporaryFolder("bench");
  const objects = longArchive(cycle, indexAfter(days));
  const middleIndex = indexAfter(days / 2);
  const points = {
    latest: [],
    index: ["--index", String(middleIndex)],
    at: ["--at", new Date(timeMsOf(middleIndex) + 500).toJSON()],
  };
  const details: Record<string, readonly [number, string]> = {};
  let value = 0;
  for (const [name, flags] of Object.entries(points)) {
    await using s3 = await serveObjects(objects);
    const file = join(folder.path, `${name}.db`);
    const peakMiB = await peakMiBOf(["restore", s3.url, ...flags, "--to", file]);
    checkRows(file);
    details[`${name}-peak`] = [peakMiB, "MiB"];
    details[`${name}-listings`] = [s3.requests.listings, "requests"];
    details[`${name}-downloads`] = [s3.requests.downloads, "requests"];
    value = Math.max(value, peakMiB);
  }
  return { value, details };
}

function indexAfter(days: number): number {
  const cycles = Math.round((days * 86_400) / CYCLE_SEGMENTS);
  return cycles * CYCLE_SEGMENTS + RESTORED_SEGMENTS;
}

function checkRows(file: string): void {
  using database = new DatabaseSync(file, { readOnly: true });
  const { length } = database.prepare("select 1 from orders").all();
  // Allow for slightly fewer rows, because the entries written at node startup don't insert any.
  assert(
    length > 0.99 * RESTORED_SEGMENTS && length <= RESTORED_SEGMENTS,
    `expected about ${RESTORED_SEGMENTS} restored rows, but found ${length}`,
  );
}

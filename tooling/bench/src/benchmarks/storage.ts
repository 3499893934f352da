// Measures the cost of durability. The file and SQLite logs are compared with the minimum work that
// any log has to do, which is one append and one fsync per write.
//
// Also measures the cost of loading existing data: how long it takes to open a log or snapshot from
// the page cache, and how much memory it takes to read a large log.
import { execFile } from "node:child_process";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Entry, LogStorage } from "@quorate/contracts";
import { fileLogStorage, fileSnapshotStore } from "@quorate/storage-file";
import { sqliteLogStorage } from "@quorate/storage-sqlite";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { closedLoop } from "../load.ts";
import type { Benchmark, Sampler } from "../measure.ts";

const GIGABYTE = 1e9;
const RECOVERED_BYTES = 32 * 2 ** 20;
/** The log's per-entry overhead on disk. */
const OVERHEAD_BYTES = 28;
/** Samples shorter than this are only smoke tests, so they use a smaller log. */
const SERIOUS_SAMPLE_MS = 100;
const data = new Uint8Array(128).fill(1);
const configuration = { voters: ["n1"], learners: [] };

type Open = (directory: string, resources: AsyncDisposableStack) => Sampler | Promise<Sampler>;

export const storageBenchmarks: readonly Benchmark[] = [
  ...[1, 16, 64, 256].flatMap((batch) => {
    const unit = "entries/s";
    const comparedTo = `append-and-flush-${batch}`;
    return [
      { name: comparedTo, unit, open: inFolder(appendAndFlush(batch)) },
      {
        name: `storage-file-write-${batch}`,
        unit,
        comparedTo,
        open: inFolder(writes(fileLogStorage, batch)),
      },
      {
        name: `storage-sqlite-write-${batch}`,
        unit,
        comparedTo,
        open: inFolder(writes(sqliteLogStorage, batch)),
      },
    ];
  }),
  { name: "storage-file-open", unit: "s/GB", open: inFolder(openLog) },
  { name: "storage-file-open-snapshot", unit: "s/GB", open: inFolder(openSnapshot) },
  { name: "storage-file-read-1gb-growth", unit: "MiB", open: inFolder(readLargeLog) },
];

function inFolder(prepare: Open): Benchmark["open"] {
  return (resources) => prepare(resources.use(temporaryFolder("bench")).path, resources);
}

/** A baseline that appends raw entry data to a file, without any framing, checksums or index. */
function appendAndFlush(batch: number): Open {
  return async (directory, resources) => {
    const file = resources.use(await open(join(directory, "log"), "a"));
    const bytes = new Uint8Array(batch * data.length);
    const write = () => file.write(bytes).then(() => file.datasync());
    return async (sampleMs) => batch * (await closedLoop(write, 1, sampleMs)).perSecond;
  };
}

function writes(create: (options: { directory: string }) => LogStorage, batch: number): Open {
  return async (directory, resources) => {
    const storage = create({ directory });
    resources.defer(() => storage.close());
    await storage.load();
    await storage.initialise({
      clusterName: "bench",
      nodeId: "n1",
      incarnation: "0a1b2c3d",
    });
    let lastIndex = 0;
    const nextEntry = (): Entry => {
      lastIndex += 1;
      return entryAt(lastIndex);
    };
    const write = () => storage.write({ entries: Array.from({ length: batch }, nextEntry) });
    return async (sampleMs) => batch * (await closedLoop(write, 1, sampleMs)).perSecond;
  };
}

async function openLog(directory: string): Promise<Sampler> {
  await fillLog(directory, RECOVERED_BYTES);
  return () => loadSecondsPerGigabyte(fileLogStorage({ directory }));
}

/**
 * Measures how long it takes to open a snapshot store, which includes verifying every byte of the
 * latest snapshot.
 */
async function openSnapshot(directory: string): Promise<Sampler> {
  const store = fileSnapshotStore({ directory });
  await store.load();
  const writer = await store.create({ clusterId: "c1", index: 1, term: 1, configuration });
  const chunk = new Uint8Array(2 ** 20).fill(7);
  for (let written = 0; written < RECOVERED_BYTES; written += chunk.length) {
    await writer.write(chunk);
  }
  await writer.commit();
  await store.close();
  return () => loadSecondsPerGigabyte(fileSnapshotStore({ directory }));
}

async function loadSecondsPerGigabyte(store: {
  load(): Promise<unknown>;
  close(): Promise<void>;
}): Promise<number> {
  const start = performance.now();
  await store.load();
  const elapsedMs = performance.now() - start;
  await store.close();
  return elapsedMs / 1000 / (RECOVERED_BYTES / GIGABYTE);
}

/**
 * Measures a process's peak memory growth, in MiB, while it reads a 1 GB log one range at a time.
 */
function readLargeLog(directory: string): Sampler {
  const args = [
    "--conditions=quorate-source",
    join(import.meta.dirname, "../read-log.ts"),
    directory,
  ];
  return async (sampleMs, isWarmUp) => {
    if (isWarmUp) {
      await fillLog(directory, sampleMs < SERIOUS_SAMPLE_MS ? RECOVERED_BYTES : GIGABYTE);
    }
    const { stdout } = await promisify(execFile)(process.execPath, args);
    return Number(stdout);
  };
}

/**
 * Writes a log of roughly `sizeBytes` as fast as the disk allows, by keeping four 2,000-entry
 * writes in flight.
 */
async function fillLog(directory: string, sizeBytes: number): Promise<void> {
  const storage = fileLogStorage({ directory });
  await storage.load();
  const count = Math.ceil(sizeBytes / (data.length + OVERHEAD_BYTES));
  const inFlight: Promise<void>[] = [];
  for (let done = 0; done < count; done += 2000) {
    const entries = Array.from({ length: Math.min(2000, count - done) }, (_, at) =>
      entryAt(done + at + 1),
    );
    inFlight.push(storage.write({ hardState: { term: 1, votedFor: "n1" }, entries }));
    if (inFlight.length === 4) await inFlight.shift();
  }
  await Promise.all(inFlight);
  await storage.close();
}

function entryAt(index: number): Entry {
  return { index, term: 1, kind: "command", data };
}

// The program that the power failure tests crash, run as `node writer.ts DIRECTORY`. It writes
// entries and snapshots until the disk fails.
//
// Once a step is durable, the program acknowledges it by printing `entry INDEX`, `snapshot INDEX`
// or `base INDEX` to stdout. Every acknowledged step must survive the crash. It also prints `warm
// INDEX` after its first few writes.

import { writeSync } from "node:fs";
import { fileLogStorage, fileSnapshotStore } from "@quorate/storage-file";
import { entryAt, snapshotAt, termAt } from "./writer-content.ts";

const [directory = ""] = process.argv.slice(2);
const inFlight = 4;
const warmAfterWrites = 11;
const snapshotEvery = 400;
const configuration = { voters: ["n1"], learners: [] };

// Use small segments, so that even a short run rolls over to a new segment many times.
const log = fileLogStorage({ directory, segmentBytes: 128 * 1024 });
const snapshots = fileSnapshotStore({ directory });
const found = await log.load();
await snapshots.load();
if (found.identity === undefined) {
  await log.initialise({ clusterName: "faults", nodeId: "n1", incarnation: "i1" });
}
let next = found.log.lastIndex + 1;
let writes = 0;
await Promise.all(Array.from({ length: inFlight }, writeForever));

async function writeForever(): Promise<void> {
  for (;;) {
    // Reserve the indexes before the first await, so that concurrent writes reach the log in order.
    const first = next;
    const count = 1 + (first % 3);
    next += count;
    const entries = Array.from({ length: count }, (_, offset) => entryAt(first + offset));
    const last = first + count - 1;
    await log.write({ hardState: { term: termAt(last), votedFor: "n1" }, entries });
    report("entry", last);
    writes += 1;
    if (writes === warmAfterWrites) report("warm", last);
    const due = Math.floor(last / snapshotEvery) * snapshotEvery;
    if (due >= first && due > 0) await snapshotAndCompact(due);
  }
}

async function snapshotAndCompact(index: number): Promise<void> {
  const writer = await snapshots.create({
    clusterId: "c1",
    index,
    term: termAt(index),
    configuration,
  });
  await writer.write(snapshotAt(index));
  await writer.commit();
  report("snapshot", index);
  await log.compact({ index, term: termAt(index) });
  report("base", index);
}

/** Prints an acknowledgement synchronously, so that it can't be lost in a buffer during a crash. */
function report(what: string, index: number): void {
  writeSync(1, `${what} ${index}\n`);
}

// Measures how long the disk takes to fsync. A system that fsyncs less often gains more on a slow
// disk, so results can't be compared between hosts without this figure.
import { closeSync, fdatasyncSync, openSync, writeSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { median } from "./measure.ts";

const WRITES = 100;
const BLOCK_BYTES = 4096;

/** Returns the median time to overwrite and fsync one block where the servers keep data, in ms. */
export function measureFsyncMs(
  { now, sync } = { now: () => performance.now(), sync: fdatasyncSync },
): number {
  using resources = new DisposableStack();
  const folder = resources.use(temporaryFolder("fsync"));
  const file = resources.adopt(openSync(join(folder.path, "log"), "w"), closeSync);
  // Fill the file first, as a log does, because growing it would also sync its metadata.
  writeSync(file, new Uint8Array(WRITES * BLOCK_BYTES));
  sync(file);

  const block = new Uint8Array(BLOCK_BYTES).fill(1);
  const timesMs = Array.from({ length: WRITES }, (_, at) => {
    const startMs = now();
    writeSync(file, block, 0, BLOCK_BYTES, at * BLOCK_BYTES);
    sync(file);
    return now() - startMs;
  });
  return median(timesMs);
}

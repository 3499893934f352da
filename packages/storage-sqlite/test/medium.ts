// Gives the conformance suites access to a store's files, and to the states that a crash may leave.

import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { serialize } from "node:v8";
import type {
  SnapshotToWrite,
  StorageCall,
  StorageCrash,
  StoreFiles,
} from "@quorate/contracts/conformance";
import { crashImages } from "./crash-images.ts";
import { traceScript } from "./system-calls.ts";
import { temporaryDirectory } from "./temporary-directory.ts";

/** The suites try only every nth crash. crash.test.ts tries them all. */
const crashEvery = 80;

/** The files of a directory. */
export const directoryFiles: StoreFiles<string> = {
  list: (directory) => readdirSync(directory),
  read: (directory, name) => new Uint8Array(readFileSync(join(directory, name))),
  write: (directory, name, bytes) => writeFileSync(join(directory, name), bytes),
  copy: (directory) => {
    const copy = temporaryDirectory();
    cpSync(directory, copy, { recursive: true });
    return copy;
  },
};

/** A directory in which not even root can create a file. */
export const readOnlyDirectory = "/sys";

/** Crashes of a log between the system calls of these calls. */
export const crashesOfLog = (calls: readonly StorageCall[]): AsyncGenerator<StorageCrash<string>> =>
  crashesOf("calls-script.ts", calls);

/** Crashes of a snapshot store between the system calls that write these snapshots. */
export const crashesOfSnapshots = (
  snapshots: readonly SnapshotToWrite[],
): AsyncGenerator<StorageCrash<string>> => crashesOf("snapshots-script.ts", snapshots);

/** Runs a script under strace, and yields simulated crashes between its system calls. */
async function* crashesOf(script: string, steps: unknown): AsyncGenerator<StorageCrash<string>> {
  const place = temporaryDirectory();
  const file = join(place, "steps");
  writeFileSync(file, serialize(steps));
  const systemCalls = await traceScript(script, join(place, "store"), file);
  let count = 0;
  for (const { what: moment, files, acknowledged, begun } of crashImages(
    systemCalls,
    () => (count * 0.618) % 1,
  )) {
    count += 1;
    if (count % crashEvery !== 0) continue;
    const location = mkdtempSync(join(place, "crash-"));
    for (const [name, bytes] of files) writeFileSync(join(location, name), bytes);
    yield { location, acknowledged, begun, moment };
    rmSync(location, { recursive: true });
  }
}

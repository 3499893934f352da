// Archives a large database to S3, deletes every node's data directory, and then restores the
// database both as a file and as a node. The result is the peak resident memory of any node or CLI
// command, and the benchmark fails if that reaches the limit. The S3 server is excluded because it
// buffers entire uploads in memory.
import assert from "node:assert";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { run } from "@quorate/testkit/processes";
import type { Benchmark, Sample } from "../measure.ts";
import { benchmarkKey, startS3, untilArchived } from "../systems/s3.ts";
import { ask, membersOf } from "../systems/sqlite.ts";
import { Deployment } from "../systems/system.ts";
import {
  checkBackup,
  checksumOf,
  createFile,
  databaseFileOf,
  LOAD_LENGTH,
  ROWS_PER_MIB,
  type Settings,
  Steps,
} from "./sqlite-large.ts";

const LIMIT_MIB = 600;
/** A module to preload so that the process prints its peak resident memory on exit. */
const PRINT_PEAK = `data:text/javascript,${encodeURIComponent(`
  import { readFileSync } from "node:fs";
  const status = () => readFileSync("/proc/self/status", "utf8");
  process.on("exit", () => console.log(status().match(/VmHWM.*/)[0]));
`)}`;

/** Returns `archive-large`, and `archive-large-encrypted`, which runs the same steps with a key. */
export function largeArchiveBenchmarks(sizeMiB: number): Benchmark[] {
  const benchmark = (name: string, archiveKey = "none"): Benchmark => ({
    name,
    group: "archive-large",
    unit: "MiB",
    needs: ["rclone"],
    isLong: true,
    open: () => (sampleMs, isWarmUp) =>
      isWarmUp ? Number.NaN : measureSteps({ sizeMiB, sampleMs }, archiveKey),
  });
  return [
    benchmark("archive-large"),
    { ...benchmark("archive-large-encrypted", benchmarkKey), comparedTo: "archive-large" },
  ];
}

async function measureSteps(settings: Settings, archiveKey: string): Promise<Sample> {
  const { sizeMiB, sampleMs } = settings;
  await using resources = new AsyncDisposableStack();
  const archive = await startS3(resources);
  const folder = resources.use(temporaryFolder("bench"));
  const from = join(folder.path, "from.db");
  const file = join(folder.path, "restored.db");
  const rows = sizeMiB * ROWS_PER_MIB;
  createFile(from, rows);
  const system = membersOf("sqlite-member", { from, archive, archiveKey });
  const cluster = resources.use(await Deployment.start(system));
  const steps = new Steps(cluster, { rows, forMs: LOAD_LENGTH * sampleMs });

  const { term: firstTerm } = await cluster.roles();
  await steps.measure("import", () => steps.untilOpened());
  rmSync(from);
  await steps.measure("upload", () => catchUp(cluster));
  await steps.measure("writes", () => steps.write());
  await steps.measure("catch-up", () => catchUp(cluster));
  const { leader: member, term } = await cluster.roles();
  steps.details["elections"] = [term - firstTerm, "elections"];
  const checksumOfNode = async (): Promise<number> => {
    await ask(member, "checkpoint");
    return checksumOf(databaseFileOf(cluster, member));
  };
  const expected = await checksumOfNode();
  await loseAllDisks(cluster);

  const command = ["restore", archive, ...keyFlags(folder.path, archiveKey)];
  const restore = (...flags: string[]) => peakMiBOf([...command, ...flags]);
  await steps.record("restore-file", () => restore("--to", file));
  assert.equal(
    await checksumOf(file),
    expected,
    "the restored file doesn't match the original database",
  );
  checkBackup(file, rows);
  const data = join(cluster.folder.path, member.id);
  await steps.record("restore-data", () => restore("--data", data, "--id", member.id));
  await steps.record("start", async () => {
    cluster.launch(member);
    await cluster.retry(() => ask(member, "execute", "select 1"));
    // Wait for the snapshot that the restored cluster uploads to start its own archive.
    await untilArchived(() => ask(member, "status"));
    return ask(member, "takePeakMiB");
  });
  assert.equal(
    await checksumOfNode(),
    expected,
    "the restored node's database doesn't match the original",
  );

  const { peakMiB, details } = steps;
  assert(
    peakMiB < LIMIT_MIB,
    `a process used ${peakMiB} MiB, but must stay under ${LIMIT_MIB} ` +
      `MiB: ${JSON.stringify(details)}`,
  );
  return { value: peakMiB, details };
}

/** Saves the key in `folder`, and returns the flags that tell the CLI to read it from there. */
function keyFlags(folder: string, archiveKey: string): string[] {
  const path = join(folder, "archive.key");
  writeFileSync(path, archiveKey);
  return ["--archive-key-file", path];
}

async function catchUp(cluster: Deployment): Promise<void> {
  await untilArchived(async () => ask((await cluster.roles()).leader, "status"));
}

async function loseAllDisks(cluster: Deployment): Promise<void> {
  await Promise.all(cluster.members.map((member) => cluster.signal(member, "SIGKILL")));
  for (const { id } of cluster.members) rmSync(join(cluster.folder.path, id), { recursive: true });
}

/** Runs the `quorate` CLI and returns its peak resident memory in MiB. */
export async function peakMiBOf(args: readonly string[]): Promise<number> {
  const cwd = join(root, "packages/cli");
  const output = await run([process.execPath, "--import", PRINT_PEAK, "dist/bin.js", ...args], {
    cwd,
  });
  const peaksKiB = output.match(/(?<=VmHWM:\s+)\d+/g) ?? assert.fail(output);
  return Math.max(...peaksKiB.map(Number)) / 1024;
}

// Archives one large snapshot to a directory and restores it, with and without encryption. Unlike
// in `archive-large`, Raft runs on the main thread. The result is the leader's peak memory.
import assert from "node:assert";
import { globSync, statSync } from "node:fs";
import { join } from "node:path";
import { until } from "@quorate/demo/wait";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { run } from "@quorate/testkit/processes";
import { type Ask, askForAction } from "../control-port.ts";
import type { Actions, Settings } from "../large-snapshot/member.ts";
import type { Benchmark, Sample } from "../measure.ts";
import { addressesOf, type NodeCommand, withBuiltPackages } from "../systems/library.ts";
import { benchmarkKey } from "../systems/s3.ts";
import { Deployment, type System } from "../systems/system.ts";

type Shared = Pick<Settings, "archive" | "archiveKey" | "sizeMiB">;

const ask: Ask<Actions> = askForAction;
const programs = join(import.meta.dirname, "../large-snapshot");

export function snapshotArchiveBenchmarks(
  sizeMiB: number,
  node: NodeCommand = withBuiltPackages,
): Benchmark[] {
  const benchmark = (name: string, archiveKey = "none"): Benchmark => ({
    name,
    group: "archive-snapshot",
    unit: "MiB",
    isLong: true,
    open: () => async (_sampleMs, isWarmUp) => {
      if (isWarmUp) return Number.NaN;
      using archive = temporaryFolder("bench");
      const shared = { archive: archive.path, archiveKey, sizeMiB };
      const { value, details } = await upload(node, shared);
      return { value, details: { ...details, ...(await restore(node, shared)) } };
    },
  });
  return [
    benchmark("archive-snapshot"),
    { ...benchmark("archive-snapshot-encrypted", benchmarkKey), comparedTo: "archive-snapshot" },
  ];
}

async function upload(node: NodeCommand, shared: Shared): Promise<Sample> {
  await using cluster = await Deployment.start(systemOf(node, shared));
  const { leader, term } = await cluster.roles();
  const startMs = performance.now();
  const startCpuMs = cluster.cpuMsOf(leader);
  await ask(leader, "writeUntilSnapshotIsDue");
  // Check the size, because the archive also has a snapshot of the initial, empty state.
  await until({ what: "the snapshot's upload", withinMs: 900_000, everyMs: 200 }, async () =>
    findLargeFile(join(shared.archive, "*/snapshots/*"), shared.sizeMiB),
  );
  return {
    value: await ask(leader, "takePeakMiB"),
    details: {
      upload: [(performance.now() - startMs) / 1000, "s"],
      "leader-cpu": [(cluster.cpuMsOf(leader) - startCpuMs) / 1000, "s"],
      elections: [(await cluster.roles()).term - term, "elections"],
    },
  };
}

async function restore(node: NodeCommand, shared: Shared): Promise<Sample["details"]> {
  const { archive, archiveKey, sizeMiB } = shared;
  using data = temporaryFolder("bench");
  const [program, ...args] = [...node(), join(programs, "restore.ts"), archive, data.path];
  args.push(archiveKey);
  const startMs = performance.now();
  const peakMiB = Number(await run([program, ...args], { deadlineMs: 900_000 }));
  const seconds = (performance.now() - startMs) / 1000;
  const snapshot = findLargeFile(join(data.path, "**/*"), sizeMiB);
  assert(snapshot !== undefined, "the restored data doesn't include the snapshot");
  return { restore: [seconds, "s"], "restore-peak": [peakMiB, "MiB"] };
}

function findLargeFile(pattern: string, minMiB: number): string | undefined {
  return globSync(pattern).find((path) => statSync(path).size >= minMiB * 2 ** 20);
}

function systemOf(node: NodeCommand, shared: Shared): System {
  return {
    command({ id, http }, all) {
      const members = addressesOf(all, "peer");
      const settings: Settings = { ...shared, id, members, controlPort: http };
      return [...node(), join(programs, "member.ts"), JSON.stringify(settings)];
    },
    status: (member) => ask(member, "status"),
    connect: () => assert.fail("this system doesn't have a client"),
  };
}

// Exercises a large state on three embedded nodes by filling it, taking a snapshot, reloading it
// after a restart, and sending it to an empty follower. The result is the longest main-thread stall
// in any of those steps.
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Benchmark, Sample } from "../measure.ts";
import { highestPeakMiB } from "../processes.ts";
import { ask, embedded } from "../systems/embedded.ts";
import { type Deployment, type Member, separately } from "../systems/system.ts";

/** How many keys to write per control request, so that no single request runs for too long. */
const FILL_STEP = 100_000;
const STALL_UNIT = "ms of CPU";

export function largeStateBenchmark(keys: number): Benchmark {
  const system = embedded({ keys, measuresStalls: true });
  const open = separately(system, (cluster) => () => measureSteps(cluster, keys));
  return { group: "large-state", name: "large-state", unit: STALL_UNIT, open };
}

async function measureSteps(cluster: Deployment, keys: number): Promise<Sample> {
  const { term } = await cluster.roles();
  await takeLongestStallMs(cluster);

  const fillMs = await timed(() => fill(cluster, keys));
  const fillStallMs = await takeLongestStallMs(cluster);

  const snapshotMs = await timed(() => askAll(cluster, (member) => ask(member, "snapshot")));
  const snapshotStallMs = await takeLongestStallMs(cluster);

  const { leader, follower } = await cluster.roles();
  const peakMiB = highestPeakMiB(cluster.pids);
  const residentBytes = await ask(follower, "residentBytes");

  const restart = await restartFollower(cluster, { losesDisk: false });
  // Skip the snapshot install if the state is small enough to still be in the leader's log, because
  // an empty follower would then catch up without a snapshot.
  const { isLogCompacted } = await ask(leader, "status");
  const install = isLogCompacted ? await restartFollower(cluster, { losesDisk: true }) : undefined;

  return {
    value: Math.max(fillStallMs, snapshotStallMs, restart.stallMs, install?.stallMs ?? 0),
    details: {
      "fill-stall": [fillStallMs, STALL_UNIT],
      "snapshot-stall": [snapshotStallMs, STALL_UNIT],
      "restart-stall": [restart.stallMs, STALL_UNIT],
      "install-stall": [install?.stallMs ?? Number.NaN, STALL_UNIT],
      fill: [fillMs, "ms"],
      snapshot: [snapshotMs, "ms"],
      restart: [restart.elapsedMs, "ms"],
      "restart-cpu": [restart.cpuMs, "ms"],
      install: [install?.elapsedMs ?? Number.NaN, "ms"],
      resident: [residentBytes / 2 ** 20, "MiB"],
      peak: [peakMiB, "MiB"],
      elections: [(await cluster.roles()).term - term, "elections"],
    },
  };
}

/** Writes `keys` keys and waits until every node has applied them. */
async function fill(cluster: Deployment, keys: number): Promise<void> {
  const { leader } = await cluster.roles();
  for (let from = 0; from < keys; from += FILL_STEP) {
    await ask(leader, "fill", { from, to: Math.min(keys, from + FILL_STEP) });
  }
  const mark = { key: "mark", value: "filled" };
  await ask(leader, "put", mark);
  await askAll(cluster, (member) => ask(member, "catchUp", mark));
}

/**
 * Kills and restarts a follower, then measures how long the follower takes to apply a write that it
 * missed while it was down.
 */
async function restartFollower(
  cluster: Deployment,
  { losesDisk }: { readonly losesDisk: boolean },
) {
  const { leader, follower } = await cluster.roles();
  await cluster.signal(follower, "SIGKILL");
  if (losesDisk) rmSync(join(cluster.folder.path, follower.id), { recursive: true });
  const mark = { key: "mark", value: crypto.randomUUID() };
  using store = await cluster.connect(1, leader);
  await store.put(0, mark.key, mark.value);
  cluster.launch(follower);
  // The follower doesn't open its control port until it has loaded its snapshot.
  await cluster.retry(() => ask(follower, "status"), { forMs: 300_000 });
  const times = await ask(follower, "catchUp", mark);
  return { ...times, stallMs: await takeLongestStallMs(cluster) };
}

/** Returns the longest event loop stall on any node since the last call. */
async function takeLongestStallMs(cluster: Deployment): Promise<number> {
  return Math.max(...(await askAll(cluster, (member) => ask(member, "takeLongestStallMs"))));
}

function askAll<T>({ members }: Deployment, action: (member: Member) => Promise<T>): Promise<T[]> {
  return Promise.all(members.map(action));
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

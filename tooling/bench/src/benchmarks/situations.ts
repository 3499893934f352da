// Measures a cluster that starts, idles, loses its leader or lacks processor time, and the lowest latency that the machine permits.
import assert from "node:assert";
import { spawn } from "node:child_process";
import { closeSync, fdatasyncSync, openSync, writeSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { closedLoop, sampleOf } from "../load.ts";
import type { Sampler } from "../measure.ts";
import { cpuMs } from "../processes.ts";
import { Deployment, smallValue, type System } from "../systems/system.ts";
import { Wire } from "../wire.ts";

/** Beside a loaded cluster, this many take about 85 % of a core. The report has the measured share. */
const BUSY_LOOPS_PER_CORE = 7;

/** The time from empty directories to the first acknowledged write, in ms. */
export function coldStart(system: System): Sampler {
  return async () => {
    await using cluster = await Deployment.start(system);
    const { members } = cluster;
    // Waits for open ports first, so that the backoff of a client is not measured.
    for (const { client } of members)
      (await cluster.retry(() => Wire.open(client, () => true))).close();
    using store = await system.connect(members[0] ?? assert.fail(), members, 1);
    await cluster.retry(() => store.put(0, "key", smallValue));
    return performance.now() - cluster.startedAtMs;
  };
}

/** The processor time of all servers without clients, in % of a core. */
export function idle(cluster: Deployment): Sampler {
  return async (sampleMs, isWarmUp) => {
    if (isWarmUp) {
      using store = await cluster.connect(1);
      await store.put(0, "key", smallValue);
    }
    const [start, before] = [performance.now(), cpuMs(cluster.pids)];
    await delay(7 * sampleMs);
    return (100 * (cpuMs(cluster.pids) - before)) / (performance.now() - start);
  };
}

/** The time from a signal to the leader until a client that was writing has its next write acknowledged, in ms. */
export function failover(cluster: Deployment, signal: "SIGKILL" | "SIGSTOP"): Sampler {
  return async (sampleMs) => {
    using store = await cluster.connect(1);
    const put = () => store.put(0, "key", smallValue);
    await closedLoop(put, 1, (3 + Math.random()) * sampleMs);
    const { member } = await cluster.leader();
    const start = performance.now();
    const signalled = cluster.signal(member, signal);
    await put();
    const elapsedMs = performance.now() - start;
    await signalled;
    if (signal === "SIGKILL") cluster.launch(member);
    else await cluster.signal(member, "SIGCONT");
    return elapsedMs;
  };
}

/** Takes each sample on new servers. They extend their timeouts after a stall of the machine, which would change later samples too. */
export function separately(system: System, open: (cluster: Deployment) => Sampler): Sampler {
  return async (sampleMs, isWarmUp) => {
    await using cluster = await Deployment.start(system);
    return await open(cluster)(sampleMs, isWarmUp);
  };
}

/** Writes with 64 callers while other programs take most of every core. Five samples of the default length are one minute. */
export function starved(cluster: Deployment): Sampler {
  return async (sampleMs, isWarmUp) => {
    using store = await cluster.connect(64);
    const { term } = await cluster.leader();
    let failed = 0;
    const put = (caller: number) =>
      store.put(caller, `key-${caller}`, smallValue).catch(() => delay(20, (failed += 1)));
    if (isWarmUp) return sampleOf(await closedLoop(put, 64, sampleMs));
    const cores = availableParallelism();
    const start = performance.now();
    // The loops end with this process, also if it is killed.
    const loops = Array.from({ length: BUSY_LOOPS_PER_CORE * cores }, () =>
      spawn("sh", ["-c", "while kill -0 $PPID; do :; done"], { stdio: "ignore" }),
    );
    const { perSecond, completed } = await closedLoop(put, 64, 40 * sampleMs);
    const taken =
      cpuMs(loops.flatMap(({ pid }) => pid ?? [])) / (cores * (performance.now() - start));
    for (const loop of loops) loop.kill("SIGKILL");
    const terms = (await cluster.leader()).term - term;
    return {
      value: perSecond * (1 - failed / completed),
      details: {
        elections: [terms, "elections"],
        failed: [failed, "writes"],
        taken: [100 * taken, "%"],
      },
    };
  };
}

/** The steps that every replicated write needs: two round trips to an echo server and one `fdatasync`. */
export function latencyFloor(server: Deployment, resources: AsyncDisposableStack): Sampler {
  const file = resources.adopt(openSync(join(server.folder.path, "log"), "w"), closeSync);
  // Filled in advance like a segment of the log, so that `fdatasync` has no size to store.
  const sizeBytes = writeSync(file, Buffer.alloc(2 ** 20));
  let offset = 0;
  return async (sampleMs) => {
    using echo = await server.connect(1);
    const write = async (): Promise<void> => {
      await echo.put(0, "", smallValue);
      await echo.put(0, "", smallValue);
      offset = (offset + writeSync(file, smallValue, offset)) % sizeBytes;
      fdatasyncSync(file);
    };
    return sampleOf(await closedLoop(write, 1, sampleMs));
  };
}

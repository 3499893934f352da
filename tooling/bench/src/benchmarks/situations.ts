// Measures a cluster that starts, idles, loses its leader or lacks processor time, and the lowest latency that the machine permits.
import assert from "node:assert";
import { spawn } from "node:child_process";
import { closeSync, fdatasyncSync, openSync, writeSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Sampler } from "../benchmark.ts";
import { closedLoop, sampleOf } from "../load.ts";
import { cpuMs } from "../process-usage.ts";
import { Deployment, type System } from "../systems/system.ts";
import { Wire } from "../wire.ts";

export const smallValue: string = "v".repeat(128);
/** Beside a loaded cluster, this many take about 85 % of a core. The report has the measured share. */
const BUSY_LOOPS_PER_CORE = 7;

/** The time from empty directories to the first acknowledged write, in ms. */
export async function coldStart(system: System): Promise<Sampler> {
  return {
    async sample() {
      await using cluster = await Deployment.start(system);
      const { members } = cluster;
      // Waits for open ports first, so that the backoff of a client is not measured.
      for (const { client } of members) (await cluster.retry(() => Wire.open(client, () => true))).close();
      using store = await system.connect(members[0] ?? assert.fail(), members, 1);
      await cluster.retry(() => store.put(0, "key", smallValue));
      return performance.now() - cluster.startedAtMs;
    },
  };
}

/** The processor time of all servers without clients, in % of a core. */
export async function idle(system: System): Promise<Sampler> {
  const cluster = await Deployment.start(system);
  return {
    async sample(sampleMs, isWarmUp) {
      if (isWarmUp) {
        using store = await cluster.connect(1);
        await store.put(0, "key", smallValue);
      }
      const [start, before] = [performance.now(), cpuMs(cluster.pids)];
      await delay(7 * sampleMs);
      return (100 * (cpuMs(cluster.pids) - before)) / (performance.now() - start);
    },
    close: () => cluster[Symbol.asyncDispose](),
  };
}

/** The time from a signal to the leader until a client that was writing has its next write acknowledged, in ms. */
export async function failover(system: System, signal: "SIGKILL" | "SIGSTOP"): Promise<Sampler> {
  const cluster = await Deployment.start(system);
  return {
    async sample(sampleMs) {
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
    },
    close: () => cluster[Symbol.asyncDispose](),
  };
}

/** Writes with 64 callers while other programs take most of every core. Five samples of the default length are one minute. */
export async function starved(system: System): Promise<Sampler> {
  const cluster = await Deployment.start(system);
  return {
    async sample(sampleMs, isWarmUp) {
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
      const taken = cpuMs(loops.flatMap(({ pid }) => pid ?? [])) / (cores * (performance.now() - start));
      for (const loop of loops) loop.kill("SIGKILL");
      const terms = (await cluster.leader()).term - term;
      return {
        value: perSecond * (1 - failed / completed),
        details: { elections: [terms, "elections"], failed: [failed, "writes"], taken: [100 * taken, "%"] },
      };
    },
    close: () => cluster[Symbol.asyncDispose](),
  };
}

/** The steps that every replicated write needs: two round trips to another process and one `fdatasync`. */
export async function latencyFloor(): Promise<Sampler> {
  const server = await Deployment.start(tcpEcho, 1);
  const file = openSync(join(server.directory, "log"), "w");
  // Filled in advance like a segment of the log, so that `fdatasync` has no size to store.
  const sizeBytes = writeSync(file, Buffer.alloc(2 ** 20));
  let offset = 0;
  return {
    async sample(sampleMs) {
      using echo = await server.retry(() => server.connect(1));
      const write = async (): Promise<void> => {
        await echo.put(0, "", smallValue);
        await echo.put(0, "", smallValue);
        offset = (offset + writeSync(file, smallValue, offset)) % sizeBytes;
        fdatasyncSync(file);
      };
      return sampleOf(await closedLoop(write, 1, sampleMs));
    },
    close: () => server[Symbol.asyncDispose]().finally(() => closeSync(file)),
  };
}

const tcpEcho: System = {
  isInstalled: true,
  command: ({ client }) => [
    process.execPath,
    "--eval",
    `net.createServer({ noDelay: true }, (s) => s.on("error", () => {}).pipe(s)).listen(${client}, "127.0.0.1")`,
  ],
  status: async () => ({ isLeader: true, term: 0 }),
  async connect({ client }) {
    const wire = await Wire.open(client, ({ length }) => length === smallValue.length);
    return { put: (_caller, _key, value) => wire.ask(value), [Symbol.dispose]: () => wire.close() };
  },
};

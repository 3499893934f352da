// Measures a cluster that starts, idles, loses its leader or lacks processor time.
import assert from "node:assert";
import { spawn } from "node:child_process";
import { availableParallelism } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import { closedLoop, sampleOf } from "../load.ts";
import type { Sampler } from "../measure.ts";
import { cpuMs } from "../processes.ts";
import { Deployment, smallValue, type System } from "../systems/system.ts";
import { Wire } from "../wire.ts";

/**
 * Beside a loaded cluster, this many busy loops take about 85 % of a core. The report shows the
 * measured share.
 */
const BUSY_LOOPS_PER_CORE = 7;

/** The time from empty directories to the first acknowledged write, in ms. */
export function coldStart(system: System): Sampler {
  return async () => {
    await using cluster = await Deployment.start(system);
    const { members } = cluster;
    // Waits for open ports first, so that the backoff of a client is not measured.
    for (const { client } of members) {
      const wire = await cluster.retry(() => Wire.open(client, () => true));
      wire.close();
    }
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
    const start = performance.now();
    const before = cpuMs(cluster.pids);
    await delay(7 * sampleMs);
    return (100 * (cpuMs(cluster.pids) - before)) / (performance.now() - start);
  };
}

export interface Failure {
  /** SIGKILL closes the connections. SIGSTOP leaves them open, as a vanished machine does. */
  readonly signal: "SIGKILL" | "SIGSTOP";
  /**
   * If true, no client writes for about two seconds before the signal, at the default length of a
   * sample.
   */
  readonly isIdle: boolean;
  /** Resolves when the cluster can survive the signal. */
  readonly untilReady?: () => Promise<void>;
}

/**
 * The time from a signal to the leader until the next write is acknowledged, in ms. The leader does
 * not come back, so each sample needs new servers.
 */
export function failover(cluster: Deployment, { signal, isIdle, untilReady }: Failure): Sampler {
  return async (sampleMs) => {
    for (;;) {
      const { leader, follower, term } = await cluster.roles();
      // A client of etcd stays with its first member, so that member must survive.
      using store = await cluster.connect(1, follower);
      const put = () => store.put(0, "key", smallValue);
      await cluster.retry(put);
      // The random part puts the signal anywhere between two heartbeats.
      if (isIdle) await delay((7 + 4 * Math.random()) * sampleMs);
      else await closedLoop(put, 1, (3 + Math.random()) * sampleMs);
      await untilReady?.();
      // After an election, the signal might reach a follower.
      if ((await cluster.roles()).term !== term) continue;
      const start = performance.now();
      void cluster.signal(leader, signal);
      await firstSuccess(put);
      return performance.now() - start;
    }
  };
}

/**
 * Begins an attempt every 20 ms until one succeeds, without waiting for the earlier ones. etcd
 * loses a write that it forwards to a failed leader, and reports that only after seconds.
 */
async function firstSuccess(attempt: () => Promise<unknown>): Promise<void> {
  const outcome = Promise.withResolvers<unknown>();
  let cause: unknown;
  const begin = (): void => {
    attempt().then(outcome.resolve, (error: unknown) => {
      cause = error;
    });
  };
  const giveUp = () => outcome.reject(new Error("no write succeeded within a minute", { cause }));
  using timers = new DisposableStack();
  timers.use(setInterval(begin, 20));
  timers.use(setTimeout(giveUp, 60_000));
  begin();
  await outcome.promise;
}

/**
 * Writes with 64 callers while other programs take most of every core. Five samples of the default
 * length take one minute.
 */
export function starved(cluster: Deployment): Sampler {
  return async (sampleMs, isWarmUp) => {
    using store = await cluster.connect(64);
    const { term } = await cluster.leader();
    let failed = 0;
    const put = (caller: number) =>
      store.put(caller, `key-${caller}`, smallValue).catch(() => {
        failed += 1;
        return delay(20);
      });
    if (isWarmUp) return sampleOf(await closedLoop(put, 64, sampleMs));
    const cores = availableParallelism();
    const start = performance.now();
    // The loops end with this process, even if it is killed.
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

// Measures how a cluster behaves at startup, when idle, during failover and when starved of CPU.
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
 * This many busy loops use about 85% of a core when competing with a cluster under load. The report
 * shows the share they actually used.
 */
const BUSY_LOOPS_PER_CORE = 7;

/**
 * Measures the time from starting with empty data directories to the first acknowledged write, in
 * ms.
 */
export function coldStart(system: System): Sampler {
  return async () => {
    await using cluster = await Deployment.start(system);
    const { members } = cluster;
    // Wait for the ports to open first, so that the result doesn't include the client's reconnect
    // backoff.
    for (const { client } of members) {
      const wire = await cluster.retry(() => Wire.open(client, () => true));
      wire.close();
    }
    using store = await system.connect(members[0] ?? assert.fail(), members, 1);
    await cluster.retry(() => store.put(0, "key", smallValue));
    return performance.now() - cluster.startedAtMs;
  };
}

/**
 * Measures the servers' combined CPU usage with no clients connected, as a percentage of one core.
 */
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
  /**
   * SIGKILL closes the leader's connections. SIGSTOP leaves them open, which simulates a host that
   * suddenly disappears.
   */
  readonly signal: "SIGKILL" | "SIGSTOP";
  /**
   * Whether to leave the cluster idle before sending the signal. With the default sample length,
   * the idle period is about two seconds.
   */
  readonly isIdle: boolean;
  /** Resolves once the cluster is able to survive losing its leader. */
  readonly untilReady?: () => Promise<void>;
}

/**
 * Measures the time from signalling the leader until the next write is acknowledged, in ms. The
 * leader is never brought back, so every sample needs fresh servers.
 */
export function failover(cluster: Deployment, { signal, isIdle, untilReady }: Failure): Sampler {
  return async (sampleMs) => {
    for (;;) {
      const { leader, follower, term } = await cluster.roles();
      // Connect to a follower, because the etcd client never switches away from its first server.
      using store = await cluster.connect(1, follower);
      const put = () => store.put(0, "key", smallValue);
      await cluster.retry(put);
      // Add jitter so that the signal can land anywhere between two heartbeats.
      if (isIdle) await delay((7 + 4 * Math.random()) * sampleMs);
      else await closedLoop(put, 1, (3 + Math.random()) * sampleMs);
      await untilReady?.();
      // Start over if there has been an election, because we might otherwise signal a follower.
      if ((await cluster.roles()).term !== term) continue;
      const start = performance.now();
      void cluster.signal(leader, signal);
      await firstSuccess(put);
      return performance.now() - start;
    }
  };
}

/**
 * Starts a new attempt every 20 ms until one succeeds, without waiting for earlier attempts to
 * finish. When etcd forwards a write to a failed leader, the write is lost, and etcd takes several
 * seconds to report the error.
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
 * Writes from 64 concurrent callers while other processes use up most of every core. At the default
 * sample length, five samples take one minute.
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
    // Each loop polls its parent, so that it exits even if this process is killed.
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

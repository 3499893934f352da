// Measures what it costs to have many callers, spread over ten clients, wait for one lock. The main
// result is the leader's CPU usage while the lock stays held. `-handover` is the mean time that the
// lock then takes to pass from one waiter to the next.
import { setTimeout as delay } from "node:timers/promises";
import { locks } from "@quorate/locks";
import { type Benchmark, SAMPLE_LENGTH, type Sampler } from "../measure.ts";
import { builtCommand, quorate } from "../systems/quorate.ts";
import { connectToLeader } from "../systems/service-client.ts";
import { type Deployment, sharing } from "../systems/system.ts";
import { scaledCount } from "../workloads.ts";

/** The smaller crowd fits in the lock's queue, and the larger one doesn't. */
const [FEW, MANY] = [200, 2000];
const CLIENTS = 10;
const HANDOVERS = 100;
const ttlMs = 3000;

export function lockWaiterBenchmarks(): readonly Benchmark[] {
  const onService = sharing(quorate(builtCommand));
  return [FEW, MANY].map((waiters) => ({
    group: "lock-waiters",
    name: `lock-waiters-${waiters}`,
    unit: "% of a core",
    comparedTo: waiters === FEW ? undefined : `lock-waiters-${FEW}`,
    open: onService((servers) => waitForLock(servers, waiters)),
  }));
}

function waitForLock(servers: Deployment, waiters: number): Sampler {
  return async (sampleMs) => {
    // Use a new lock each time, because the previous sample's claims may not have expired yet.
    const name = crypto.randomUUID();
    const { leader } = await servers.roles();
    await using clients = new AsyncDisposableStack();
    const connectLocks = async () => locks(clients.use(await connectToLeader(servers)));
    const holder = await (await connectLocks()).acquire(name);
    const all = await Promise.all(Array.from({ length: CLIENTS }, connectLocks));
    const handedOver = Promise.withResolvers<void>();
    const handovers = scaledCount(HANDOVERS, sampleMs);
    let turns = 0;
    const takeTurn = async (own: (typeof all)[number]): Promise<void> => {
      const lock = await own.acquire(name, { ttlMs });
      turns += 1;
      if (turns === handovers) handedOver.resolve();
      await lock.release();
    };
    const eachClient = Array.from({ length: scaledCount(waiters / CLIENTS, sampleMs) });
    const waiting = Promise.all(all.flatMap((own) => eachClient.map(() => takeTurn(own))));
    // The remaining waiters reject when their clients close, by which time this has no effect.
    const ended = Promise.race([handedOver.promise, waiting]);
    // Each client's calls run in order, so these return once every waiter has asked for the lock.
    await Promise.all(all.map((own) => own.tryAcquire(name)));

    const cpuBeforeMs = servers.cpuMsOf(leader);
    const startMs = performance.now();
    await Promise.race([delay(SAMPLE_LENGTH * sampleMs), ended]);
    const releasedAtMs = performance.now();
    const value = (100 * (servers.cpuMsOf(leader) - cpuBeforeMs)) / (releasedAtMs - startMs);

    await Promise.all([holder.release(), ended]);
    const handover = [(performance.now() - releasedAtMs) / handovers, "ms"] as const;
    return { value, details: { handover } };
  };
}

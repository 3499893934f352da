// Measures failover in standby mode on three nodes: the time from killing the active process until
// the application answers a query again on any node.
import { setTimeout as delay } from "node:timers/promises";
import type { Benchmark } from "../measure.ts";
import { query, standby, untilSettled } from "../systems/standby.ts";
import { type Deployment, separately } from "../systems/system.ts";

/** How long the supervisor waits before it restarts the killed process. */
const RESTART_AFTER_MS = 1000;
/**
 * How often the active node renews its lock, in Git revisions that use a lock. In those revisions,
 * takeover time depends on how recent the last renewal was, so a fair comparison has to spread the
 * kills over this cycle.
 */
const RENEWAL_CYCLE_MS = 10_000 / 3;
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

export function takeoverBenchmarks(): Benchmark[] {
  const cases = [
    { name: "takeover-restarted", isRestarted: true },
    { name: "takeover-host-lost", isRestarted: false },
  ];
  return cases.map(({ name, isRestarted }) => {
    // Stepping by the golden ratio from a random start covers the cycle evenly in just a few
    // samples, whereas independent random delays could bunch up.
    let phase = Math.random();
    const open = separately(standby(), (cluster) => () => {
      phase = (phase + GOLDEN_RATIO) % 1;
      return takeOver(cluster, { killAfterMs: phase * RENEWAL_CYCLE_MS, isRestarted });
    });
    return { group: "takeover", name, unit: "ms", open };
  });
}

async function takeOver(
  cluster: Deployment,
  { killAfterMs, isRestarted }: { readonly killAfterMs: number; readonly isRestarted: boolean },
): Promise<number> {
  await untilSettled(cluster);
  await delay(killAfterMs);
  // Look up the active node after the delay, in case the role has moved in the meantime.
  const active = await untilSettled(cluster);

  const killedAtMs = performance.now();
  await cluster.signal(active, "SIGKILL");
  using supervisor = new DisposableStack();
  if (isRestarted) supervisor.use(setTimeout(() => cluster.launch(active), RESTART_AFTER_MS));
  await cluster.retry(() => Promise.any(cluster.members.map(query)));
  return performance.now() - killedAtMs;
}

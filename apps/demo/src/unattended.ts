// The unattended demo, which runs a workload, partitions or kills the leader at regular intervals,
// and then verifies the replicas.

import { setTimeout as delay } from "node:timers/promises";
import type { DemoOptions } from "./options.ts";
import type { Verdict } from "./proof.ts";
import type { Session } from "./session.ts";
import { delayUnless } from "./wait.ts";

/**
 * How long a node stays down or partitioned after the others have recovered, so that it misses some
 * writes and has to catch up.
 */
const downMs = 500;

/**
 * Runs the workload with evenly spaced faults, then verifies the replicas. The run can be ended
 * early from the dashboard.
 */
export async function runUnattended(session: Session, demo: DemoOptions): Promise<Verdict> {
  const ended = session.ending.signal;
  const startedMs = performance.now();
  const elapsedMs = (): number => performance.now() - startedMs;
  session.startLoad();
  const progress = setInterval(() => {
    const { acknowledged, open } = session.ledger;
    session.log.write(`${acknowledged} writes acknowledged, ${open.length} in flight`);
  }, 1000);
  try {
    const faults = demo.partitions + demo.kills;
    for (let fault = 1; fault <= faults; fault += 1) {
      const dueMs = (demo.seconds * 1000 * fault) / (faults + 1);
      await delayUnless(ended, dueMs - elapsedMs());
      if (ended.aborted) break;
      if (fault <= demo.partitions) await cutOffAndHeal(session);
      else await killAndRestart(session);
    }
    await delayUnless(ended, demo.seconds * 1000 - elapsedMs());
  } finally {
    clearInterval(progress);
  }
  return session.prove();
}

async function cutOffAndHeal(session: Session): Promise<void> {
  const behindId = await session.cutOffLeader();
  await delay(downMs);
  await session.heal();
  await session.catchUp(behindId);
}

async function killAndRestart(session: Session): Promise<void> {
  const dead = await session.killLeader();
  if (session.cluster.isRunning(dead)) return;
  await delay(downMs);
  await session.restart(dead);
}

/**
 * Returns the JSON report printed at the end of an unattended run. Scripts depend on its format.
 */
export function reportOf(
  demo: DemoOptions,
  verdict: Verdict,
  failoversMs: readonly number[],
): object {
  const failoverMs = median(failoversMs);
  return {
    ok: verdict.holds,
    nodes: demo.nodes,
    transport: demo.transport,
    storage: demo.storage,
    acknowledged: verdict.acknowledged,
    lost: verdict.lost,
    duplicated: verdict.duplicated,
    // The median write pause caused by killing the leader, or null if the leader was never killed.
    failover_ms: failoverMs === undefined ? null : Math.round(failoverMs),
    // Null if the replicas differ or couldn't be read.
    state_hash: verdict.stateHash ?? null,
  };
}

/**
 * Returns the median, averaging the two middle values if necessary, or undefined for an empty list.
 */
export function median(values: readonly number[]): number | undefined {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  const upper = sorted[middle];
  const lower = sorted.length % 2 === 0 ? sorted[middle - 1] : upper;
  return upper === undefined || lower === undefined ? undefined : (lower + upper) / 2;
}

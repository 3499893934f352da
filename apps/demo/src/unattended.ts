// The unattended demo: applies load, injects faults into the leader at regular intervals, and checks the replicas.

import { setTimeout as delay } from "node:timers/promises";
import type { DemoOptions } from "./options.ts";
import type { Verdict } from "./proof.ts";
import type { Session } from "./session.ts";
import { delayUnless } from "./wait.ts";

/** How long a node stays down or cut off after the others have recovered, so that it has something to catch up. */
const downMs = 500;

/** Runs the load for the asked time with the asked number of faults, or until the page ends it, then proves. */
export async function runUnattended(session: Session, demo: DemoOptions): Promise<Verdict> {
  const ended = session.ending.signal;
  const startedMs = performance.now();
  const elapsedMs = (): number => performance.now() - startedMs;
  session.startLoad();
  const progress = setInterval(() => {
    const { acknowledged, open } = session.ledger;
    session.story.tell(`${acknowledged} writes acknowledged, ${open.length} under way`);
  }, 1000);
  try {
    const faults = demo.partitions + demo.kills;
    for (let fault = 1; fault <= faults; fault += 1) {
      await delayUnless(ended, (demo.seconds * 1000 * fault) / (faults + 1) - elapsedMs());
      if (ended.aborted) break;
      await (fault <= demo.partitions ? cutOffAndHeal(session) : killAndRestart(session));
    }
    await delayUnless(ended, demo.seconds * 1000 - elapsedMs());
  } finally {
    clearInterval(progress);
  }
  return session.prove();
}

async function cutOffAndHeal(session: Session): Promise<void> {
  const lonely = await session.cutOffLeader();
  await delay(downMs);
  await session.heal();
  await session.catchUp(lonely);
}

async function killAndRestart(session: Session): Promise<void> {
  const dead = await session.killLeader();
  if (session.cluster.isRunning(dead)) return;
  await delay(downMs);
  await session.restart(dead);
}

/** Returns the JSON object that ends an unattended run; its shape is part of the published interface. */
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
    // The longest pause between acknowledged writes around a kill, the median over all kills; null without a kill.
    failover_ms: failoverMs === undefined ? null : Math.round(failoverMs),
    // Null if the replicas differ or could not be read.
    state_hash: verdict.stateHash ?? null,
  };
}

/** The middle value; of an even count the mean of the two in the middle. Undefined for none. */
export function median(values: readonly number[]): number | undefined {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  const upper = sorted[middle];
  const lower = sorted.length % 2 === 0 ? sorted[middle - 1] : upper;
  return upper === undefined || lower === undefined ? undefined : (lower + upper) / 2;
}

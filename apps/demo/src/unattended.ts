// The unattended demo: applies load, injects faults into the leader at regular intervals, and checks the replicas.

import type { DemoOptions } from "./options.ts";
import type { Verdict } from "./proof.ts";
import type { Session } from "./session.ts";
import { delay, delayUnless } from "./wait.ts";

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

// The leader's disk writes fail or hang under load. Another node takes over, and no acknowledged
// write is lost. A failing disk stops its node with a clear message. A hanging disk does not.

import { describe, expect, test } from "vitest";
import { ClusterUnderLoad } from "../../src/faults/cluster-under-load.ts";
import { failCalls, whyNoFailingCalls } from "../../src/faults/failing-calls.ts";
import { skipped } from "../../src/faults/obstacle.ts";

const obstacle = await whyNoFailingCalls();
const STALLED = '"reason":"diskStalled"';

describe("when system calls of the leader fail", () => {
  test.skipIf(obstacle).for([
    { error: "EIO", remedy: "Check the disk" },
    { error: "ENOSPC", remedy: "Free up space" },
  ] as const)(
    `it stops and says why, another leads, and nothing is lost: $error${skipped(obstacle)}`,
    async ({ error, remedy }) => {
      const load = await ClusterUnderLoad.create();
      try {
        await load.start();
        await load.acknowledgeMore(50);
        const leader = await load.observer.leader();
        const victim = load.cluster.process(leader.id);
        const heal = await failCalls(victim?.pid ?? -1, { error });
        expect(await victim?.exited).toEqual({ code: 1, signal: null });
        await heal();
        expect(victim?.output).toContain("QUORATE_STORAGE_FAILED");
        expect(victim?.output).toContain(error);
        expect(victim?.output).toContain(remedy);
        const next = await load.observer.leader(leader.term);
        expect(next.id).not.toBe(leader.id);
        await load.acknowledgeMore(50);
        await load.cluster.start(leader.id);
        expect(await load.problems()).toEqual([]);
      } finally {
        await load.close();
      }
    },
  );
});

test.skipIf(obstacle)(
  `when the leader's disk hangs, another node takes over and nothing is lost${skipped(obstacle)}`,
  async () => {
    const load = await ClusterUnderLoad.create();
    try {
      await load.start();
      await load.acknowledgeMore(50);
      const { id, output, successor } = await stallLeader(load);
      expect(output).toContain(STALLED);
      expect(successor).not.toBe(id);
      expect(load.cluster.isRunning(id)).toBe(true);
      expect(await load.problems()).toEqual([]);
    } finally {
      await load.close();
    }
  },
);

/**
 * Stalls the leader's disk until writes continue in a later term. On a busy machine, an election
 * may depose the leader before it notices the stall. The next leader is then stalled instead.
 */
async function stallLeader(load: ClusterUnderLoad, attemptsLeft = 2) {
  const { id, term } = await load.observer.leader();
  const slow = load.cluster.process(id);
  const heal = await failCalls(slow?.pid ?? -1, { delayMs: 5000 });
  await load.observer.leader(term);
  await load.acknowledgeMore(50);
  const { id: successor } = await load.observer.leader(term);
  const output = slow?.output ?? "";
  await heal();
  if (output.includes(STALLED) || attemptsLeft === 0) return { id, output, successor };
  return stallLeader(load, attemptsLeft - 1);
}

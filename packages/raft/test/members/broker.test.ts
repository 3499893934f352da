// Tests members on a broker-style transport, which routes messages by node ID and ignores
// addresses.

import { memoryDisk, memoryLogStorage, memoryNetwork, VirtualClock } from "@quorate/memory";
import { expect, onTestFinished, test, vi } from "vitest";
import { startMember } from "../support/member.ts";

/** Bootstraps a cluster with members a, b and c. */
async function bootstrap() {
  const clock = new VirtualClock();
  const network = memoryNetwork();
  const run = async (ms: number): Promise<void> => {
    for (let passedMs = 0; passedMs < ms; passedMs += 10) await clock.jump(10);
  };
  const start = async (id: string, address = id, disk = memoryDisk()) => {
    const node = await startMember({
      cluster: "app",
      id,
      members: { a: "a", b: "b", c: "c", [id]: address },
      storage: memoryLogStorage(disk),
      transport: network.transport(id),
      onEvent: () => {},
      clock,
    });
    onTestFinished(() => node.close());
    return Object.assign(node, { disk });
  };
  const [a, b, c] = [await start("a"), await start("b"), await start("c")];
  await run(1000);
  return { a, b, c, start, run };
}

test("a member's new address is recorded in the log, even if the old one still works", async () => {
  const { a, b, c, start, run } = await bootstrap();
  const [follower, other] = c.raft.currentStatus().role === "leader" ? [b, a] : [c, a];
  await follower.close();
  await start(follower.id, "elsewhere", follower.disk);
  await run(2000);
  expect(other.addresses.of(follower.id)).toEqual({ peer: "elsewhere" });
});

test("no timer is due at -Infinity, which would be reported as an endless stall", async () => {
  const schedule = vi.spyOn(VirtualClock.prototype, "schedule");
  onTestFinished(() => schedule.mockRestore());
  await bootstrap();
  expect(schedule.mock.calls.map(([dueMs]) => dueMs)).not.toContain(Number.NEGATIVE_INFINITY);
});

test("an empty node reports that it's waiting to be added until the leader adds it", async () => {
  const { a, b, c, start, run } = await bootstrap();
  const d = await start("d");
  await run(1500);
  expect(d.raft.currentStatus().isWaitingToBeAdded).toBe(true);
  expect(d.raft.explain()).toBe('Node "d" is waiting to be added to the cluster.');

  const leader = [a, b, c].find(({ raft }) => raft.currentStatus().role === "leader");
  const added = leader?.raft.changeMembership([{ type: "addLearner", id: "d" }]);
  await run(1000);
  await added;
  expect(d.raft.currentStatus().isWaitingToBeAdded).toBe(false);
});

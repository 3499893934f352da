// Operators compare `stateHash` at equal `lastApplied`, so the two must always belong together.

import { memoryDisk, memorySnapshotStore } from "@quorate/memory";
import { expect, test, vi } from "vitest";
import { Cluster, counters, hit, members, type Node } from "../support/state-cluster.ts";

function reportOf({ raft, machine }: Node): string {
  return `${machine.stateHash()} at ${raft.currentStatus().lastApplied}`;
}

test("a node that installs a snapshot reports the hash of its last applied entry", async () => {
  const cluster = new Cluster();
  for (const id of members) {
    const snapshots = { store: memorySnapshotStore(memoryDisk()), retainEntries: 0 };
    await cluster.start(id, counters, { snapshots });
  }
  await cluster.settle(cluster.node("a").call.counters.add(hit));
  await cluster.clock.run(500);
  const leader = cluster.node(cluster.leader);
  const away = cluster.node(leader.id === "c" ? "b" : "c");
  const before = reportOf(away);
  cluster.isLost = ({ from, to }) => from === away.id || to === away.id;
  await cluster.settle(leader.call.counters.add(hit));
  await cluster.clock.run(5000);
  await cluster.settle(leader.takeSnapshot());
  const during = vi.fn<() => string>(() => reportOf(away));
  away.machine.tables.subscribe({ onWrite() {}, onReplaced: during });

  cluster.isLost = () => false;
  await cluster.clock.run(2000);

  expect(during).toHaveLastReturnedWith(before);
  expect(reportOf(away)).toBe(reportOf(leader));
  await Promise.all(members.map((id) => cluster.node(id).close()));
});

// The cases of docs/deploy/application.md: members that restart on empty disks, one after the
// other or together.

import { seedsOf } from "@quorate/repo/seeds";
import { expect, test, vi } from "vitest";
import { pass, settle, startCluster } from "./support/cluster.ts";

const run = { dueAt: 1 };
const work = () => {};

test.each(seedsOf(3))("two deploys on empty disks keep data and votes (seed %i)", async (seed) => {
  const { a, all, startMember } = await startCluster(seed);
  await settle(a.locks.runOnce("job", run, work));
  for (const position of [0, 1, 2, 2, 1, 0]) {
    const { node } = all[position] ?? a;
    await settle(node.close());
    const member = await settle(startMember(node.id));
    await settle(member.node.ready());
    all[position] = member;
  }
  expect(await settle(all[0].locks.runOnce("job", run, work))).toBe(false);
  expect(all[0].node.raft.currentStatus().configuration.voters).toHaveLength(3);
});

test.each(["a", "b"] as const)(
  "when all disks but that of %s vanish, its lock aborts, and none is granted",
  async (id) => {
    const { all, startMember, [id]: survivor } = await startCluster();
    const lock = await settle(survivor.locks.acquire("x", { ttlMs: 2000 }));
    const lost = all.filter((member) => member !== survivor);
    await settle(Promise.all(lost.map(({ node }) => node.close())));
    const empty = await settle(Promise.all(lost.map(({ node }) => startMember(node.id))));
    const succeeded = vi.fn<() => void>();
    void Promise.any([
      survivor.locks.acquire("y"),
      ...empty.flatMap(({ node, locks }) => [node.ready(), locks.acquire("x")]),
    ]).then(succeeded);
    await pass(20_000);
    expect(lock.signal.aborted).toBe(true);
    expect(succeeded).not.toHaveBeenCalled();
  },
);

test("when all disks vanish, a new cluster bootstraps without the data, and tokens still grow", async () => {
  const { a, all, startMember } = await startCluster();
  await settle(a.locks.runOnce("job", run, work));
  const { token } = await settle(a.locks.acquire("x"));
  await settle(Promise.all(all.map(({ node }) => node.close())));
  const [{ locks }] = await settle(
    Promise.all([startMember("a"), startMember("b"), startMember("c")]),
  );
  expect((await settle(locks.acquire("x"))).token).toBeGreaterThan(token);
  expect(await settle(locks.runOnce("job", run, work))).toBe(true);
});

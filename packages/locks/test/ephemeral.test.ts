// Locks and jobs on nodes without disks, whose cluster is lost and bootstraps again.

import { memoryNetwork } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { expect, onTestFinished, test, vi } from "vitest";
import { locks } from "../src/index.ts";
import { pass, settle, start } from "./support/cluster.ts";

async function startCluster() {
  vi.useFakeTimers({ now: start });
  onTestFinished(() => void vi.useRealTimers());
  const network = memoryNetwork();
  const startMember = (id: string) =>
    startNode({
      cluster: "test",
      id,
      members: { a: "a", b: "b", c: "c" },
      state: { locks: locks.state },
      ephemeral: true,
      transport: () => network.transport(id),
      onEvent: () => {},
    });
  const [node, ...others] = await settle(
    Promise.all([startMember("a"), startMember("b"), startMember("c")]),
  );
  await settle(node.ready());
  const loseCluster = async () => {
    await Promise.all(others.map((other) => other.raft.close()));
    await pass(25_000);
    const [successor] = await settle(
      Promise.all([startMember("a"), startMember("b"), startMember("c")]),
    );
    return successor;
  };
  return { node, loseCluster };
}

test("a new cluster grants a lock when it is older than the lock's time to live", async () => {
  const { node } = await startCluster();
  expect(await settle(locks(node).tryAcquire("import", { ttlMs: 5000 }))).toBeUndefined();
  await settle(locks(node).acquire("import", { ttlMs: 5000 }));
  expect(Date.now() - start).toBeGreaterThanOrEqual(5000);
  expect(Date.now() - start).toBeLessThan(6000);
});

test("a job that is due in a new cluster runs when the cluster is old enough", async () => {
  const { node } = await startCluster();
  const running = locks(node).runOnce("report", { dueAt: start, ttlMs: 5000 }, () => {});
  expect(await settle(running)).toBe(true);
  expect(Date.now() - start).toBeGreaterThanOrEqual(5000);
});

test("a job that waits for a new cluster does not start after close()", async () => {
  const { node } = await startCluster();
  const running = locks(node).runOnce("report", { dueAt: start, ttlMs: 8000 }, () => {});
  await pass(100);
  await settle(node.close());
  expect(await running).toBe(false);
  expect(Date.now() - start).toBeLessThan(5000);
});

test("the holder of a lost cluster ends before the next one begins, with a higher token", async () => {
  const { node, loseCluster } = await startCluster();
  const ttlMs = 50_000;
  const old = await settle(locks(node).acquire("import", { ttlMs }));
  await pass(1000);
  const successor = await loseCluster();
  await settle(successor.ready());
  await pass(1000);
  expect(old.signal.reason).toMatchObject({ code: "QUORATE_CLUSTER_CHANGED" });
  const next = await settle(locks(successor).acquire("import", { ttlMs }));
  expect(next.token).toBeGreaterThan(old.token);
});

// A command that stops its process must not go on to stop each following leader.

import { expect, test } from "vitest";
import { Cluster, type Id, ids } from "../../src/deploys/cluster.ts";

const abandoned = { code: "QUORATE_POISON_COMMAND", outcome: "none" };

async function expectRecovery(cluster: Cluster): Promise<void> {
  await cluster.restartAll("faulty");
  for (const id of ids) await cluster.member(id).call("command", "charge", id);
  expect(await cluster.member("a").call("read", "all")).toMatchObject({ calls: 3 });
}

/**
 * Sends an endless loop from c to the leader a. On a busy machine, an election may come first, and
 * the loop may stop its own caller. That cluster shows nothing, so a new cluster replaces it.
 */
async function loopOnLeader(): Promise<{ cluster: Cluster; end: Promise<unknown> }> {
  const cluster = await Cluster.start("faulty");
  await cluster.elect("a");
  const call = cluster.member("c").call("command", "loop");
  const end = call.catch((error: unknown) => error);
  const looping = () => ids.filter((id) => cluster.member(id).output.includes("looping"));
  await expect.poll(looping).not.toEqual([]);
  if (looping().includes("a")) return { cluster, end };
  await Promise.all(ids.map((id) => cluster.member(id).kill()));
  return loopOnLeader();
}

test("an endless loop stops one node, and its caller gets QUORATE_POISON_COMMAND", async () => {
  const { cluster, end } = await loopOnLeader();

  expect(await end).toMatchObject(abandoned);

  for (const id of ["b", "c"] as const) {
    expect(await cluster.member(id).call("read", "all")).toMatchObject({ calls: 0 });
  }
  await expectRecovery(cluster);
  expect(cluster.deaths).toEqual([]);
});

test("a command that exhausts the heap stops at most two nodes, which restart", async () => {
  const cluster = await Cluster.start("faulty", { flags: ["--max-old-space-size=64"] });
  await cluster.elect("a");
  const progress = { isOver: false };
  const call = cluster.member("c").call("command", "exhaust");
  const end = call.catch((error: unknown) => error).finally(() => (progress.isOver = true));

  // Like a supervisor, this restarts every member that has died.
  const restarts: Promise<void>[] = [];
  const supervise = () => {
    const dead: Id[] = ids.filter((id) => cluster.member(id).hasDied);
    restarts.push(...dead.map((id) => cluster.launch(id, "faulty")));
    return progress.isOver;
  };
  await expect.poll(supervise).toBe(true);
  await Promise.allSettled(restarts);

  // If the caller's member was one of the leaders, the call has ended with its process.
  const ended = { message: expect.stringContaining("heap out of memory") };
  expect(await end).toMatchObject(cluster.deaths.includes("c") ? ended : abandoned);
  await expectRecovery(cluster);
  // On a busy machine, an election may depose a before the call arrives. So any member may die.
  expect(cluster.deaths.length).toBeOneOf([1, 2]);
});

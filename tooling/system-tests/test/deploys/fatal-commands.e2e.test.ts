// Tests that a command that hangs or crashes one leader doesn't take down every node in turn. The
// client uses its default timeout, so it keeps retrying the command on each new leader.

import { connect } from "@quorate/client";
import { findFreePorts } from "@quorate/testkit/ports";
import { rejectionOf } from "@quorate/testkit/rejection";
import { expect, onTestFinished, test } from "vitest";
import { Cluster, type Id, ids } from "../../src/deploys/cluster.ts";
import type { releases } from "../../src/deploys/releases.ts";

async function start() {
  const cluster = await Cluster.start("faulty", { flags: ["--max-old-space-size=64"] });
  const ports = await findFreePorts(ids.length);
  const serve = (id: Id) => cluster.member(id).call("serve", ports[ids.indexOf(id)] ?? 0);
  await Promise.all(ids.map(serve));
  const endpoints = ports.map((port) => `tcp://127.0.0.1:${port}`);
  const client = connect<{ app: typeof releases.faulty }>({ endpoints });
  onTestFinished(() => client.close());
  await client.call.app.charge("first");
  return { cluster, serve, app: client.call.app };
}

async function expectRecovery(cluster: Cluster, calls: number): Promise<void> {
  await cluster.restartAll("faulty");
  for (const id of ids) await cluster.member(id).call("command", "charge", id);
  expect(await cluster.member("a").call("read", "all")).toMatchObject({ calls: calls + 3 });
}

test.each(["loop", "block"] as const)("an endless %s only hangs one node", async (command) => {
  const { cluster, app } = await start();

  const error = await rejectionOf(app[command]());

  expect(error).toMatchObject({ code: "QUORATE_POISON_COMMAND", outcome: "none" });
  // This needs a majority, so it proves that the other two nodes are still working.
  await app.charge("second");
  expect(cluster.deaths).toEqual([]);
  await expectRecovery(cluster, 2);
});

test("a command that exhausts the heap crashes at most three processes", async () => {
  const { cluster, serve, app } = await start();
  const progress = { isOver: false };
  const end = rejectionOf(app.exhaust()).finally(() => (progress.isOver = true));

  // Like a supervisor, this restarts every member that has died.
  const restarts: Promise<void>[] = [];
  const supervise = () => {
    const dead = ids.filter((id) => cluster.member(id).hasDied);
    restarts.push(...dead.map((id) => cluster.launch(id, "faulty").then(() => serve(id))));
    return progress.isOver;
  };
  await expect.poll(supervise).toBe(true);
  await Promise.allSettled(restarts);

  // On a busy host, the retry may hit its time limit before it runs out of memory.
  const timedOut = expect.objectContaining({ outcome: "unknown" });
  const poison = expect.objectContaining({ code: "QUORATE_POISON_COMMAND" });
  expect(await end).toBeOneOf([timedOut, poison]);
  expect(cluster.deaths.length).toBeOneOf([1, 2, 3]);
  await expectRecovery(cluster, 1);
});

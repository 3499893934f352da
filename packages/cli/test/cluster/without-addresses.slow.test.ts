// The commands on a cluster whose members advertise no HTTP address.

import { MemoryCluster } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";

async function startCluster() {
  const cluster = new MemoryCluster(3);
  cluster.listsHttp = false;
  await Promise.all(cluster.ids.map((id) => cluster.startNode(id)));
  const leader = await cluster.leader();
  const followers = cluster.ids.filter((id) => id !== leader);
  const ask = (argv: readonly string[], ids: readonly string[]) => {
    const env = { QUORATE_ENDPOINTS: ids.map((id) => `http://${id}.test`).join(",") };
    return run(argv, {}, { env, fetch: (url, init) => cluster.fetch(url, init ?? {}) });
  };
  return { leader, followers, ask, cluster, [Symbol.asyncDispose]: () => stop(cluster) };
}

function stop(cluster: MemoryCluster): Promise<void> {
  return cluster[Symbol.asyncDispose]();
}

test("status and doctor confirm the leader through the endpoints", async () => {
  await using running = await startCluster();
  const { ask, cluster } = running;

  const status = await ask(["status"], cluster.ids);
  const doctor = await ask(["doctor"], cluster.ids);

  expect(status.exitCode).toBe(0);
  expect(status.stdout).toMatch(/\.test +LEADER/);
  expect(doctor.stdout).toContain("is the leader and is responding");
  expect(status.stderr + doctor.stdout).not.toContain("HTTP address");
});

test("one endpoint confirms the leader, and the leader reports on the others", async () => {
  await using running = await startCluster();
  const { ask, cluster } = running;

  for (const id of cluster.ids) {
    const status = await ask(["status"], [id]);
    const doctor = await ask(["doctor"], [id]);

    expect(status.exitCode).toBe(0);
    expect(status.stdout).toMatch(/^n\d .* LEADER/m);
    expect(status.stdout.match(/^n\d/gm)?.toSorted()).toEqual(cluster.ids);
    expect((await ask(["members", "list"], [id])).stdout).toContain("3 voters");
    expect(doctor.stdout).not.toMatch(/HTTP address (unknown|is known)/);
    expect(doctor.stdout).toMatch(/"n\d" is the leader and is responding/);
  }
});

test("through a follower alone, doctor finds the other follower dead", async () => {
  await using running = await startCluster();
  const [viewer = "", dead = ""] = running.followers;
  await running.cluster.stopNode(dead);

  await expect
    .poll(async () => (await running.ask(["doctor"], [viewer])).stdout)
    .toContain(`Cause (on ${dead}): the node isn't responding to the leader`);
});

test("without a leader, doctor does not call voters without an address down", async () => {
  await using running = await startCluster();
  await running.cluster.stopNode("n2");
  await running.cluster.stopNode("n3");

  const doctor = await running.ask(["doctor"], ["n1"]);

  expect(doctor.exitCode).toBe(3);
  expect(doctor.stdout).toContain("No HTTP address is known for n2, n3");
});

test("members list and the leader commands find the leader among the endpoints", async () => {
  await using running = await startCluster();
  const { ask, leader, followers } = running;

  const list = await ask(["members", "list"], [...followers, leader]);
  const show = await ask(["leader", "show"], [...followers, leader]);
  const transfer = await ask(["leader", "transfer"], [...followers, leader]);

  expect(list).toMatchObject({ exitCode: 0, stdout: expect.stringContaining("3 voters") });
  expect(show.stdout).toContain(`(http://${leader}.test)`);
  expect(transfer).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(/^n\d is the leader/),
  });
});

// Tests a cluster of real processes from bootstrap to shutdown, including its exit codes. The tests
// share one cluster and must run in order, because the last one stops it.
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { ask, others, startCluster, type TestCluster, transports } from "./harness.ts";

describe.each(transports)("three processes over %s", (transport) => {
  const cleanUp = new AsyncDisposableStack();
  let running: TestCluster;

  beforeAll(async () => {
    running = await startCluster(3, transport, (close) => cleanUp.defer(close));
  });
  afterAll(() => cleanUp.disposeAsync());

  test("bootstrap a cluster with one leader that all agree on", async () => {
    const { cluster, observer } = running;
    const leader = await observer.leader();
    await observer.settled(1);
    const statuses = await observer.statuses();
    expect([...statuses.values()].map(({ leader: known }) => known?.id)).toEqual([
      leader.id,
      leader.id,
      leader.id,
    ]);
    expect(leader.members.map(({ id }) => id).toSorted()).toEqual(["n1", "n2", "n3"]);
    expect(cluster.members).toHaveLength(3);
  });

  test("take writes and reads through each node, which redirects to the leader on request", async () => {
    const { cluster, observer } = running;
    const leader = await observer.leader();
    for (const id of others(cluster, leader.id)) {
      await observer.applied(1, [id]);
      const { url } = cluster.member(id);
      const rejected = await ask(url, "/v1/counters/hits/increments", {
        method: "POST",
        body: { by: 2 },
        headers: { prefer: "redirect" },
      });
      expect(rejected.status).toBe(307);
      expect(rejected.headers.get("raft-leader")).toBe(leader.id);
      expect(rejected.headers.get("location")).toBe(
        `${cluster.member(leader.id).url}/v1/counters/hits/increments`,
      );
      const forwarded = await ask(url, "/v1/counters/hits/increments", {
        method: "POST",
        body: { by: 2 },
      });
      expect(forwarded.status).toBe(200);
      const read = await fetch(`${url}/v1/counters/hits`);
      expect(await read.json()).toMatchObject({ name: "hits" });
      const withQuery = "/v1/counters/hits?max_wait_ms=5000";
      const redirected = await ask(url, withQuery, { headers: { prefer: "redirect" } });
      expect(redirected.headers.get("location")).toBe(cluster.member(leader.id).url + withQuery);
    }
    const total = await ask(cluster.member(leader.id).url, "/v1/counters/hits");
    expect(total.body).toMatchObject({ name: "hits", value: 4 });
  });

  test("serve stale reads from any node, with the position of its state", async () => {
    const { cluster, observer, client } = running;
    const { revision: index } = await client.call.registers.set({
      key: "greeting",
      value: { text: "hello" },
    });
    await observer.settled(index);
    for (const { url } of cluster.members) {
      const read = await ask(url, "/v1/registers/greeting?consistency=stale");
      expect(read.body).toMatchObject({ key: "greeting", value: { text: "hello" } });
      expect(read.headers.get("raft-consistency")).toBe("stale");
    }
  });

  test("end with exit code 0 on SIGTERM, leader last or first", async () => {
    const { cluster } = running;
    const processes = cluster.members.flatMap(({ id }) => cluster.process(id) ?? []);
    await Promise.all(cluster.members.map(({ id }) => cluster.kill(id, "SIGTERM")));
    const statuses = await Promise.all(processes.map((node) => node.exited));
    expect(statuses).toEqual([
      { code: 0, signal: null },
      { code: 0, signal: null },
      { code: 0, signal: null },
    ]);
  });
});

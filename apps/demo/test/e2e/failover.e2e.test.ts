// The leader of a cluster of real processes is killed or paused. Every acknowledged write must
// remain, and take effect exactly once.
import { describe, expect, test } from "vitest";
import { Ledger } from "../../src/ledger.ts";
import { proveReplicas } from "../../src/replicas.ts";
import { until } from "../../src/wait.ts";
import { Workload } from "../../src/workload.ts";
import { ask, deepTransports, others, startCluster, transports } from "./harness.ts";

describe.each(transports)("over %s, when the leader is killed", (transport) => {
  test("a retry with the same Idempotency-Key gets the first response from the next leader and has no second effect", async () => {
    const { cluster, observer, client } = await startCluster(3, transport);
    const first = await observer.leader();
    const request = { method: "POST", body: { by: 5 }, headers: { "idempotency-key": "order-1" } };
    const path = "/v1/counters/orders/increments";
    const before = await ask(cluster.member(first.id).url, path, request);
    await cluster.kill(first.id);
    const next = await observer.leader(first.term);
    const url = cluster.member(next.id).url;
    await client.call.counters.add({ name: "orders", by: 1 });
    const again = await ask(url, path, request);
    expect(again.headers.get("idempotency-replayed")).toBe("true");
    expect(again.body).toEqual(before.body);
    const reused = await ask(url, path, { ...request, body: { by: 6 } });
    expect(reused).toMatchObject({
      status: 422,
      body: { code: "QUORATE_KEY_REUSED", outcome: "none" },
    });
    await expect(client.read.counters.get("orders")).resolves.toBe(6);
  });
});

describe.each(transports)("over %s, when the leader is asked to end", (transport) => {
  test("it ends with exit code 0, another one leads, and nothing is lost", async () => {
    const { cluster, observer, client } = await startCluster(3, transport);
    await client.call.counters.add({ name: "hits", by: 1 });
    const first = await observer.leader();
    const leaving = cluster.process(first.id);
    await cluster.kill(first.id, "SIGTERM");
    expect(await leaving?.exited).toEqual({ code: 0, signal: null });
    await observer.leader(first.term);
    await expect(client.call.counters.add({ name: "hits", by: 1 })).resolves.toBe(2);
  });
});

describe.each(deepTransports)("over %s, when nodes are killed under load", (transport) => {
  test("any two keep acknowledging writes, and nothing is lost even if all three die at once", async () => {
    const { cluster, observer } = await startCluster(3, transport);
    const ledger = new Ledger();
    const load = { endpoints: cluster.urls, ledger, workers: 8, writesPerSecond: 400 };
    const workload = new Workload(load);
    const moreWrites = (what: string) => {
      const goal = ledger.acknowledged + 5 * load.workers;
      return until({ what, withinMs: 60_000 }, () => ledger.acknowledged >= goal || undefined);
    };
    const leader = await observer.leader();
    for (const id of [...others(cluster, leader.id), leader.id]) {
      cluster.pause(id);
      await moreWrites(`writes while ${id} is paused`);
      await cluster.kill(id);
      await moreWrites(`writes while ${id} is dead`);
      await cluster.start(id);
      await observer.applied(ledger.lastIndex, [id]);
    }
    await until(
      { what: "200 writes", withinMs: 20_000 },
      () => ledger.acknowledged >= 200 || undefined,
    );
    await Promise.all(cluster.members.map(({ id }) => cluster.kill(id)));
    await cluster.startAll();
    await observer.leader();
    await workload.stop(20_000);
    expect((await proveReplicas(cluster, ledger)).problems).toEqual([]);
  });
});

describe.each(transports)("over %s, when the leader is stopped in its tracks", (transport) => {
  test("another one leads, and the old one serves no old value when it wakes", async () => {
    const { cluster, observer, client } = await startCluster(3, transport);
    await client.call.registers.set({ key: "x", value: "old" });
    const asleep = await observer.leader();
    cluster.pause(asleep.id);
    const pausedAtMs = performance.now();
    const next = await observer.leader(asleep.term);
    expect(next.id).not.toBe(asleep.id);
    await client.call.registers.set({ key: "x", value: "new" });
    // These requests wait in the sockets of the paused node. When it resumes, it reads them
    // before any message from its peers.
    const { url } = cluster.member(asleep.id);
    const reads = Array.from({ length: 20 }, () => ask(url, "/v1/registers/x"));
    await until({ what: "a sleep of 2 s", withinMs: 10_000 }, async () => {
      const { term } = await observer.leader();
      return term > asleep.term && performance.now() - pausedAtMs >= 2000 ? true : undefined;
    });
    cluster.resume(asleep.id);
    const responses = await Promise.all(reads);
    expect(responses.filter(({ body }) => body["value"] === "old")).toEqual([]);
    expect(
      responses.filter(({ status, body }) => status === 200 && body["value"] !== "new"),
    ).toEqual([]);
    const { lastApplied } = await observer.leader(asleep.term);
    await observer.applied(lastApplied, [asleep.id]);
  });
});

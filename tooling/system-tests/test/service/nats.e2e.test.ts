// Three processes communicate only through a NATS broker. The leader or the broker fails, and no
// acknowledged write may be lost.
import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import {
  Cluster,
  Ledger,
  Observer,
  proveReplicas,
  testedCommand,
  Workload,
} from "@quorate/demo/fixtures";
import { until } from "@quorate/demo/wait";
import { assert, expect, onTestFinished, test } from "vitest";

const withinMs = 30_000;

/** Prepares a cluster with its own broker, but starts no node. */
async function prepareNatsCluster() {
  const cluster = await Cluster.create({
    command: testedCommand,
    nodes: 3,
    transport: "nats",
    storage: "file",
  });
  onTestFinished(() => cluster.close());
  assert(cluster.broker !== undefined);
  return { broker: cluster.broker, cluster, observer: new Observer(cluster) };
}

test("over NATS, a killed leader and a killed broker cost no acknowledged write", async () => {
  const { broker, cluster, observer } = await prepareNatsCluster();
  await cluster.startAll();
  await observer.leader();
  const ledger = new Ledger();
  const workload = new Workload({
    endpoints: cluster.urls,
    ledger,
    workers: 4,
    writesPerSecond: 200,
  });
  const moreWrites = (count: number) => {
    const target = ledger.acknowledged + count;
    return until({ what: `${count} more writes`, withinMs }, () =>
      ledger.acknowledged >= target ? true : undefined,
    );
  };
  await moreWrites(50);
  const dead = await observer.leader();
  await cluster.kill(dead.id);
  await observer.leader(dead.term);
  await moreWrites(50);
  await cluster.start(dead.id);
  await broker.kill();
  await until({ what: "a cluster without a leader", withinMs }, async () => {
    const statuses = [...(await observer.statuses()).values()];
    return statuses.every((status) => status?.leader === null) ? true : undefined;
  });
  await broker.restart();
  await observer.leader();
  await moreWrites(50);
  await observer.applied(ledger.lastIndex, [dead.id]);
  await workload.stop(withinMs);
  expect((await proveReplicas(cluster, ledger)).problems).toEqual([]);
});

test("over NATS, a broker that is paused and resumed under load costs no acknowledged write", async () => {
  const { broker, cluster, observer } = await prepareNatsCluster();
  await cluster.startAll();
  await observer.leader();
  const ledger = new Ledger();
  const workload = new Workload({
    endpoints: cluster.urls,
    ledger,
    workers: 4,
    writesPerSecond: 200,
  });
  const moreWrites = (count: number) => {
    const target = ledger.acknowledged + count;
    return until({ what: `${count} more writes`, withinMs }, () =>
      ledger.acknowledged >= target ? true : undefined,
    );
  };
  await moreWrites(50);
  for (let round = 0; round < 2; round += 1) {
    await broker.pause();
    await until({ what: "a cluster without a leader", withinMs }, async () => {
      const statuses = [...(await observer.statuses()).values()];
      return statuses.every((status) => status?.leader === null) ? true : undefined;
    });
    broker.resume();
    await observer.leader();
    await moreWrites(50);
  }
  await workload.stop(withinMs);
  await observer.applied(
    ledger.lastIndex,
    cluster.members.map(({ id }) => id),
  );
  expect((await proveReplicas(cluster, ledger)).problems).toEqual([]);
});

test("nodes that start before the broker bootstrap the cluster when it comes", async () => {
  const { broker, cluster, observer } = await prepareNatsCluster();
  await broker.kill();
  await cluster.startAll();
  await broker.restart();
  await observer.leader();
  const client = connect<ServiceState>({ endpoints: cluster.urls, timeoutMs: withinMs });
  onTestFinished(() => client.close());
  await expect(client.call.counters.add({ name: "hits", by: 1 })).resolves.toBe(1);
});

// One failover of the service in three processes, under load.
import { expect } from "vitest";
import { Ledger } from "../src/ledger.ts";
import { proveReplicas } from "../src/replicas.ts";
import { until } from "../src/wait.ts";
import { Workload } from "../src/workload.ts";
import { startCluster, type TransportName } from "./e2e/harness.ts";

/** Kills the leader and restarts it. Returns the problems that the proof finds afterwards. */
export async function killLeader(transport: TransportName): Promise<readonly unknown[]> {
  const { cluster, observer } = await startCluster(3, transport);
  const ledger = new Ledger();
  const workload = new Workload({
    endpoints: cluster.urls,
    ledger,
    workers: 4,
    writesPerSecond: 200,
  });
  await until({ what: "50 writes", withinMs: 20_000 }, () =>
    ledger.acknowledged >= 50 ? true : undefined,
  );
  const dead = await observer.leader();
  await cluster.kill(dead.id);
  const next = await observer.leader(dead.term);
  expect(next.id).not.toBe(dead.id);
  const { acknowledged } = ledger;
  await until({ what: "50 more writes", withinMs: 20_000 }, () =>
    ledger.acknowledged >= acknowledged + 50 ? true : undefined,
  );
  await cluster.start(dead.id);
  await observer.applied(ledger.lastIndex, [dead.id]);
  await workload.stop(20_000);
  const { problems } = await proveReplicas(cluster, ledger);
  return problems;
}

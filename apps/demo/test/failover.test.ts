// The service runs in three processes, and its leader is killed. e2e/ has further faults.
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, describe, expect, test } from "vitest";
import { Ledger } from "../src/ledger.ts";
import { proveReplicas } from "../src/replicas.ts";
import { until } from "../src/wait.ts";
import { Workload } from "../src/workload.ts";
import { allTransports, startCluster } from "./e2e/harness.ts";

describe.each(allTransports)("over %s, when the leader is killed", (transport) => {
  if (transport === "nats") beforeEach(skipWithoutNatsServer);

  test("another one leads, nothing is lost, and the dead node catches up when it is back", async () => {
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
    expect((await proveReplicas(cluster, ledger)).problems).toEqual([]);
  });
});

// All these options are optional, so the compiler cannot notice that one is lost on its way.

import { memorySnapshotStore } from "@quorate/memory";
import { RaftNode } from "@quorate/raft";
import { sharedOptions } from "@quorate/raft/internal";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { nodeOptions } from "../src/options.ts";
import { checkWorkerOptions } from "../src/worker/options.ts";
import { Cluster, counters } from "./support/state-cluster.ts";
import { ThreadedCluster } from "./support/threads.ts";

describe.each([
  ["without a worker", Cluster],
  ["with a worker", ThreadedCluster],
])("%s", (_, AnyCluster) => {
  async function receivedByRaft(options: object): Promise<unknown> {
    const start = vi.spyOn(RaftNode, "start").mockRejectedValue(new Error("reached Raft"));
    onTestFinished(() => start.mockRestore());
    await expect(new AnyCluster().start("a", counters, options)).rejects.toThrow("reached Raft");
    return start.mock.lastCall?.[0];
  }

  test("Raft receives its options", async () => {
    const options = {
      cluster: "shop",
      voters: 5,
      bootstrapUntil: "2027-01-15T12:00Z",
      archiveIntervalMs: 200,
      archiveRetentionMs: 2000,
      raft: { heartbeatMs: 20 },
      limits: { maxCommandBytes: 10_000 },
    };
    expect(await receivedByRaft(options)).toMatchObject(options);
  });

  test("Raft receives an option that this package does not name", async () => {
    addFutureRow(sharedOptions);
    addFutureRow(nodeOptions);
    expect(await receivedByRaft({ future: 7 })).toMatchObject({ future: 7 });
  });

  test("Raft receives an option for snapshots that this package does not name", async () => {
    addFutureRow(sharedOptions.snapshots.group);
    const snapshots = { store: memorySnapshotStore(), future: 7 };
    expect(await receivedByRaft({ snapshots })).toMatchObject({ snapshots: { future: 7 } });
  });
});

test("a new option that a worker cannot receive is rejected by its name", () => {
  addFutureRow(sharedOptions);
  const storage = { module: import.meta.url, export: "stores" };
  expect(() => checkWorkerOptions({ storage, future() {} })).toThrow("future must be plain data");
});

function addFutureRow(table: object = {}): void {
  Reflect.set(table, "future", { check: () => undefined });
  onTestFinished(() => void Reflect.deleteProperty(table, "future"));
}

// The binary protocol against real processes. Each acknowledged write must survive the death of the
// leader, and take effect exactly once.
import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import { expect, onTestFinished, test } from "vitest";
import { startCluster, transports } from "./harness.ts";

const writers = 32;
const writesEach = 20;

test.each(transports)(
  "over %s, with the leader killed twice in the middle of pipelined writes, every write takes effect exactly once",
  async (transport) => {
    const { cluster, observer } = await startCluster(3, transport);
    const endpoints = cluster.members.map(({ clientUrl }) => clientUrl);
    const client = connect<ServiceState>({ endpoints, timeoutMs: 30_000 });
    onTestFinished(() => client.close());
    const values: number[] = [];
    const kills = [writers * 4, writers * 12];
    let killing: Promise<void> = Promise.resolve();
    const killLeader = async (): Promise<void> => {
      const { id: leader } = await observer.leader();
      await cluster.kill(leader);
      await cluster.start(leader);
    };
    const write = async (): Promise<void> => {
      for (let each = 0; each < writesEach; each += 1) {
        values.push(await client.call.counters.add({ name: "hits", by: 1 }));
        if (kills.includes(values.length)) killing = killing.then(killLeader);
      }
    };
    await Promise.all(Array.from({ length: writers }, write));
    await killing;
    const total = writers * writesEach;
    expect(values.toSorted((a, b) => a - b)).toEqual(
      Array.from({ length: total }, (_, each) => each + 1),
    );
    await expect(client.read.counters.get("hits")).resolves.toBe(total);
    const overHttp = connect<ServiceState>({ endpoints: cluster.urls, timeoutMs: 30_000 });
    onTestFinished(() => overHttp.close());
    await expect(overHttp.read.counters.get("hits")).resolves.toBe(total);
  },
);

test.each(transports)(
  "over %s, a watch goes on while the leader is killed, and ends with the latest value",
  async (transport) => {
    const { cluster, observer } = await startCluster(3, transport);
    const endpoints = cluster.members.map(({ clientUrl }) => clientUrl);
    const client = connect<ServiceState>({ endpoints, timeoutMs: 30_000 });
    onTestFinished(() => client.close());
    const seen: number[] = [];
    const watching = (async () => {
      for await (const value of client.watch.counters.get("hits")) {
        seen.push(value ?? 0);
        if (value === 50) return;
      }
    })();
    for (let each = 1; each <= 50; each += 1) {
      if (each === 25) await cluster.kill((await observer.leader()).id);
      await client.call.counters.add({ name: "hits", by: 1 });
    }
    await watching;
    expect(seen).toEqual(seen.toSorted((a, b) => a - b));
    expect(new Set(seen).size).toBe(seen.length);
  },
);

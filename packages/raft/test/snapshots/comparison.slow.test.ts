// Tests that the leader reports nodes whose states have diverged, without stopping any of them.
import { memoryDisk } from "@quorate/memory";
import { describe, expect, test, vi } from "vitest";
import { word } from "../support/cluster.ts";
import { SumCluster, type SumMachine } from "../support/sums.ts";

const DIFFER = "QUORATE_SNAPSHOTS_DIFFER";
const NOT_COMPARED = "QUORATE_SNAPSHOTS_NOT_COMPARED";
const MiB = 2 ** 20;
const withoutStore = { snapshots: undefined as never };

async function codesOfLeader(cluster: SumCluster): Promise<readonly string[]> {
  const { conditions } = cluster.node(await cluster.elect()).currentStatus();
  return conditions.map(({ code }) => code);
}

async function startWith(changes: (machine: SumMachine) => Partial<SumMachine>, options = {}) {
  const cluster = new SumCluster();
  return cluster.startAll((id) => {
    const machine = cluster.machine(id);
    return { stateMachine: { ...machine, ...changes(machine) }, ...options };
  });
}

describe("a difference", () => {
  test("is logged once with its index, nodes and causes, and writes continue", async () => {
    const warn = vi.fn<(fields: object, line: string) => void>();
    const logger = { debug() {}, info() {}, warn, error() {} };
    const cluster = await new SumCluster().startAll(() => ({ logger }));
    cluster.amount = (id) => (id === "n2" ? 2 : 1);
    await cluster.write(3);
    await cluster.clock.run(20_000);
    await cluster.write(1);

    expect(logger.warn).toHaveBeenCalledOnce();
    const line = logger.warn.mock.lastCall?.[1];
    expect(line).toMatch(/SNAPSHOTS_DIFFER.*index 4.*diverged.*same state in different ways/);
    expect(line).toContain("n1, n3: 1 bytes");
    expect(line).toContain("n2: 1 bytes");
    expect(cluster.sums).toEqual([4, 8, 4]);
  });

  test("is reported within ten seconds while another node is down", async () => {
    const cluster = await new SumCluster().startAll();
    const { leaderId, follower } = await cluster.roles();
    await cluster.clock.run(1100);
    await follower.close({ timeoutMs: 0 });
    cluster.files.set(leaderId, 7);
    await cluster.clock.run(9000);
    expect(await codesOfLeader(cluster)).toContain(DIFFER);
  });

  test("between the initial states is reported", async () => {
    const cluster = new SumCluster();
    cluster.files.set("n3", 5);
    await cluster.startAll();
    await cluster.clock.run(1100);
    expect(await codesOfLeader(cluster)).toEqual([DIFFER]);
  });

  test("caused by restarting without a snapshot store is reported", async () => {
    const cluster = await new SumCluster().startAll(() => withoutStore);
    await cluster.write(10);
    await cluster.start("n1", withoutStore);
    await cluster.clock.run(7000);
    expect(cluster.sums).toEqual([20, 10, 10]);
    expect(await codesOfLeader(cluster)).toEqual([DIFFER]);
  });

  test("stays reported while the diverged node is down, until it gets a new disk", async () => {
    const cluster = await new SumCluster().startAll();
    const { followerId, follower } = await cluster.roles();
    cluster.files.set(followerId, 7);
    await cluster.clock.run(1100);
    await follower.close({ timeoutMs: 0 });
    await cluster.clock.run(10_000);
    expect(await codesOfLeader(cluster)).toContain(DIFFER);

    cluster.disks.set(followerId, memoryDisk());
    await cluster.start(followerId);
    await cluster.clock.run(10_000);
    expect(await codesOfLeader(cluster)).toEqual([]);
  });

  test("is reported again by the next leader", async () => {
    const cluster = await new SumCluster().startAll();
    const { leader, followerId } = await cluster.roles();
    cluster.files.set(followerId, 7);
    await cluster.clock.run(1100);
    await cluster.clock.settle(leader.transferLeadership(followerId));
    await cluster.clock.run(1100);
    expect(leader.currentStatus().conditions).toEqual([]);
    expect(await codesOfLeader(cluster)).toEqual([DIFFER]);
  });
});

test("a comparison request that arrives after later commands isn't a false alarm", async () => {
  const cluster = new SumCluster();
  const { clock } = cluster;
  await cluster.startAll((id) => {
    const transport = cluster.network.transport(id);
    const send = transport.send.bind(transport);
    vi.spyOn(transport, "send").mockImplementation((message) => {
      if (message.type === "callRequest") clock.schedule(clock.now() + 500, () => send(message));
      else send(message);
    });
    return { transport };
  });
  await clock.run(1100);
  await cluster.write(1);
  await clock.run(1000);
  expect(cluster.eventsWith(DIFFER)).toEqual([]);
});

describe.each([false, true])("under constant writes with zeroCopy %s", (zeroCopy) => {
  /** Slows down `apply` so that it gets large batches, which the comparison has to split. */
  async function runBusyCluster(initialSumOfN2: number) {
    const cluster = new SumCluster();
    const { clock } = cluster;
    const indexesAtN1: number[] = [];
    cluster.files.set("n2", initialSumOfN2);
    await cluster.startAll((id) => {
      const machine = cluster.machine(id);
      const apply: SumMachine["apply"] = async (commands) => {
        // Any call to the node first applies pending entries, such as the rest of a split batch.
        void cluster.node(id).query("all", { consistency: "stale" });
        if (id === "n1") indexesAtN1.push(...commands.map(({ index }) => index));
        const endMs = clock.now() + (zeroCopy ? 70 : 13);
        await new Promise<void>((resolve) => clock.schedule(endMs, resolve));
        return machine.apply(commands);
      };
      return { stateMachine: { ...machine, apply, zeroCopy } };
    });
    const { leader } = await cluster.roles();
    for (let count = 0; count < 150; count += 1) {
      void leader.propose(word("+"));
      await clock.run(10);
    }
    await clock.run(1000);
    return { cluster, indexesAtN1 };
  }

  test("equal states aren't reported, and commands are applied in order", async () => {
    const { cluster, indexesAtN1 } = await runBusyCluster(0);
    expect(cluster.eventsWith(DIFFER)).toEqual([]);
    expect(indexesAtN1).toEqual(Array.from({ length: 150 }, (_, position) => position + 2));
  });

  test("a difference is found by the first comparison", async () => {
    const { cluster } = await runBusyCluster(1);
    expect(cluster.eventsWith(DIFFER)).toHaveLength(1);
  });
});

describe("snapshot", () => {
  test("isn't called when compareSnapshots is false", async () => {
    const snapshot = vi.fn<() => Uint8Array>(() => word("0"));
    const options = { ...withoutStore, compareSnapshots: false };
    const cluster = await startWith(() => ({ snapshot }), options);
    await cluster.clock.run(7000);
    expect(snapshot).not.toHaveBeenCalled();
  });

  test("is called every 15 s for a 256 KiB state", async () => {
    const snapshot = vi.fn<() => Uint8Array>(() => new Uint8Array(MiB / 4));
    const cluster = await startWith(() => ({ snapshot }), withoutStore);
    await cluster.clock.run(15_000);
    expect(snapshot).toHaveBeenCalledTimes(3);
    await cluster.clock.run(2000);
    expect(snapshot).toHaveBeenCalledTimes(6);
  });

  test("is only called once for a state over 4 MiB, and each node reports that once", async () => {
    const snapshot = vi.fn<() => Uint8Array>(() => new Uint8Array(4 * MiB + 1));
    const cluster = await startWith(() => ({ snapshot }), withoutStore);
    await cluster.clock.run(12_000);
    expect(snapshot).toHaveBeenCalledTimes(3);
    expect(cluster.eventsWith(NOT_COMPARED)).toMatchObject(
      cluster.ids.map(() => ({ reason: "tooLarge" })),
    );
  });

  test("is compared again when a stored snapshot shows that the state has shrunk", async () => {
    let padding = new Uint8Array(0);
    const cluster = await startWith((machine) => ({
      snapshot: () => [word(machine.query("all").join()), padding],
    }));
    await cluster.write(1);
    padding = new Uint8Array(5 * MiB);
    await cluster.clock.run(2000);
    expect(cluster.eventsWith(NOT_COMPARED)).toHaveLength(3);

    padding = new Uint8Array(0);
    cluster.files.set("n1", 7);
    for (const node of cluster.nodes.values()) await cluster.clock.settle(node.takeSnapshot());
    await cluster.clock.run(5000);
    expect(await codesOfLeader(cluster)).toEqual([DIFFER]);
  });

  test("doesn't crash the process if it rejects", async () => {
    const snapshot = () => Promise.reject(new Error("not implemented")) as never;
    const cluster = await startWith(() => ({ snapshot }), withoutStore);
    await cluster.clock.run(1100);
    expect(cluster.eventsWith(NOT_COMPARED)).toHaveLength(3);
  });

  test("is reported once if it throws, and doesn't stop any node", async () => {
    const snapshot = () => {
      throw new Error("not implemented");
    };
    const cluster = await startWith(() => ({ snapshot }), withoutStore);
    await cluster.clock.run(7000);
    await cluster.write(1);
    const detail = expect.stringContaining("`snapshot()` method failed: not implemented");
    expect(cluster.eventsWith(NOT_COMPARED)).toMatchObject(cluster.ids.map(() => ({ detail })));
    expect(cluster.sums).toEqual([1, 1, 1]);
  });
});

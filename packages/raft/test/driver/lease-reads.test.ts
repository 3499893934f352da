// Tests lease reads, which are served locally without sending any messages, on leaders, followers
// and single-node clusters.
import type { Message } from "@quorate/contracts";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, describe, expect, test } from "vitest";
import type { QueryOptions } from "../../src/index.ts";
import { TestCluster, word } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

const lease = { consistency: "lease" } as const;

/** Starts a three-node cluster and returns the IDs of the leader and one follower. */
async function startThree() {
  cluster = await TestCluster.started(3);
  const leader = await cluster.elect();
  await cluster.clock.run(60);
  return { leader, follower: cluster.ids.find((id) => id !== leader) ?? "" };
}

function read(id: string, options: QueryOptions = lease) {
  return cluster.clock.settle(cluster.node(id).query("all", options));
}

describe.each(["leader", "follower"] as const)("on the %s", (role) => {
  test("once a lease read is confirmed, later ones don't use the network", async () => {
    const id = (await startThree())[role];
    expect(await read(id)).toMatchObject({ consistency: "linearizable" });
    cluster.isolate(id);
    expect(await cluster.node(id).query("all", lease)).toMatchObject({ ...lease, result: [] });
  });

  test("P67 an expired lease isn't used, even if no timer has fired yet", async () => {
    const id = (await startThree())[role];
    await read(id);
    cluster.clock.skip(23);
    cluster.isolate(id);
    expect(await rejectionOf(read(id))).toMatchObject({ code: "QUORATE_NO_LEADER" });
  });

  test("a linearizable read contacts other nodes even if there's a valid lease", async () => {
    const id = (await startThree())[role];
    await read(id);
    cluster.isolate(id);
    const error = await rejectionOf(read(id, { forward: true }));
    expect(error).toMatchObject({ code: "QUORATE_NO_LEADER" });
  });

  test.each([5_000, -5_000])(
    "P87 a lease isn't used right after the wall clock jumps by %i ms",
    async (ms) => {
      const id = (await startThree())[role];
      await read(id);
      cluster.clock.moveWallTime(ms);
      expect(await read(id)).toMatchObject({ consistency: "linearizable" });
      await cluster.clock.run(25);
      await read(id);
      expect(await read(id)).toMatchObject(lease);
    },
  );

  test("a lease read sees a write that was acknowledged during the lease", async () => {
    const ids = await startThree();
    await read(ids[role]);
    await cluster.clock.settle(cluster.node(ids.leader).propose(word("x")));
    expect(await read(ids[role])).toMatchObject({ result: ["x"] });
  });
});

test("a follower with a lease still rejects a read if forwarding is disabled", async () => {
  const { follower } = await startThree();
  await read(follower);
  const error = await rejectionOf(read(follower, { ...lease, forward: false }));
  expect(error).toMatchObject({ code: "QUORATE_NOT_LEADER" });
});

test.each([
  { consistency: "linearizable", waits: false },
  { consistency: "lease", waits: true },
] as const)(
  "a write waits for a partitioned follower that served a $consistency read: $waits",
  async ({ consistency, waits }) => {
    const { leader, follower } = await startThree();
    await read(follower, { consistency, forward: true });
    cluster.isolate(follower);
    const startMs = cluster.clock.now();
    await cluster.clock.settle(cluster.node(leader).propose(word("x")));
    const tookMs = cluster.clock.now() - startMs;
    expect(tookMs > 20).toBe(waits);
    expect(tookMs).toBeLessThanOrEqual(25);
  },
);

describe.each(["lease", "linearizable"] as const)(
  "with %s reads, a single-node cluster",
  (consistency) => {
    test("responds without waiting for a turn, even after a clock jump", async () => {
      cluster = await TestCluster.started(1);
      const node = cluster.node(await cluster.elect());
      await cluster.clock.settle(node.propose(word("x")));
      cluster.clock.moveWallTime(3_600_000);
      expect(await node.query("all", { consistency })).toMatchObject({
        result: ["x"],
        consistency,
      });
    });

    test("doesn't starve writes when a caller reads in a tight loop", async () => {
      cluster = await TestCluster.started(1);
      const node = cluster.node(await cluster.elect());
      const poll = async (): Promise<boolean> => {
        for (let reads = 0; reads < 100_000; reads += 1) {
          const { result } = await node.query("all", { consistency });
          if (result.length > 0) return true;
        }
        return false;
      };
      const both = Promise.all([poll(), node.propose(word("x"))]);
      const [hasSeenWrite] = await cluster.clock.settle(both);
      expect(hasSeenWrite).toBe(true);
    });
  },
);

test("other threads see the lease before an acknowledgement or commit is sent", async () => {
  cluster = new TestCluster(3);
  const shared = new Map<string, number | undefined>();
  /** How far the shared lease's index lagged behind the index in each outgoing message. */
  const lags: number[] = [];
  for (const id of cluster.ids) {
    const transport = cluster.network.transport(id);
    const send = transport.send.bind(transport);
    transport.send = (message) => {
      const [revealed, index] = [revealedIndex(message), shared.get(id)];
      if (revealed !== undefined && index !== undefined) lags.push(revealed - index);
      send(message);
    };
    await cluster.start(id, { transport, onLease: (now) => void shared.set(id, now?.index) });
  }
  const leader = await cluster.elect();
  await cluster.clock.run(60);
  for (const id of cluster.ids) await read(id);
  for (const id of cluster.ids) {
    await cluster.clock.settle(cluster.node(id).propose(word("x"), { forward: true }));
  }
  expect(Math.max(...lags)).toBe(0);
  await cluster.node(leader).close({ timeoutMs: 0 });
  expect(shared.get(leader), "a closed node has no lease").toBeUndefined();
});

function revealedIndex(message: Message): number | undefined {
  if (message.type === "appendResponse" && message.accepted) return message.matchIndex;
  if (message.type === "appendRequest") return message.leaderCommit;
  return "commitIndex" in message ? message.commitIndex : undefined;
}

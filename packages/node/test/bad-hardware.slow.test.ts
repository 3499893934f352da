// Whole nodes on slow disks and links, with different settings, and with leaders that vanish
// without closing connections.
import { fullCodeOf, type LogStorage } from "@quorate/contracts";
import { faultyNetwork, memoryDisk, memoryLogStorage } from "@quorate/memory";
import { healthOf } from "@quorate/raft";
import { expect, onTestFinished, test } from "vitest";
import { Cluster, counters, hit, members } from "./support/state-cluster.ts";

/** A cluster whose disks and links a test can slow down. `a` wins the first election. */
class SlowCluster extends Cluster {
  readonly writeMs = new Map<string, number>();
  readonly links = faultyNetwork({ clock: this.clock, random: () => 0.5 });
  readonly #disks = new Map(members.map((id) => [id, memoryDisk()]));

  static async start(): Promise<SlowCluster> {
    const cluster = new SlowCluster();
    await cluster.startAll();
    await cluster.write("b");
    return cluster;
  }

  async startAll(): Promise<void> {
    for (const id of members) await this.#startSlow(id);
    onTestFinished(async () => {
      for (const node of this.nodes.values()) await this.settle(node.close());
    });
  }

  async #startSlow(id: string): Promise<void> {
    const plain = memoryLogStorage(this.#disks.get(id));
    const storage: LogStorage = {
      ...plain,
      write: async (write) => {
        const doneMs = this.clock.now() + (this.writeMs.get(id) ?? 0);
        await plain.write(write);
        await new Promise<void>((resolve) => void this.clock.schedule(doneMs, resolve));
      },
    };
    const transport = this.links.wrap(this.network.transport(id));
    await this.settle(this.start(id, counters, { raft: { adaptive: true }, storage, transport }));
  }

  /** Writes through a member, and returns the duration of the write. */
  async write(id: string): Promise<number> {
    const startMs = this.clock.now();
    await this.settle(this.node(id).call.counters.add(hit, { timeoutMs: 20_000 }));
    return this.clock.now() - startMs;
  }

  /** Drops all messages from and to a member, without closing a connection. */
  silence(id: string): void {
    this.links.set({ from: id }, { drop: 1 });
    this.links.set({ to: id }, { drop: 1 });
  }

  /** Returns the warnings that a member has recorded for its log. */
  warningsOf(id: string): readonly string[] {
    const events = this.node(id).monitor.history.after();
    const warnings = events.filter((event) => event.type === "condition");
    return warnings.map((each) => `${fullCodeOf(each)} ${each.peer ?? id}`);
  }

  conditionsOf(id: string): readonly string[] {
    return healthOf(this.node(id)).conditions.map(
      (each) => `${fullCodeOf(each)} ${each.peer ?? id}`,
    );
  }
}

test("slow disks are named, a successor is elected, and fast timeouts return", async () => {
  const cluster = await SlowCluster.start();
  for (const id of members) cluster.writeMs.set(id, 400);
  for (let count = 0; count < 4; count += 1) await cluster.write("a");
  expect(cluster.conditionsOf("a")).toEqual(members.map((id) => `QUORATE_SLOW/disk ${id}`));
  cluster.silence("a");
  expect(await cluster.write("b")).toBeLessThan(30 * 400);
  cluster.writeMs.clear();
  for (let count = 0; count < 7; count += 1) await cluster.write("b");
  const status = cluster.node("b").raft.currentStatus();
  expect(status).toMatchObject({ electionBackoffMs: 0, slowWriteMs: undefined });
});

test("a leader names the limit that keeps it from sending an entry", async () => {
  const cluster = await SlowCluster.start();
  cluster.silence("c");
  await cluster.write("a");
  const drop = { peer: "c", lane: "append", count: 1, reason: "tooLarge" } as const;
  cluster.node("a").monitor.onEvent({ type: "messagesDropped", ...drop });
  expect(cluster.conditionsOf("a")).toEqual(["QUORATE_TOO_LARGE c"]);
});

test.each(["disks", "links"])("a new cluster bootstraps on %s of 900 ms", async (part) => {
  const cluster = new SlowCluster();
  if (part === "links") cluster.links.set({}, { delayMs: [900, 900] });
  else for (const id of members) cluster.writeMs.set(id, 900);
  await cluster.startAll();
  await cluster.clock.run(30 * 900);
  expect(cluster.node("b").raft.currentStatus().commitIndex).toBeGreaterThan(0);
});

test("slow links are named, and a follower still serves linearizable reads", async () => {
  const cluster = await SlowCluster.start();
  cluster.links.set({}, { delayMs: [400, 400] });
  await cluster.clock.run(12_000);
  const follower = cluster.leader === "b" ? "c" : "b";
  const read = cluster.node(follower).read.counters.get("hits", { timeoutMs: 20_000 });
  expect(await cluster.settle(read)).toBe(1);
  expect(cluster.conditionsOf(cluster.leader)).toContain(`QUORATE_SLOW/link ${follower}`);
  await cluster.clock.run(20_000);
  expect(cluster.warningsOf(cluster.leader)).toContain(`QUORATE_SLOW/link ${follower}`);
});

test.each([160, 400, 900])("a transfer succeeds on links of %i ms", async (delayMs) => {
  const cluster = await SlowCluster.start();
  cluster.links.set({}, { delayMs: [delayMs, delayMs] });
  await cluster.clock.run(20_000);
  const target = cluster.leader === "b" ? "c" : "b";
  const transferred = cluster.node(cluster.leader).raft.transferLeadership(target);
  expect(await cluster.settle(transferred)).toMatchObject({ leaderId: target });
});

test.each([400, 650, 900])("a transfer succeeds on disks of %i ms", async (writeMs) => {
  const cluster = await SlowCluster.start();
  for (const id of members) cluster.writeMs.set(id, writeMs);
  for (let count = 0; count < 4; count += 1) await cluster.write("a");
  await cluster.clock.run(2000);
  const transferred = cluster.node("a").raft.transferLeadership("b");
  expect(await cluster.settle(transferred)).toMatchObject({ leaderId: "b", term: 2 });
});

test("an event loop that stalls repeatedly is named until that ends", async () => {
  const cluster = await SlowCluster.start();
  for (let count = 0; count < 3; count += 1) await cluster.clock.jump(600);
  expect(cluster.conditionsOf("a")).toContain("QUORATE_SLOW/eventLoop a");
  await cluster.clock.run(10_000);
  expect(cluster.conditionsOf("a")).toEqual([]);
  expect(cluster.warningsOf("a"), "it was too brief for the log").toEqual([]);
});

test("a disk that is slow again and again causes one warning, on its own node", async () => {
  const cluster = await SlowCluster.start();
  cluster.node("c").monitor.probeLoop();
  const warningsAfter = async (writeMs: number, writes: number) => {
    cluster.writeMs.set("c", writeMs);
    for (let count = 0; count < writes; count += 1) {
      await cluster.write("a");
      await cluster.clock.run(1000);
    }
    return cluster.warningsOf("c");
  };
  const warning = "QUORATE_SLOW/disk c";
  expect(await warningsAfter(400, 30)).toEqual([warning]);
  await warningsAfter(0, 70);
  expect(await warningsAfter(400, 30), "it returns soon").toEqual([warning]);
  await warningsAfter(0, 320);
  expect(await warningsAfter(400, 30), "it had ended").toEqual([warning, warning]);
  expect(cluster.warningsOf("a")).toEqual([]);
});

test("writes that wait for a starved CPU are not blamed on the disk", async () => {
  const cluster = await SlowCluster.start();
  cluster.node("a").monitor.probeLoop();
  cluster.writeMs.set("a", 5);
  for (let count = 0; count < 40; count += 1) {
    const written = cluster.node("a").call.counters.add(hit);
    await cluster.clock.run(2);
    await cluster.clock.jump(120);
    await cluster.settle(written);
    await cluster.clock.run(1000);
  }
  expect(cluster.conditionsOf("a")).toEqual(["QUORATE_SLOW/eventLoop a"]);
  expect(cluster.warningsOf("a")).toEqual(["QUORATE_SLOW/eventLoop a"]);
});

test("a leader with a slow disk hands over, and its priority does not bring it back", async () => {
  const cluster = await SlowCluster.start();
  const change = { type: "prioritize", id: "a", priority: 9 } as const;
  await cluster.settle(cluster.node("a").raft.changeMembership([change]));
  cluster.writeMs.set("a", 900);
  for (let count = 0; count < 6; count += 1) await cluster.write("b");
  await cluster.clock.run(8000);
  expect(cluster.leader).not.toBe("a");
  expect(await cluster.write("b")).toBeLessThan(20);
});

test.each([[[900, 900, 0]], [[900, 0]], [[900, 0, 0]]])(
  "a leader whose writes take %j ms in turn is named and hands over",
  async (pattern) => {
    const cluster = await SlowCluster.start();
    for (let count = 0; count < 27; count += 1) {
      cluster.writeMs.set("a", pattern[count % pattern.length] ?? 0);
      await cluster.write("b");
      await cluster.clock.run(1000);
    }
    expect(cluster.leader).not.toBe("a");
    expect(cluster.conditionsOf("a")).toContain("QUORATE_SLOW/disk a");
  },
);

test("a leader with an occasional slow write keeps its role", async () => {
  const cluster = await SlowCluster.start();
  for (let count = 0; count < 40; count += 1) {
    cluster.writeMs.set("a", count % 10 === 0 ? 900 : 0);
    await cluster.write("b");
  }
  expect(cluster.leader).toBe("a");
  expect(cluster.conditionsOf("a")).toEqual([]);
});

test.each([2000, 2060, 2120, 2180, 2240])(
  "a call succeeds within 400 ms if the leader vanishes after %i idle ms",
  async (idleMs) => {
    const cluster = await SlowCluster.start();
    await cluster.clock.run(idleMs);
    cluster.silence("a");
    expect(await cluster.write("c")).toBeLessThan(400);
  },
);

test.each(["b", "c"])("two stalls of the follower %s do not delay a failover", async (id) => {
  const cluster = await SlowCluster.start();
  for (let count = 0; count < 2; count += 1) {
    cluster.links.set({ to: id }, { drop: 1 });
    await cluster.clock.run(400);
    cluster.links.set({ to: id }, { drop: 0 });
    await cluster.write("a");
    await cluster.clock.run(100);
  }
  expect(cluster.node(id).raft.currentStatus().contactTimeoutMs).toBeGreaterThan(1000);
  cluster.silence("a");
  expect(await cluster.write("c")).toBeLessThan(600);
});

test("a follower renews its session by the leader's limit, not by its own", async () => {
  const cluster = new Cluster();
  for (const id of members) {
    const stateLimits = { sessionTimeoutMs: id === "a" ? 2000 : 60_000 };
    const node = await cluster.start(id, counters, { stateLimits });
    onTestFinished(() => node.close());
  }
  await cluster.settle(cluster.node("b").call.counters.add(hit));
  await cluster.clock.run(3000);
  await cluster.settle(cluster.node("a").call.counters.add(hit));
  expect(await cluster.settle(cluster.node("b").call.counters.add(hit))).toBe(3);
});

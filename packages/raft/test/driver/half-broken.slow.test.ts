// Tests that writes keep working when the node that leads, or wants to, is only half broken.
import type { CommittedCommand, Message } from "@quorate/contracts";
import { laneOf } from "@quorate/contracts/adapter-kit";
import { afterEach, expect, test } from "vitest";
import { TestCluster, WordList, word } from "../support/cluster.ts";

class HalfBrokenCluster extends TestCluster {
  applyMs = (_id: string, _index: number): number => 0;
  isLost = (_message: Message): boolean => false;

  override start(id: string) {
    const list = new WordList();
    const transport = this.network.transport(id);
    const send = transport.send.bind(transport);
    transport.send = (message) => void (this.isLost(message) || send(message));
    const stateMachine = {
      apply: async (batch: readonly CommittedCommand[]) => {
        const ms = batch.reduce((sum, { index }) => sum + this.applyMs(id, index), 0);
        if (ms > 0) await this.#sleep(ms);
        return list.apply(batch);
      },
      query: () => list.query(),
      snapshot: () => list.snapshot(),
      restore: (chunks: AsyncIterable<Uint8Array>) => list.restore(chunks),
    };
    return super.start(id, { transport, stateMachine, onEvent: () => {} });
  }

  get leaderId(): string | undefined {
    return this.ids.find((id) => this.node(id).currentStatus().role === "leader");
  }

  /**
   * Writes on whichever node leads, ten times a second. Returns the number of writes that failed,
   * not counting those made in the first `graceMs`.
   */
  async writeFor(ms: number, { bytes = 1, graceMs = 0 } = {}): Promise<number> {
    const writes: Promise<unknown>[] = [];
    for (let elapsedMs = 0; elapsedMs < ms; elapsedMs += 100) {
      const write = this.node(this.leaderId ?? "n1").propose(word("x".repeat(bytes)), {
        forward: true,
      });
      if (elapsedMs >= graceMs) writes.push(write);
      write.catch(() => {});
      await this.clock.run(100);
    }
    const outcomes = await this.clock.settle(Promise.allSettled(writes));
    return outcomes.filter(({ status }) => status === "rejected").length;
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.clock.schedule(this.clock.now() + ms, resolve));
  }
}

let cluster: HalfBrokenCluster;

afterEach(() => {
  const closing = cluster.ids.map((id) => cluster.node(id).close({ timeoutMs: 0 }));
  return cluster.clock.settle(Promise.allSettled(closing));
});

async function started(): Promise<string> {
  cluster = new HalfBrokenCluster(3);
  for (const id of cluster.ids) await cluster.start(id);
  return cluster.elect();
}

/** Acts like TCP with the wrong MTU, where a connection hangs at its first large write. */
function hangingConnectionsOf(id: string): (message: Message) => boolean {
  const hung = new Set<string>();
  return (message) => {
    const connection = [message.from, message.to, laneOf[message.type]].join();
    const entries = message.type === "appendRequest" ? message.entries : [];
    const isLarge = entries.some(({ data }) => data.byteLength > 1400);
    if (isLarge && [message.from, message.to].includes(id)) hung.add(connection);
    return hung.has(connection);
  };
}

test("a stuck leader gives way although some commands are slow on every node", async () => {
  const stuck = await started();
  cluster.applyMs = (id, index) => {
    if (id === stuck) return 600_000;
    return index % 40 === 0 ? 1200 : 0;
  };
  expect(await cluster.writeFor(25_000, { graceMs: 15_000 })).toBe(0);
  expect(cluster.leaderId).not.toBe(stuck);
});

test("a restarted preferred node only takes over once it has replayed its log", async () => {
  const preferred = await started();
  const node = cluster.node(preferred);
  const change = { type: "prioritize", id: preferred, priority: 10 } as const;
  await cluster.clock.settle(node.changeMembership([change]));
  const backlog = Array.from({ length: 4000 }, () => node.propose(word("x")));
  await cluster.clock.settle(Promise.all(backlog));
  await cluster.clock.settle(node.close());
  await cluster.clock.run(5000);

  cluster.applyMs = () => 5;
  await cluster.start(preferred);
  expect(await cluster.writeFor(50_000)).toBe(0);
  expect(cluster.leaderId).toBe(preferred);
});

test("a leader gives way if its connections hang at the first large entry", async () => {
  const faulty = await started();
  cluster.isLost = hangingConnectionsOf(faulty);
  expect(await cluster.writeFor(20_000, { bytes: 3000, graceMs: 15_000 })).toBe(0);
  expect(cluster.leaderId).not.toBe(faulty);
});

test("a leader stays if only a follower's connections hang", async () => {
  const { leaderId, followerId } = await started().then(() => cluster.roles());
  cluster.isLost = hangingConnectionsOf(followerId);
  expect(await cluster.writeFor(15_000, { bytes: 3000 })).toBe(0);
  expect(cluster.node(leaderId).currentStatus()).toMatchObject({ role: "leader", term: 1 });
});

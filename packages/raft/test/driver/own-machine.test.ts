// Tests common JavaScript patterns in user-written state machines and their callers, such as
// reusing buffers or returning promises. Each pattern must either work correctly or be rejected
// with an error that names the offending method.
import { buffer, text } from "node:stream/consumers";
import type { CommittedCommand, DurableStateMachine, StateMachine } from "@quorate/contracts";
import { memorySnapshotStore } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, describe, expect, test } from "vitest";
import type { RaftNode } from "../../src/index.ts";
import { TestCluster, word } from "../support/cluster.ts";

type Node = RaftNode<unknown, unknown, unknown>;
type Commands = readonly CommittedCommand[];

let cluster: TestCluster;
afterEach(() => cluster.close());

/**
 * A state machine that sums the first byte of each command. It deliberately exposes its internal
 * state wherever it can, so that aliasing bugs show up.
 */
class Sum implements StateMachine<unknown, unknown, unknown> {
  state: Uint8Array = new Uint8Array(1);

  apply(commands: Commands): unknown[] {
    return commands.map(({ data }) => this.add(data[0]));
  }
  add(amount = 0): Uint8Array {
    return this.state.fill((this.state[0] ?? 0) + amount);
  }
  query(): unknown {
    return this.state;
  }
  snapshot(): Uint8Array {
    return this.state;
  }
  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    for await (const chunk of chunks) this.state = chunk;
  }
}

type Changes = Record<string, unknown> & ThisType<Sum>;

function startWith(id: string, machine: object): Promise<Node> {
  const snapshots = { store: memorySnapshotStore(cluster.disks.get(id)) };
  const options = { stateMachine: machine as never, onEvent: () => {} };
  return cluster.start(id, "persist" in machine ? options : { ...options, snapshots }) as never;
}

/** Starts a node, closing it first if it's already running. */
async function start(id: string, changes: Changes = {}): Promise<Node> {
  await cluster.nodes.get(id)?.close({ timeoutMs: 0 });
  return startWith(id, Object.assign(new Sum(), changes));
}

async function startAlone(changes: Changes = {}): Promise<Node> {
  cluster = new TestCluster(1);
  const node = await start("n1", changes);
  await cluster.clock.settle(node.ready());
  return node;
}

async function sumAt(node: Node): Promise<number | undefined> {
  await cluster.clock.settle(node.ready());
  const { result } = await node.query(undefined, { consistency: "stale" });
  return (result as Uint8Array)[0];
}

const add = (node: Node, amount: number) =>
  cluster.clock.settle(node.propose(Uint8Array.of(amount)));

describe("commands", () => {
  test.each<[string, Changes]>([
    ["only reads them", {}],
    [
      "overwrites them",
      {
        apply(commands: Commands) {
          return commands.map(({ data }) => [this.add(data[0]), data.fill(0)]);
        },
      },
    ],
    [
      "reads their whole buffer",
      {
        apply(commands: Commands) {
          return commands.map(({ data }) => this.add(new DataView(data.buffer).getUint8(0)));
        },
      },
    ],
    [
      "removes them from the batch",
      {
        apply(commands: CommittedCommand[]) {
          return commands.splice(0).map(({ data }) => this.add(data[0]));
        },
      },
    ],
  ])("in a reused buffer replicate intact if the state machine %s", async (_, changes) => {
    cluster = new TestCluster(3);
    for (const id of cluster.ids) await start(id, changes);
    const { leader, followerId } = await cluster.roles();
    await cluster.node(followerId).close({ timeoutMs: 0 });
    const bytes = new Uint8Array(1);
    for (const amount of [1, 2, 3, 4]) {
      await cluster.clock.settle(leader.propose(bytes.fill(amount)));
    }
    expect(await sumAt(await start(followerId, changes))).toBe(10);
  });

  test.each<[string, Changes]>([
    ["returns its state", {}],
    [
      "runs them concurrently",
      {
        apply(commands: Commands) {
          const increment = async () =>
            this.state.fill(1 + (await Promise.resolve(this.state[0] ?? 0)));
          return Promise.all(commands.map(increment));
        },
      },
    ],
  ])("in one batch get their own results if the state machine %s", async (_, changes) => {
    const node = await startAlone(changes);
    const calls = Array.from({ length: 3 }, () => node.propose(Uint8Array.of(1)));
    const proposed = await cluster.clock.settle(Promise.all(calls));
    expect(proposed.map(({ result }) => String(result))).toEqual(["1", "2", "3"]);
  });

  test("aren't copied if the state machine sets zeroCopy", async () => {
    const apply = (commands: Commands) => commands.map(({ data }) => data);
    const node = await startAlone({ zeroCopy: true, apply });
    const bytes = Uint8Array.of(1);
    expect((await cluster.clock.settle(node.propose(bytes))).result).toBe(bytes);
  });

  test("stop the node if their results are promises", async () => {
    const apply = (commands: Commands) => commands.map(() => Promise.reject(new Error("late")));
    await expect(add(await startAlone({ apply }), 1)).rejects.toThrow(
      /`apply\(\)` returned a promise/,
    );
  });
});

describe("queries and results", () => {
  test("a caller can modify a result without changing the state", async () => {
    const node = await startAlone();
    for (const { result } of [
      await add(node, 1),
      await cluster.clock.settle(node.query(undefined)),
    ]) {
      (result as Uint8Array).fill(99);
    }
    expect(await sumAt(node)).toBe(1);
  });

  test("a pending query isn't affected if the caller modifies its argument", async () => {
    const node = await startAlone({ query: (key: Uint8Array) => key[0] });
    const key = Uint8Array.of(1);
    const queried = node.query(key);
    key.fill(2);
    expect(await cluster.clock.settle(queried)).toMatchObject({ result: 1 });
  });

  test.each([
    ["a promise", () => Promise.reject(new Error("late"))],
    ["an iterator", () => new Map().keys()],
  ])("a query that returns %s is rejected without stopping the node", async (_, query) => {
    const node = await startAlone({ query });
    await expect(cluster.clock.settle(node.query(undefined))).rejects.toThrow("`query()` returned");
    expect(node.currentStatus().state).toBe("running");
  });
});

describe("an apply() that calls its own node", () => {
  const calling = (call: (node: Node) => Promise<unknown>): Changes => ({
    async apply() {
      return [await call(cluster.node("n1") as never)];
    },
  });

  test.each<[string, (node: Node) => Promise<unknown>]>([
    ["propose", (node) => node.propose(Uint8Array.of(1), { timeoutMs: 10 })],
    ["query", (node) => node.query(undefined, { minIndex: 99, timeoutMs: 10 })],
    ["ready", (node) => node.ready({ timeoutMs: 10 })],
  ])("is blamed in the hint when an error from %s stops the node", async (_, call) => {
    const node = await startAlone(calling(call));
    expect(await rejectionOf(add(node, 1))).toMatchObject({
      code: "QUORATE_APPLY_FAILED",
      hint: expect.stringContaining("`apply()` must not await"),
      retryable: false,
    });
  });

  test("is blamed when the calls that it blocks time out", async () => {
    const node = await startAlone(calling((own) => own.ready()));
    const cause = "`apply()` has been running for";
    await expect(add(node, 1)).rejects.toThrow(cause);
    await expect(cluster.clock.settle(node.query(undefined))).rejects.toThrow(cause);
  });

  test("can request a snapshot, whose position includes the current command", async () => {
    const node = await startAlone({
      apply() {
        this.add(1);
        void cluster.node("n1").takeSnapshot();
        return [undefined];
      },
    });
    await add(node, 1);
    await cluster.clock.run(100);
    expect(await sumAt(await start("n1"))).toBe(1);
  });
});

describe("snapshots", () => {
  const PADDING_BYTES = 600_000;

  async function restoreLastByte(this: Sum, chunks: AsyncIterable<Uint8Array>) {
    this.state = Uint8Array.from((await buffer(chunks)).subarray(-1));
  }

  test.each<[string, Changes]>([
    ["the state's own array", { state: new Uint8Array(PADDING_BYTES) }],
    [
      "a generator",
      {
        *snapshot() {
          yield new Uint8Array(PADDING_BYTES);
          yield this.state.slice();
        },
      },
    ],
  ])("taken from %s don't include later commands", async (_, changes) => {
    const node = await startAlone(changes);
    await add(node, 1);
    await cluster.clock.settle(Promise.all([node.takeSnapshot(), node.propose(Uint8Array.of(2))]));
    const restarted = await cluster.clock.settle(start("n1", { restore: restoreLastByte }));
    expect(await sumAt(restarted)).toBe(3);
  });

  test("can reuse the same array for every chunk", async () => {
    const node = await startAlone({
      *snapshot() {
        const chunk = this.state.slice();
        yield chunk;
        yield chunk.fill(99);
      },
    });
    await add(node, 1);
    await cluster.clock.settle(node.takeSnapshot());
    expect(await sumAt(await start("n1"))).toBe(1);
  });

  test("aren't corrupted if the state machine keeps their bytes as its state", async () => {
    const node = await startAlone();
    await cluster.clock.settle(node.takeSnapshot());
    const restarted = await start("n1");
    await cluster.clock.settle(restarted.ready());
    await add(restarted, 1);
    expect(await sumAt(await start("n1"))).toBe(1);
  });

  test("aren't split in the middle of a UTF-8 character", async () => {
    const node = await startAlone({ snapshot: () => word("€".repeat(100_000)) });
    await cluster.clock.settle(node.takeSnapshot());
    let restored = "";
    async function restore(chunks: AsyncIterable<Uint8Array>) {
      for await (const chunk of chunks) restored += new TextDecoder().decode(chunk);
    }
    await cluster.clock.settle(start("n1", { restore }));
    expect(new Set(restored)).toEqual(new Set("€"));
  });

  test.each([
    ["a string", "{}"],
    ["strings", ["{", "}"]],
    ["a promise", Promise.resolve(word("{}"))],
    ["another typed array", new Float64Array(1)],
  ])("are rejected if snapshot() returns %s", async (_, content) => {
    await expect(startAlone({ snapshot: () => content })).rejects.toThrow("`snapshot()` must be");
  });

  test.each([
    ["ignores", async () => {}],
    ["does not await", async (chunks: AsyncIterable<Uint8Array>) => void text(chunks)],
  ])("make startup fail if restore() %s them", async (_, restore) => {
    const node = await startAlone();
    await cluster.clock.settle(node.takeSnapshot());
    await expect(start("n1", { restore })).rejects.toThrow("`restore()` finished without");
  });

  test("don't include commands proposed while persist() is opening its file", async () => {
    cluster = new TestCluster(1);
    const opening = Promise.withResolvers<void>();
    const store = memorySnapshotStore(cluster.disks.get("n1"));
    const sum = new Sum();
    const node = await startWith("n1", {
      snapshots: store,
      apply: (commands) => sum.apply(commands),
      query: () => sum.query(),
      async persist(position) {
        await opening.promise;
        const writer = await store.create(position);
        await writer.write(sum.state.slice());
        return writer.commit();
      },
      install: async () => {},
    } satisfies DurableStateMachine<unknown, unknown, unknown>);
    await cluster.clock.settle(node.ready());
    const calls = Promise.all([node.takeSnapshot(), node.propose(Uint8Array.of(2))]);
    await cluster.clock.run(100);
    opening.resolve();
    await cluster.clock.settle(calls);
    expect(await sumAt(await start("n1"))).toBe(2);
  });
});

describe("starting a node", () => {
  test.each([
    ["query", async () => {}],
    ["snapshot", async () => {}],
    ["snapshot", async function* () {}],
  ])("rejects an async %s method", async (name, method) => {
    await expect(startAlone({ [name]: method })).rejects.toThrow(
      `stateMachine.${name} must be synchronous, not an async function`,
    );
  });

  test("rejects a state machine instance that another node has already used", async () => {
    cluster = new TestCluster(1);
    const machine = new Sum();
    const node = await startWith("n1", machine);
    await cluster.clock.settle(node.ready());
    await add(node, 1);
    await node.close({ timeoutMs: 0 });
    expect(await rejectionOf(startWith("n1", machine))).toMatchObject({
      hint: expect.stringContaining("a new, empty state machine"),
    });
  });
});

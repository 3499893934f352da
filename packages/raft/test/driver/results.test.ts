// Tests how state machine results are copied. A result is only copied if a caller is waiting for
// it, and a caller must never receive a reference into the state machine's state.
import { buffer } from "node:stream/consumers";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, describe, expect, test } from "vitest";
import { TestCluster, word } from "../support/cluster.ts";

const forward = { forward: true };

class Queue {
  ticket = 0;
}

let cluster: TestCluster;
afterEach(() => cluster.close());

const plain = { snapshot: () => word("state"), restore: buffer };
const durable = { snapshots: undefined, persist() {}, install() {} };

describe.each([
  { kind: "plain", methods: plain, finish: (results: unknown[]) => results },
  { kind: "asynchronous", methods: plain, finish: async (results: unknown[]) => results },
  { kind: "durable", methods: durable, finish: (results: unknown[]) => results },
])("with a state machine that is $kind", ({ methods, finish }) => {
  async function start(resultAt: (id: string) => unknown) {
    cluster = new TestCluster(3);
    for (const id of cluster.ids) {
      const query = () => resultAt(id);
      const stateMachine = { ...methods, query, apply: () => finish([query()]) } as never;
      await cluster.start(id, { stateMachine, onEvent() {} });
    }
    return cluster.roles();
  }

  /** Returns a result that calls `onCopy` when it is copied. */
  const observed = (onCopy: () => unknown) => ({
    get value() {
      return onCopy();
    },
  });

  test("a result is only copied on the caller's node", async () => {
    const copies: string[] = [];
    const roles = await start((id) => observed(() => copies.push(id)));
    await cluster.clock.settle(roles.leader.propose(word("a")));
    await cluster.clock.settle(roles.follower.propose(word("b"), forward));
    await cluster.clock.run(200);
    expect(copies).toEqual([roles.leaderId, roles.followerId]);
  });

  test("a follower with a pending proposal doesn't copy other nodes' results", async () => {
    const copies: string[] = [];
    const roles = await start((id) => observed(() => copies.push(id)));
    cluster.network.cut({ from: roles.followerId, to: roles.leaderId });
    void rejectionOf(roles.follower.propose(word("a"), forward));
    const { index } = await cluster.clock.settle(roles.leader.propose(word("b")));
    cluster.network.heal();
    await cluster.clock.run(200);
    expect(roles.follower.currentStatus().lastApplied).toBe(index);
    expect(copies).toEqual([roles.leaderId]);
  });

  test("identical commands from a follower each get their own result", async () => {
    const counts: Record<string, number> = {};
    const { follower } = await start((id) => [(counts[id] = (counts[id] ?? 0) + 1)]);
    const calls = [1, 2, 3].map(() => follower.propose(word("a"), forward));
    const proposed = await cluster.clock.settle(Promise.all(calls));
    expect(proposed.map(({ result }) => result)).toEqual([[1], [2], [3]]);
  });

  test.each<[string, () => unknown]>([
    ["a class instance", () => new Queue()],
    ["a nested instance", () => [new Map([[new Queue(), 1]])]],
    ["an instance under a symbol key", () => ({ [Symbol("key")]: new Queue() })],
    ["a Map subclass", () => new (class Index extends Map {})()],
    ["an object with a custom prototype", () => Object.create({ ticket: 1 })],
    ["a function", () => () => {}],
    ["a nested promise", () => ({ later: Promise.resolve() })],
    ["a getter that throws", () => observed(() => JSON.parse("{"))],
  ])("returning %s fails the call but not the node", async (_, result) => {
    const { leader, follower } = await start(result);
    const calls = [
      leader.propose(word("a")),
      follower.propose(word("b"), forward),
      leader.query("all"),
    ];
    const failure = (method: string, outcome: string) => ({
      code: "QUORATE_STATE_INVALID",
      message: expect.stringContaining(`\`${method}()\` returned`),
      retryable: false,
      outcome,
    });
    const failures = Promise.all(calls.map((call) => rejectionOf(call)));
    expect(await cluster.clock.settle(failures)).toMatchObject([
      failure("apply", "unknown"),
      failure("apply", "unknown"),
      failure("query", "none"),
    ]);
    await cluster.clock.settle(Promise.all([leader.ready(), follower.ready()]));
  });

  test("a result can contain an Error", async () => {
    const error = new RangeError("sold out");
    const { leader } = await start(() => ({ error }));
    const { result } = await cluster.clock.settle(leader.propose(word("a")));
    expect(result).toEqual({ error });
  });
});

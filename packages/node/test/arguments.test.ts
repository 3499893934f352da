// Programs without a type checker: a value of a wrong type is rejected before it has any effect,
// with an error that names the value.
import { memoryNetwork, memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import { defineState } from "@quorate/state";
import { describe, expect, test } from "vitest";
import { startNode } from "../src/index.ts";

describe("a node for replicated state", () => {
  const empty = defineState({
    tables: {},
    commands: { run: (_tables, input: number) => input },
    queries: { get: (_tables, input: number) => input },
  });
  const correct = () => ({
    cluster: "test",
    id: "a",
    members: { a: "a", b: "b" },
    state: { empty },
    storage: memoryLogStorage(),
    transport: memoryNetwork().transport("a"),
  });

  test.each<[object, string]>([
    [{ cluster: 5 }, "cluster must be a non-empty string"],
    [{ members: ["a"] }, "members must be an object"],
    [{ members: { a: 7100 } }, "members.a must be a non-empty string"],
    [{ members: { a: { peer: 7100 } } }, "members.a.peer must be a non-empty string"],
    [
      { members: { a: { peer: "a", http: "10.0.0.1:8100" } } },
      "members.a.http must be an http:// or https:// URL",
    ],
    [
      { members: { a: "a", b: { peer: "b", http: "localhost:8100" } } },
      "members.b.http must be an http:// or https:// URL",
    ],
    [
      { members: { a: { peer: "a", http: "http://10.0.0.1:8100/" } } },
      "members.a.http must be an http:// or https:// URL",
    ],
    [
      { members: { a: { peer: "a", client: "tcp://10.0.0.1:8200" } } },
      "members.a.client must be HOST:PORT",
    ],
    [{ members: { a: { peer: "a", client: "10.0.0.1" } } }, "members.a.client must be HOST:PORT"],
    [{ members: { a: "a".repeat(2000) } }, "1024"],
    [{ state: empty }, "not a single definition"],
    [{ transport: undefined }, "`transport` must be a transport"],
    [{ bootstrapUntil: "tomorrow" }, "bootstrapUntil must be a date and time"],
    [{ onEvent: "log" }, "onEvent must be a function"],
    [{ raft: { leaderLease: "yes" } }, '`raft.leaderLease`: "yes"'],
    [{ peer: "app.internal:7100" }, "unknown option `peer` passed to `startNode`"],
  ])("does not start with wrong option %#", async (wrong, message) => {
    await expect(startNode({ ...correct(), ...wrong })).rejects.toThrow(message);
  });

  test("uses inherited options, such as the getters of a class", async () => {
    const options = Object.create({
      ...correct(),
      members: { a: "a" },
      limits: { maxCommandBytes: 10_000 },
    });
    await using node = await startNode(options);
    await node.ready({ timeoutMs: 5000 });
    await expect(node.raft.propose(new Uint8Array(10_001))).rejects.toMatchObject({
      code: "QUORATE_TOO_LARGE",
    });
  });

  test("uses inherited options beside a pair of stores", async () => {
    const storage = { storage: memoryLogStorage(), snapshots: { store: memorySnapshotStore() } };
    const options = Object.create({ ...correct(), members: { a: "a" }, storage });
    await using node = await startNode(options);
    expect(node.id).toBe("a");
  });

  test("uses inherited options for snapshots", async () => {
    const snapshots = Object.create({ store: memorySnapshotStore(), retainEntries: 0 });
    await using node = await startNode({ ...correct(), members: { a: "a" }, snapshots });
    await node.ready({ timeoutMs: 5000 });
    const snapshot = await node.takeSnapshot();
    expect(node.raft.currentStatus().firstIndex - 1).toBe(snapshot?.index);
  });

  test("a call that waits for a session keeps the input that it had at the call", async () => {
    const echo = defineState({
      tables: {},
      commands: { run: (_, input: { n: number }) => input.n },
      queries: {},
    });
    await using node = await startNode({ ...correct(), members: { a: "a" }, state: { echo } });
    const input = { n: 1 };
    const calls = Promise.all([
      node.call.echo.run(input),
      node.batch((call) => [call.echo.run(input)]),
    ]);
    input.n = 2;
    expect(await calls).toEqual([1, [{ status: "fulfilled", value: 1 }]]);
  });

  test("a read and a watch keep the input that they had at the call", async () => {
    const echo = defineState({
      tables: {},
      commands: {},
      queries: { get: (_, input: { n: number }) => input.n },
    });
    await using node = await startNode({ ...correct(), members: { a: "a" }, state: { echo } });
    const input = { n: 1 };
    const [read, watch] = [node.read.echo.get(input), node.watch.echo.get(input)];
    input.n = 2;
    expect([await read, (await watch.next()).value]).toEqual([1, 1]);
  });

  test.each([{ timeoutMs: "500" }, { timeoutMs: Number.NaN }, { signal: {} }])(
    "rejects the options %j at once",
    async (wrong) => {
      await using node = await startNode(correct());
      const options = wrong as never; // as a program without types would pass them
      const invalid = { code: "QUORATE_ARGUMENT_INVALID", outcome: "none" };
      await expect(node.call.empty.run(1, options)).rejects.toMatchObject(invalid);
      await expect(node.read.empty.get(1, options)).rejects.toMatchObject(invalid);
      await expect(node.ready(options)).rejects.toMatchObject(invalid);
      expect(() => node.watch.empty.get(1, { signal: options })).toThrow("options.signal must be");
    },
  );
});

test("defineState rejects text", () => {
  expect(() => Reflect.apply(defineState, undefined, ["127.0.0.1:7100"])).toThrow(
    /must be .*, not "127.0.0.1:7100"/,
  );
});

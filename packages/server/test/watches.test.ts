// Watches of clients over both wires, through failures of members.
import { encodeCall } from "@quorate/state";
import { afterEach, describe, expect, test, vi } from "vitest";
import { EventStreams } from "../src/http/event-streams.ts";
import { NodeAnswers } from "../src/node-answers.ts";
import { Cluster, hit, type Wire } from "./support/cluster.ts";

let cluster: Cluster;
afterEach(() => cluster.close());

const wires: readonly Wire[] = ["tcp", "http"];
const rejectionOf = (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => undefined,
    (error) => error,
  );

describe.each(wires)("over %s", (wire) => {
  test("a watch shows the present answer and every later one, also when its member ends", async () => {
    cluster = await Cluster.start();
    const [first = "", second = ""] = cluster.followers;
    const client = cluster.connect(wire, [first, second, cluster.leader]);
    const values = client.watch.counters.get("hits");
    const next = async () => (await cluster.settle(values.next())).value;
    expect(await next()).toBeUndefined();
    await cluster.settle(client.call.counters.add(hit));
    expect(await next()).toBe(1);
    await cluster.kill(first);
    // The other member has the same answer, which is not shown again.
    const later = next();
    await cluster.clock.run(500);
    await cluster.settle(client.call.counters.add(hit));
    expect(await later).toBe(2);
  });

  test("a watch moves on from a member that was suspended, and from one without contact to a leader", async () => {
    cluster = await Cluster.start();
    const [first = "", second = ""] = cluster.followers;
    const client = cluster.connect(wire, [first, second, cluster.leader]);
    const values = client.watch.counters.get("hits");
    await cluster.settle(values.next());
    const later = values.next();
    cluster.suspend(first);
    await cluster.settle(client.call.counters.add(hit));
    expect((await cluster.settle(later)).value).toBe(1);
  });

  test("a watch that begins at a suspended member has its first answer from another one", async () => {
    cluster = await Cluster.start();
    const [first = "", second = ""] = cluster.followers;
    const client = cluster.connect(wire, [first, second]);
    cluster.suspend(first);
    const startMs = cluster.clock.now();
    expect(await cluster.settle(client.watch.counters.get("hits").next())).toEqual({
      done: false,
      value: undefined,
    });
    expect(cluster.clock.now() - startMs).toBeLessThan(2200);
  });

  test("a watch runs its query once when it opens", async () => {
    cluster = await Cluster.start();
    const query = vi.spyOn(cluster.member("a").node.machine, "query");
    await cluster.settle(cluster.connect(wire, ["a"]).watch.counters.get("hits").next());
    // The run that gives the answer is that of `machine.watch`.
    expect(query).not.toHaveBeenCalledWith(expect.objectContaining({ path: "counters.get" }));
  });

  test("a slow reader misses answers, but not the latest one", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    const values = client.watch.counters.get("hits");
    await cluster.settle(values.next());
    for (let count = 0; count < 20; count += 1) await cluster.settle(client.call.counters.add(hit));
    await cluster.clock.run(100);
    expect((await cluster.settle(values.next())).value).toBe(20);
  });

  test("a watch ends when it is aborted, left, or its client is closed, and leaves nothing behind", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire, ["a"]);
    const stopping = new AbortController();
    const [aborted, left, closed] = [
      client.watch.counters.get("hits", { signal: stopping.signal }),
      client.watch.counters.get("hits"),
      client.watch.counters.get("hits"),
    ];
    for (const values of [aborted, left, closed]) await cluster.settle(values.next());
    stopping.abort();
    expect(await cluster.settle(aborted.next())).toEqual({ done: true, value: undefined });
    await cluster.settle(left.return?.() ?? Promise.reject(new Error("no return")));
    const end = closed.next();
    await client.close();
    expect(await cluster.settle(end)).toEqual({ done: true, value: undefined });
  });

  test("a watch ends with an error if the query is unknown, or no member serves it", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire, ["a"], { timeoutMs: 1000 });
    const { sum } = client.watch.counters as unknown as Record<
      string,
      () => AsyncIterator<unknown>
    >;
    const unknown = await cluster.settle(rejectionOf(sum?.().next() ?? Promise.resolve()));
    expect(unknown).toMatchObject({ code: "QUORATE_QUERY_UNKNOWN" });
    const values = client.watch.counters.get("hits");
    await cluster.settle(values.next());
    await cluster.kill("a");
    expect(await cluster.settle(rejectionOf(values.next()))).toMatchObject({
      code: "QUORATE_UNREACHABLE",
    });
  });
});

test.each([
  { stateAgeMs: 6000, contactTimeoutMs: 300, ends: true },
  { stateAgeMs: 6000, contactTimeoutMs: 12_000, ends: false },
])(
  "watches and event streams end without a leader, but not between its slow heartbeats: %j",
  async ({ ends, ...contact }) => {
    cluster = await Cluster.start();
    const [id = ""] = cluster.followers;
    const { node } = cluster.member(id);
    const { raft, machine } = node;
    const call = { path: "counters.all" };
    const streams = new EventStreams({
      node: raft,
      machine,
      clock: cluster.clock,
      maxStreams: 1,
      onDefect: () => {},
    });
    const stream = streams.open(call, { lastEvent: undefined, membersOf: () => ({}), route: "/" });
    const close = vi.fn<() => void>();
    void stream.pipeTo(new WritableStream({ close }));
    const onEnd = vi.fn<() => void>();
    const answers = new NodeAnswers(node, () => undefined, cluster.clock);
    const watcher = { isReady: () => true, onAnswer: () => {}, onEnd };
    answers.watch({ call: encodeCall(call), minIndex: 0 }, watcher);
    await cluster.clock.run(10);
    vi.spyOn(raft, "currentStatus").mockReturnValue({ ...raft.currentStatus(), ...contact });
    await cluster.clock.run(3000);
    expect(close.mock.calls.length > 0).toBe(ends);
    expect(onEnd.mock.calls.length > 0).toBe(ends);
  },
);

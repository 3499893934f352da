// Watches of clients over TCP and HTTP, while members fail.
import type { ClientWatchOptions, WatchStatus } from "@quorate/client";
import type { Call } from "@quorate/state";
import { encodeCall } from "@quorate/state/protocol";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, describe, expect, test, vi } from "vitest";
import { EventStreams } from "../src/http/streams/event-streams.ts";
import { RequestHandler } from "../src/node/request-handler.ts";
import { Cluster, hit, type Wire } from "./support/cluster.ts";

let cluster: Cluster;
afterEach(() => cluster.close());

const wires: readonly Wire[] = ["tcp", "http"];

describe.each(wires)("over %s", (wire) => {
  test("a watch shows the present result and every later one, also when its node ends", async () => {
    cluster = await Cluster.start();
    const [first = "", second = ""] = cluster.followers;
    const client = cluster.connect(wire, [first, second, cluster.leader]);
    const values = client.watch.counters.get("hits");
    const next = async () => (await cluster.settle(values.next())).value;
    expect(await next()).toBeUndefined();
    await cluster.settle(client.call.counters.add(hit));
    expect(await next()).toBe(1);
    await cluster.kill(first);
    // The other member has the same result, which is not shown again.
    const later = next();
    await cluster.clock.run(500);
    await cluster.settle(client.call.counters.add(hit));
    expect(await later).toBe(2);
  });

  test("changing a result affects neither its own watch nor an equal one", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    const [one, other] = [client.watch.counters.all(), client.watch.counters.all()];
    Object.assign((await cluster.settle(one.next())).value ?? {}, { hits: 1 });
    expect((await cluster.settle(other.next())).value).toEqual({});
    await cluster.settle(client.call.counters.add(hit));
    expect((await cluster.settle(one.next())).value).toEqual({ hits: 1 });
  });

  test("a watch moves on from a node that was suspended, and from one without contact to a leader", async () => {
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

  test("a watch that begins at a suspended node has its first result from another one", async () => {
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

  test("a watch and a feed report once that an outage begins, and that it ends", async () => {
    cluster = await Cluster.start();
    const [first = "", second = ""] = cluster.followers;
    const client = cluster.connect(wire, [first, second]);
    const ofWatch: WatchStatus[] = [];
    const ofFeed: WatchStatus[] = [];
    const values = client.watch.counters.get("hits", { onStatus: (now) => ofWatch.push(now) });
    const items = client.changes.counters.counters({ onStatus: (now) => ofFeed.push(now) });
    await cluster.settle(Promise.all([values.next(), items.next()]));
    void items.next();
    await cluster.clock.run(100);
    cluster.isolate(first);
    cluster.isolate(second);
    await cluster.clock.run(10_000);
    const lost = { isCurrent: false, error: expect.objectContaining({ retryable: true }) };
    expect(ofWatch).toEqual([{ isCurrent: true }, lost]);
    cluster.heal();
    await cluster.clock.run(5000);
    expect(ofWatch).toEqual([{ isCurrent: true }, lost, { isCurrent: true }]);
    expect(ofFeed).toEqual([{ isCurrent: true }, lost, { isCurrent: true }]);
  });

  test("an error of onStatus ends its own watch alone", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    const onStatus = (): void => {
      throw new Error("a mistake of the page");
    };
    const failing = rejectionOf(client.watch.counters.get("hits", { onStatus }).next());
    expect((await cluster.settle(client.watch.counters.all().next())).value).toEqual({});
    expect(await failing).toMatchObject({ message: "a mistake of the page" });
  });

  test("a watch runs its query once when it opens", async () => {
    cluster = await Cluster.start();
    const query = vi.spyOn(cluster.member("a").node.machine, "query");
    await cluster.settle(cluster.connect(wire, ["a"]).watch.counters.get("hits").next());
    // The result comes from the run of the query in `machine.watch`.
    expect(query).not.toHaveBeenCalledWith(expect.objectContaining({ path: "counters.get" }));
  });

  test("the first result includes a write of another client that the first node lacks", async () => {
    cluster = await Cluster.start();
    const [lagging = "", other = ""] = cluster.followers;
    cluster.isolate(lagging);
    await cluster.settle(cluster.connect(wire, [cluster.leader]).call.counters.add(hit));
    const values = cluster.connect(wire, [lagging, other]).watch.counters.get("hits");
    expect((await cluster.settle(values.next())).value).toBe(1);
  });

  test("a watch leaves a node that is cut off, and does not go back to its old state", async () => {
    cluster = await Cluster.start();
    const [lagging = "", other = ""] = cluster.followers;
    const { leader } = cluster;
    const add = () => cluster.settle(cluster.member(leader).node.call.counters.add(hit));
    const values = cluster.connect(wire, [lagging, other]).watch.counters.get("hits");
    await cluster.settle(values.next());
    cluster.isolate(lagging);
    await add();
    expect((await cluster.settle(values.next())).value).toBe(1);
    const next = values.next();
    await cluster.kill(other);
    await cluster.clock.run(1000);
    cluster.heal();
    await add();
    expect((await cluster.settle(next)).value).toBe(2);
  });

  test("a reader that changes a result misses no later one", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    const values = client.watch.counters.all();
    Object.assign((await cluster.settle(values.next())).value, { hits: 1 });
    await cluster.settle(client.call.counters.add(hit));
    expect((await cluster.settle(values.next())).value).toEqual({ hits: 1 });
  });

  test("a slow reader misses results, but not the latest one", async () => {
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

  test("a watch ends with an error if the query is unknown, or its time is over", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire, ["a"]);
    const { sum } = client.watch.counters as unknown as Record<
      string,
      () => AsyncIterator<unknown>
    >;
    const unknown = await cluster.settle(rejectionOf(sum?.().next() ?? Promise.resolve()));
    expect(unknown).toMatchObject({ code: "QUORATE_NOT_DEFINED", details: { reason: "query" } });
    const values = client.watch.counters.get("hits", { timeoutMs: 1000 });
    await cluster.settle(values.next());
    await cluster.kill("a");
    expect(await cluster.settle(rejectionOf(values.next()))).toMatchObject({
      code: "QUORATE_UNREACHABLE",
    });
  });
});

/** Opens a stream of events at a member. Returns the values in them, and whether it has ended. */
function eventsAt(id: string, call: Call) {
  const { raft, machine } = cluster.member(id).node;
  const { clock } = cluster;
  const streams = new EventStreams({ node: raft, machine, clock, maxStreams: 1, onDefect() {} });
  const stream = streams.open(call, { lastEvent: undefined, membersOf: (value) => ({ value }) });
  const events = { values: [] as unknown[], hasEnded: false };
  const write = (bytes: Uint8Array): void => {
    const [, data] = new TextDecoder().decode(bytes).split("data: ");
    if (data !== undefined) events.values.push(JSON.parse(data).value);
  };
  void stream.pipeTo(new WritableStream({ write, close: () => void (events.hasEnded = true) }));
  return events;
}

const hits = { path: "counters.get", input: "hits" };

test("the first event at a follower includes a write that it has missed", async () => {
  cluster = await Cluster.start();
  const [follower = ""] = cluster.followers;
  cluster.isolate(follower);
  await cluster.settle(cluster.member(cluster.leader).node.call.counters.add(hit));
  const events = eventsAt(follower, hits);
  await cluster.clock.run(100);
  cluster.heal();
  await cluster.clock.run(2000);
  expect(events).toEqual({ values: [1], hasEnded: false });
});

test("a stream of events outlasts an idle time, and ends when its node is cut off", async () => {
  cluster = await Cluster.start();
  const [follower = ""] = cluster.followers;
  const events = eventsAt(follower, hits);
  await cluster.clock.run(10_000);
  expect(events.hasEnded).toBe(false);
  cluster.isolate(follower);
  await cluster.clock.run(6500);
  expect(events.hasEnded).toBe(true);
});

test("events differ if only the time has changed between them", async () => {
  cluster = await Cluster.start();
  const { machine } = cluster.member("a").node;
  vi.spyOn(machine.tables, "read").mockImplementation((_call, _context, observer) => {
    observer?.onTime();
    return Math.floor(cluster.clock.now() / 1000);
  });
  const events = eventsAt("a", hits);
  await cluster.clock.run(2200);
  expect(new Set(events.values).size).toBeGreaterThanOrEqual(3);
});

test("a node rejects a watch whose client has seen a later index than the leader confirms", async () => {
  cluster = await Cluster.start();
  const handler = new RequestHandler(cluster.member("a").node, () => undefined, {
    clock: cluster.clock,
    onDefect: () => {},
  });
  const onResult = vi.fn<() => void>();
  const onEnd = vi.fn<(failure: Uint8Array) => void>();
  handler.watch(
    { call: encodeCall(hits), minIndex: 1000 },
    { isReady: () => true, onResult, onEnd },
  );
  await cluster.clock.run(100);
  expect(onResult).not.toHaveBeenCalled();
  expect(new TextDecoder().decode(onEnd.mock.lastCall?.[0])).toMatch(
    /QUORATE_MEMBER_BEHIND.*reason.*minIndex/s,
  );
});

/** Returns a watch over HTTP whose first result has been read, and whose network is down. */
async function offlineWatch(options: ClientWatchOptions = {}) {
  cluster = await Cluster.start();
  const network = { isDown: false };
  const client = cluster.connect("http", ["a"], {
    timeoutMs: 1000,
    fetch: (url, init) =>
      network.isDown
        ? Promise.reject(new TypeError("Failed to fetch"))
        : cluster.member("a").handle(new Request(url, init)),
  });
  const values = client.watch.counters.get("hits", options);
  await cluster.settle(values.next());
  network.isDown = true;
  // The restart ends the open response.
  await cluster.restartAlone("a", cluster.backUp("a"));
  cluster.heal();
  await cluster.clock.run(2500);
  return { network, next: values.next() };
}

test.each([
  {
    outage: "an hour of sleep",
    options: { timeoutMs: 20_000 },
    pass: () => cluster.clock.jump(3_600_000),
  },
  {
    outage: "a minute",
    options: {},
    pass: () => cluster.clock.run(60_000),
  },
])("a watch continues after its client was offline for $outage", async ({ options, pass }) => {
  const { network, next } = await offlineWatch(options);
  await pass();
  network.isDown = false;
  await cluster.settle(cluster.member("b").node.call.counters.add(hit));
  expect((await cluster.settle(next)).value).toBe(1);
});

test("a watch throws when its client has been offline for its timeoutMs", async () => {
  const { next } = await offlineWatch({ timeoutMs: 20_000 });
  const ending = rejectionOf(next);
  await cluster.clock.run(20_000);
  const error = await Promise.race([ending, Promise.resolve("silence")]);
  expect(error).toMatchObject({ code: "QUORATE_UNREACHABLE", retryable: true });
});

// Watches inside a member: each is current, or ends with an error that says why it is not.
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Transport } from "@quorate/contracts";
import { defineState, type WatchOptions } from "@quorate/state";
import { migratePath } from "@quorate/state/internal";
import { encodeBody } from "@quorate/state/protocol";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test, vi } from "vitest";
import { Cluster, counters, hit, members, newState } from "../support/state-cluster.ts";

let cluster = new Cluster();
/** This member receives heartbeats and confirmations, but neither entries nor snapshots. */
let starved: string | undefined;

afterEach(async () => {
  for (const node of cluster.nodes.values()) await node.close();
  starved = undefined;
});

function transportOf(id: string): Transport {
  const transport = cluster.network.transport(id);
  return {
    maxMessageBytes: transport.maxMessageBytes,
    start: (receiver) => transport.start(receiver),
    setPeers: (peers) => transport.setPeers(peers),
    close: () => transport.close(),
    send(message) {
      const isLost = message.to === starved && /append|snapshot/i.test(message.type);
      if (!isLost) transport.send(message);
    },
  };
}

async function started(definition = counters) {
  cluster = new Cluster();
  for (const id of members) await cluster.start(id, definition, { transport: transportOf(id) });
  for (const node of cluster.nodes.values()) await cluster.settle(node.ready());
  const [follower = "", other = ""] = members.filter((id) => id !== cluster.leader);
  return { leader: cluster.leader, follower, other };
}

/** The counters, with another function as their query `get`. */
const withQuery = (get: (...parameters: QueryParameters) => number | undefined) =>
  ({ ...counters, queries: { get } }) as typeof counters;
type QueryParameters = [
  ...Parameters<typeof counters.queries.get>,
  context: { now: number; revision: number },
];

const add = (id: string) => cluster.settle(cluster.node(id).call.counters.add(hit));

/** Returns a watch whose first result has been read. */
async function opened(id: string, options: WatchOptions = {}) {
  const watch = cluster.node(id).watch.counters.get("hits", options);
  await cluster.settle(watch.next());
  return watch;
}

function isolate(id: string): void {
  for (const other of members) {
    cluster.network.cut({ from: id, to: other });
    cluster.network.cut({ from: other, to: id });
  }
}

const notCurrent = { code: "QUORATE_STALE_TOO_OLD", retryable: true };

test("the first result at a follower that lags includes an acknowledged write", async () => {
  const { leader, follower } = await started();
  starved = follower;
  await add(leader);
  const first = cluster.node(follower).watch.counters.get("hits").next();
  await cluster.clock.run(500);
  starved = undefined;
  expect((await cluster.settle(first)).value).toBe(1);
});

test("a watch does not begin with a confirmation that was in flight before it", async () => {
  const { leader, follower } = await started();
  const { raft, watch } = cluster.node(follower);
  const earlier = await cluster.settle(raft.query({ path: "" }, { forward: true }));
  const inFlight = Promise.withResolvers<typeof earlier>();
  vi.spyOn(raft, "query").mockReturnValueOnce(inFlight.promise);
  void watch.counters.get("other").next();
  starved = follower;
  await add(leader);
  const first = watch.counters.get("hits").next();
  inFlight.resolve(earlier);
  await cluster.clock.run(100);
  starved = undefined;
  expect((await cluster.settle(first)).value).toBe(1);
});

test.each(["leader", "follower"] as const)(
  "a watch at a %s that is cut off throws",
  async (role) => {
    const id = (await started())[role];
    const watch = await opened(id);
    isolate(id);
    const cutAtMs = cluster.clock.now();
    expect(await cluster.settle(rejectionOf(watch.next()))).toMatchObject(notCurrent);
    expect(cluster.clock.now() - cutAtMs).toBeLessThan(6500);
  },
);

test("a watch throws at a follower that receives heartbeats but cannot catch up", async () => {
  const { leader, follower } = await started();
  const watch = await opened(follower);
  starved = follower;
  await add(leader);
  expect(await cluster.settle(rejectionOf(watch.next()))).toMatchObject(notCurrent);
  expect(cluster.node(follower).raft.currentStatus().leaderId).toBe(leader);
});

test("a watch at a node that was removed throws", async () => {
  const { leader, follower } = await started();
  const watch = await opened(follower);
  const { raft } = cluster.node(leader);
  await cluster.settle(raft.changeMembership([{ type: "remove", id: follower }]));
  expect(await cluster.settle(rejectionOf(watch.next()))).toMatchObject(notCurrent);
});

test("a watch that begins without a leader throws after its timeout", async () => {
  cluster = new Cluster();
  const { watch } = await cluster.start("a");
  const first = watch.counters.get("hits", { timeoutMs: 1000 }).next();
  expect(await cluster.settle(rejectionOf(first))).toMatchObject({
    ...notCurrent,
    details: { causeCode: "QUORATE_NO_LEADER" },
  });
  expect(Math.floor(cluster.clock.now() / 200)).toBe(5);
});

test("a watch outlasts an idle time and an election", async () => {
  const { leader, follower, other } = await started();
  const next = (await opened(follower)).next();
  await cluster.clock.run(7900);
  isolate(leader);
  await cluster.clock.run(7000);
  await add(other);
  expect((await cluster.settle(next)).value).toBe(1);
});

test("a watch without a timeout outlasts an outage", async () => {
  const { leader, follower } = await started();
  const next = (await opened(follower, { timeoutMs: Infinity })).next();
  isolate(follower);
  await add(leader);
  await cluster.clock.run(12_000);
  cluster.network.heal();
  expect((await cluster.settle(next)).value).toBe(1);
});

test("a watch throws when a breaking migration begins that its release lacks", async () => {
  const breaking = defineState({
    ...counters,
    migrations: { clean: { drop: "unused", breaking: true } },
  });
  const newer = newState({ counters: breaking });
  const step = encodeBody({ path: migratePath, input: "unused.clean" });
  newer.tables.run(step, newer.layer.queryContext());
  const { follower } = await started();
  const watch = await opened(follower);
  // The step writes no key that the watch reads.
  cluster.node(follower).machine.tables.apply(newer.tables.seal());
  const ending = rejectionOf(watch.next());
  await cluster.clock.run(10);
  const error = await Promise.race([ending, nextTurn("silence")]);
  expect(error).toMatchObject({ code: "QUORATE_RELEASE_OUTDATED" });
});

test.each(["leader", "follower"] as const)(
  "time passes in the queries and watches of a %s without any write",
  async (role) => {
    const ids = await started(withQuery((_tables, _name, { now }) => Math.floor(now / 1000)));
    const { read, watch } = cluster.node(ids[role]);
    const seconds = watch.counters.get("");
    const { value: first } = await cluster.settle(seconds.next());
    await cluster.clock.run(3000);
    expect(await cluster.settle(read.counters.get(""))).toBe(first + 3);
    expect((await cluster.settle(seconds.next())).value).toBe(first + 3);
  },
);

test("a watch on a query that reads the revision follows writes to any key", async () => {
  const { leader } = await started(withQuery((_tables, _name, { revision }) => revision));
  const revisions = cluster.node(leader).watch.counters.get("");
  const { value: first } = await cluster.settle(revisions.next());
  await add(leader);
  await cluster.clock.run(200);
  const next = Promise.race([revisions.next(), nextTurn({ value: "silence" })]);
  expect((await next).value).toBe(first + 1);
});

test("one write that concerns 500 scans runs only a few of them in each turn", async () => {
  const runsAtMs: number[] = [];
  const { leader } = await started(
    withQuery((tables) => {
      runsAtMs.push(cluster.clock.now());
      return [...tables.counters.entries()].length;
    }),
  );
  const { watch } = cluster.node(leader);
  const watches = Array.from({ length: 500 }, (_, at) => watch.counters.get(`${at}`));
  const nextOfAll = () => cluster.settle(Promise.all(watches.map((each) => each.next())));
  await nextOfAll();
  await add(leader);
  expect(await nextOfAll()).toEqual(watches.map(() => ({ done: false, value: 1 })));
  // The virtual clock stands still during a turn.
  const runsOfEachTurn = runsAtMs.map((atMs) => runsAtMs.filter((other) => other === atMs).length);
  expect(Math.max(...runsOfEachTurn)).toBeLessThanOrEqual(32);
});

test("a watch that is aborted between two results leaves no confirmations behind", async () => {
  const { follower } = await started();
  const ending = new AbortController();
  await opened(follower, { signal: ending.signal });
  ending.abort();
  const query = vi.spyOn(cluster.node(follower).raft, "query");
  await cluster.clock.run(3000);
  expect(query).not.toHaveBeenCalled();
});

async function abandonedState(): Promise<WeakRef<object>> {
  const { leader } = await started();
  await opened(leader, { signal: new AbortController().signal });
  const state = new WeakRef(cluster.node(leader).machine);
  cluster = new Cluster();
  return state;
}

test("an open watch does not keep a node in memory that was dropped, as by a crash", async () => {
  const state = await abandonedState();
  // A weak reference keeps its target until the end of the turn.
  await nextTurn();
  globalThis.gc?.();
  expect(state.deref()).toBeUndefined();
});

// A client's local copies over TCP and HTTP, while members fail and the cluster is restored.

import { getEventListeners } from "node:events";
import { inspect } from "node:util";
import type { ClientCopyOptions, WatchStatus } from "@quorate/client";
import { sleep } from "@quorate/contracts/internal";
import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { type Client, Cluster, hit, longNames, type Wire } from "./support/cluster.ts";

let cluster: Cluster;
afterEach(() => cluster.close());

const add = (writer: Client, name: string) =>
  cluster.settle(writer.call.counters.add({ name, by: 1 }));

/** Adds 1 to each of 240 counters in one batch. Their long names make it span several pages. */
function addToAll(writer: Client, options = { atomic: false }) {
  const inputs = longNames(240);
  return cluster.settle(
    writer.batch((call) => inputs.map((each) => call.counters.add(each)), options),
  );
}

/** Opens a copy, and records its statuses, its changed keys and every state that it shows. */
async function open(client: Client, options: ClientCopyOptions = {}) {
  const statuses: (true | string)[] = [];
  const onStatus = ({ isCurrent, error }: WatchStatus) => statuses.push(isCurrent || error.code);
  const copy = await cluster.settle(client.copy.counters.counters({ onStatus, ...options }));
  const changes: (readonly string[])[] = [];
  const shown: string[] = [];
  copy.onChange((keys) => {
    changes.push(keys);
    shown.push(`${copy.size} at ${[...new Set(copy.values())].join()}`);
  });
  return { copy, statuses, changes, shown };
}

describe.each<Wire>(["tcp", "http"])("over %s", (wire) => {
  test("a copy starts with every acknowledged write to its prefix, and follows later ones", async () => {
    cluster = await Cluster.start();
    const writer = cluster.connect(wire);
    for (const name of ["flags/b", "other"]) await add(writer, name);
    const reader = cluster.connect(wire, cluster.followers);
    const { copy, changes, statuses } = await open(reader, { prefix: "flags/" });
    expect([...copy]).toEqual([["flags/b", 1]]);
    expect(copy.isCurrent).toBe(true);
    expect(inspect(copy)).toBe("Map(1) { 'flags/b' => 1 }");

    for (const name of ["flags/a", "other"]) await add(writer, name);
    await cluster.settle(writer.call.counters.reset("flags/b"));
    await cluster.clock.run(20_000);
    expect([...copy]).toEqual([["flags/a", 1]]);
    expect(changes.flat()).toEqual(["flags/a", "flags/b"]);
    expect(statuses).toEqual([]);
  });

  test.each([true, false])(
    "a batch of several pages appears at once (atomic: %s)",
    async (atomic) => {
      cluster = await Cluster.start();
      const { shown } = await open(cluster.connect(wire));
      await addToAll(cluster.connect(wire), { atomic });
      await cluster.clock.run(1000);
      expect(shown).toEqual(["240 at 1"]);
    },
  );

  test("the first copy is whole, even if a batch lands between its pages", async () => {
    cluster = await Cluster.start();
    const writer = cluster.connect(wire);
    await addToAll(writer);
    const opening = cluster.connect(wire).copy.counters.counters();
    const first = opening.then((copy) => [copy.size, new Set(copy.values()).size]);
    await addToAll(writer);
    expect(await cluster.settle(first)).toEqual([240, 1]);
  });

  test.each(["kill", "suspend", "isolate"] as const)(
    "after `%s` on its member, a copy says that it's stale and then catches up",
    async (fault) => {
      cluster = await Cluster.start();
      const [failing = "", other = ""] = cluster.followers;
      const { copy, statuses } = await open(cluster.connect(wire, [failing, other]));
      await cluster[fault](failing);
      await add(cluster.connect(wire, [cluster.leader]), "hits");
      await cluster.clock.run(10_000);
      expect(statuses).toEqual([expect.stringMatching(/^QUORATE_/), true]);
      expect([...copy]).toEqual([["hits", 1]]);
    },
  );

  test("a copy keeps its records through a long outage, and is only current once it has caught up", async () => {
    cluster = await Cluster.start();
    const writer = cluster.connect(wire, [cluster.leader]);
    const [failing = ""] = cluster.followers;
    await addToAll(writer);
    const whenCurrent: unknown[] = [];
    const onStatus = () => copy.isCurrent && whenCurrent.push(...new Set(copy.values()));
    const { copy } = await open(cluster.connect(wire, [failing]), { onStatus, timeoutMs: 1000 });
    cluster.isolate(failing);
    for (let round = 0; round < 3; round += 1) await addToAll(writer);
    await cluster.clock.run(30_000);
    expect([copy.isCurrent, copy.size]).toEqual([false, 240]);
    cluster.heal();
    await cluster.clock.run(10_000);
    expect(whenCurrent).toEqual([4]);
  });

  test("a copy is current again after an outage in which nothing was written", async () => {
    cluster = await Cluster.start();
    const [failing = ""] = cluster.followers;
    const { statuses, changes } = await open(cluster.connect(wire, [failing]));
    cluster.isolate(failing);
    await cluster.clock.run(10_000);
    cluster.heal();
    await cluster.clock.run(10_000);
    expect(statuses).toEqual(["QUORATE_STALE_TOO_OLD", true]);
    expect(changes).toEqual([]);
  });

  test("after its cursor expires, a copy is replaced at once and reports only the differences", async () => {
    cluster = await Cluster.start({}, { feedBytes: 65_536 });
    const writer = cluster.connect(wire);
    await add(writer, "unchanged");
    const { statuses, changes, shown } = await open(cluster.connect(wire));
    await addToAll(writer);
    await cluster.clock.run(1000);
    expect(statuses).toEqual(["QUORATE_CURSOR_EXPIRED", true]);
    expect(shown).toEqual(["241 at 1"]);
    expect(changes.flat()).toHaveLength(240);
  });

  test("copies follow a restore, while the client's calls stay pinned to the old cluster", async () => {
    cluster = await Cluster.start();
    const writer = cluster.connect(wire);
    for (const name of ["kept", "changed"]) await add(writer, name);
    const backup = cluster.backUp(cluster.leader);
    for (const name of ["changed", "lost"]) await add(writer, name);
    const reader = cluster.connect(wire);
    const [one, other] = [await open(reader), await open(reader, { prefix: "lost" })];

    await cluster.restore(backup);
    await cluster.clock.run(30_000);
    expect(Object.fromEntries(one.copy)).toEqual({ kept: 1, changed: 1 });
    expect(one.changes).toEqual([["changed", "lost"]]);
    expect([one.copy.isCurrent, other.copy.isCurrent, other.copy.size]).toEqual([true, true, 0]);
    const changed = { code: "QUORATE_CLUSTER_CHANGED" };
    expect(reader.signal.reason).toMatchObject(changed);
    await expect(cluster.settle(reader.call.counters.add(hit))).rejects.toMatchObject(changed);

    await add(cluster.connect(wire, ["a"]), "new");
    await cluster.clock.run(1000);
    expect(one.copy.get("new")).toBe(1);
    await reader.close();
    expect(one.copy.signal.reason).toMatchObject({ code: "QUORATE_CLOSED" });
  });

  test("a copy doesn't leave the cluster that the `clusterId` option names", async () => {
    cluster = await Cluster.start();
    const writer = cluster.connect(wire);
    await add(writer, "hits");
    const { clusterId } = writer;
    const { copy, statuses } = await open(cluster.connect(wire, undefined, { clusterId }));
    await cluster.replace();
    await cluster.clock.run(30_000);
    expect(copy.signal.reason).toMatchObject({ code: "QUORATE_CLUSTER_CHANGED" });
    expect(statuses.at(-1)).toBe("QUORATE_CLUSTER_CHANGED");
    expect([copy.isCurrent, copy.get("hits")]).toEqual([false, 1]);
  });

  test("the first copy times out, and can be ended by its signal or by closing the client", async () => {
    cluster = await Cluster.start();
    for (const id of cluster.members.keys()) cluster.suspend(id);
    const client = cluster.connect(wire);
    const codeOf = (options: ClientCopyOptions) =>
      client.copy.counters.counters(options).catch((error: { code: string }) => error.code);
    expect(await cluster.settle(codeOf({}))).toBe("QUORATE_UNREACHABLE");
    expect(await codeOf({ signal: AbortSignal.abort() })).toBe("QUORATE_ABORTED");

    const abort = new AbortController();
    const waiting = [codeOf({ signal: abort.signal }), codeOf({ timeoutMs: Infinity })];
    await cluster.clock.run(100);
    abort.abort();
    await cluster.clock.run(20_000);
    await client.close();
    expect(await Promise.all(waiting)).toEqual(["QUORATE_ABORTED", "QUORATE_CLOSED"]);
    expect(await codeOf({})).toBe("QUORATE_CLOSED");
  });

  test("a copy that has been closed or aborted keeps its records and gets no more", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    await add(client, "hits");
    const abort = new AbortController();
    const closed = await open(client, { signal: abort.signal });
    closed.copy.close();
    expect(getEventListeners(abort.signal, "abort")).toEqual([]);
    const aborted = await open(client, { signal: abort.signal });
    abort.abort();
    await add(client, "hits");
    await cluster.clock.run(1000);
    for (const { copy } of [closed, aborted]) {
      expect([copy.isCurrent, copy.signal.aborted, copy.get("hits")]).toEqual([false, true, 1]);
    }
    expect([closed.statuses, aborted.statuses]).toEqual([[], ["QUORATE_ABORTED"]]);
  });
});

test("a copy outlasts a proxy that responds with 404 for a while", async () => {
  cluster = await Cluster.start();
  let requests: number | undefined;
  const fetch = async (url: string, init: RequestInit) => {
    if (requests === undefined) return cluster.member("a").handle(new Request(url, init));
    requests += 1;
    return new Response(undefined, { status: 404 });
  };
  const { copy, statuses } = await open(cluster.connect("http", ["a"], { fetch }));
  const writer = cluster.connect("tcp");
  requests = 0;
  await add(writer, "hits");
  await cluster.clock.run(60_000);
  expect(requests).toBeLessThan(30);
  requests = undefined;
  await add(writer, "hits");
  await cluster.clock.run(10_000);
  expect(statuses).toEqual(["QUORATE_RESPONSE_INVALID", true]);
  expect(copy.get("hits")).toBe(2);
});

test("a copy that can't reach the end of the feed stops being current", async () => {
  cluster = await Cluster.start();
  let delayMs = 0;
  const fetch = async (url: string, init: RequestInit) => {
    await sleep(cluster.clock, delayMs);
    return cluster.member("a").handle(new Request(url, init));
  };
  const { copy, statuses } = await open(cluster.connect("http", ["a"], { fetch }));
  const writer = cluster.connect("tcp");
  delayMs = 900;
  for (let round = 0; round < 10; round += 1) await addToAll(writer);
  await cluster.clock.run(30_000);
  expect(statuses).toEqual(["QUORATE_STALE_TOO_OLD", true]);
  expect(new Set(copy.values())).toEqual(new Set([10]));
});

test("a listener that throws or rejects is logged, and affects nothing else", async () => {
  const logged = vi.spyOn(console, "error").mockImplementation(() => {});
  onTestFinished(() => logged.mockRestore());
  cluster = await Cluster.start();
  const client = cluster.connect("tcp");
  const { copy } = await open(client);
  const error = new Error("a bug in the application");
  const removeThrowing = copy.onChange(() => {
    throw error;
  });
  const removeRejecting = copy.onChange(() => Promise.reject(error));
  const values: unknown[] = [];
  copy.onChange(() => values.push(copy.get("hits")));
  await add(client, "hits");
  await cluster.clock.run(100);
  removeThrowing();
  removeRejecting();
  await add(client, "hits");
  await cluster.clock.run(100);
  expect(values).toEqual([1, 2]);
  expect(logged.mock.calls.map((args) => args.at(-1))).toEqual([error, error]);
});

test("an iterator isn't affected by an update", async () => {
  cluster = await Cluster.start();
  const client = cluster.connect("tcp");
  for (const name of ["c", "b"]) await add(client, name);
  const { copy } = await open(client);
  const iterators = [copy.keys(), copy.values(), copy[Symbol.iterator]()];
  for (const name of ["a", "c"]) await add(client, name);
  await cluster.clock.run(100);
  expect(iterators.map((each) => [...each].join(" "))).toEqual(["b c", "1 1", "b,1 c,1"]);
  const visited: string[] = [];
  copy.forEach((value, key) => visited.push(`${key}=${value}`));
  expect(visited).toEqual(["a=1", "b=1", "c=2"]);
});

test("a mistake in the call is reported at once", async () => {
  cluster = await Cluster.start();
  const { copy } = cluster.connect("tcp");
  const invalid = { code: "QUORATE_ARGUMENT_INVALID" };
  // @ts-expect-error: a copy can't start from a cursor
  await expect(copy.counters.counters({ after: "1" })).rejects.toMatchObject(invalid);
  await expect(copy.counters.counters({ prefix: "\ud800" })).rejects.toMatchObject(invalid);
  // @ts-expect-error: there's no such table
  const unknown = cluster.settle(copy.counters.missing());
  await expect(unknown).rejects.toMatchObject({ code: "QUORATE_NOT_DEFINED" });
});

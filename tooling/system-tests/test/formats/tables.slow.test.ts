// Opens the tables, locks and jobs that an earlier release stored, from their data directory, their
// plain archive and a backup file.

import { rmSync } from "node:fs";
import { join } from "node:path";
import { encodeCall, type RequestId, unwrap } from "@quorate/state/protocol";
import { locks, start, type StateNode } from "quorate";
import { describe, expect, onTestFinished, test } from "vitest";
import { DAY_MS, retired, shopState, stateLimits, values } from "./programs.ts";
import {
  copySample,
  logger,
  type Place,
  places,
  quorate,
  recordedWith,
  restore,
  untilArchived,
} from "./samples.ts";

/** The sample has undeclared tables next to empty ones, so its upgrade step is to declare them. */
const upgraded = { ...shopState, retired };

type Shop = StateNode<typeof upgraded>;
type Recorded = {
  readonly clusterId: string;
  readonly nodeId: string;
  readonly incarnation: string;
  readonly firstCluster: { readonly clusterId: string };
  readonly snapshotIndex: number;
  readonly revision: number;
  readonly keyed: Record<Place | `${Place}Batch`, unknown>;
  readonly sessions: Record<Place, { session: number; secret: string; result: unknown }>;
  readonly tokens: Record<Place, number>;
  readonly cursors: Record<Place, string>;
  readonly locks: readonly { readonly token: number }[];
  readonly jobs: readonly object[];
};

const recorded = recordedWith("format-1", "tables") as Recorded;
const BACKUP = "backups/shop-20270105T124635Z-4fe12bb67c6c194a.snapshot";

const migratedOrders = [
  ["2024/1", { item: "tea", count: 1, currency: "EUR" }],
  ["2024/3", { item: "honey", count: 1, currency: "EUR" }],
];
const ordersIn = (place: Place) => [
  [`${place}/batch`, { item: "cup", count: 3 }],
  [`${place}/keyed`, { item: "coffee", count: 2 }],
  [`${place}/session`, { item: "spoon", count: 4 }],
];
const nested = { z: 1, a: { y: [{ c: 1, b: 2 }], x: 2 } };
const valuesIn = (place: Place) =>
  Object.entries({ ...values, keyed: nested })
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .map(([key, value]) => [`${place}/${key}`, { value }]);
const tables = {
  orders: [...migratedOrders, ...places.flatMap(ordersIn)],
  values: places.flatMap(valuesIn),
  carts: places.map((place) => [place, "pot"]),
  outbox: [],
  refunds: [],
};

const copy = (path: string) => join(copySample("format-1", "tables"), path);
const hour = (count: number) => Date.UTC(2024, 0, 1, count);

async function open(data: string, archive?: string): Promise<Shop> {
  const archiving = archive === undefined ? {} : { archive, archiveKey: "none" };
  const options = { cluster: "shop", state: upgraded, stateLimits, logger };
  const node = await start({ ...options, ...archiving, data });
  onTestFinished(() => node.close());
  await node.ready();
  return node;
}

/** Sends a call as a client would, which lets it name a stored session or claim. */
async function send(node: Shop, path: string, input: object, requestId?: RequestId) {
  const { result } = await node.runRequest(encodeCall({ path, input }, { requestId }));
  return unwrap(result);
}

describe.each([
  ["data directory", async () => copy("data")],
  ["archive", () => restore(copy("archive"))],
  ["backup file", () => restore(copy(BACKUP))],
])("the %s", (_, dataOf) => {
  test("has every record and job, and keeps a new write across a restart", async () => {
    const data = await dataOf();
    const node = await open(data);
    // The migration has already run, so it must leave the newer orders without a currency.
    await node.migrate();
    expect(await node.read.shop.all()).toEqual({ ...tables, revision: expect.any(Number) });
    for (const place of places) {
      expect(await node.read.shop.cartMs(place)).toBeGreaterThan(DAY_MS / 2);
      expect(await node.read.shop.cartMs(place)).toBeLessThan(DAY_MS);
      expect(await node.read.shop.orders(`${place}/`)).toEqual(ordersIn(place));
      expect(await node.read.locks.job(`${place}/report`)).toMatchObject({
        latestDueAt: hour(5),
        lastRun: { dueAt: hour(1), owner: "worker-1", status: "failed" },
      });
    }

    const { revision } = await node.call.shop.order({ id: "today", item: "jam", count: 5 });
    expect(revision).toBeGreaterThan(recorded.revision);
    await node.takeSnapshot();
    await node.close();
    const reopened = await open(data);
    const orders = [...tables.orders, ["today", { item: "jam", count: 5 }]];
    expect(await reopened.read.shop.all()).toMatchObject({ ...tables, orders });
  });

  test("refuses undeclared tables next to empty ones, and keeps their records", async () => {
    const data = await dataOf();
    const options = { cluster: "shop", state: shopState, stateLimits, logger, data };
    await using refusing = await start(options);
    await expect(refusing.ready()).rejects.toMatchObject({
      code: "QUORATE_STATE_INVALID",
      message: expect.stringMatching(/records in table "(banners|coupons)"/),
    });
    await refusing.close();

    // Once it has stored its notes, a release can leave the tables out again.
    const declaring = await open(data);
    await declaring.call.shop.enqueue("today");
    await declaring.close();
    await using without = await start(options);
    await without.ready();
    await without.takeSnapshot();
    await without.close();

    const node = await open(data);
    expect(await node.read.retired.all()).toEqual([
      ["WELCOME", 10],
      ["home", "Sale"],
    ]);
  });
});

test("the node keeps its identity and its revision", async () => {
  const node = await open(copy("data"));
  const { clusterId, incarnation, nodeId, revision } = recorded;
  expect(node.raft.currentStatus()).toMatchObject({ id: nodeId, clusterId, incarnation });
  expect(await node.read.shop.all()).toMatchObject({ revision });
});

test("all locks and jobs are as they were, and a new lock gets a higher token", async () => {
  const node = await open(copy("data"));
  expect(await node.read.locks.list({})).toMatchObject({ locks: recorded.locks });
  expect(await node.read.locks.listJobs({})).toMatchObject({ jobs: recorded.jobs });
  await using lock = await locks(node).acquire("today", { ttlMs: DAY_MS });
  expect(lock.token).toBeGreaterThan(Math.max(...recorded.locks.map(({ token }) => token)));
});

describe.each(places)("from the %s", (place) => {
  test("a retry with an idempotency key gets its first result and doesn't run again", async () => {
    const node = await open(copy("data"));
    const key = (name: string) => ({ idempotencyKey: `${place}-${name}` });
    const { order, put } = node.call.shop;
    // The properties are in their original order, which deliberately isn't alphabetical.
    const keyed = { item: "coffee", id: `${place}/keyed`, count: 2 };
    expect(await order(keyed, key("order"))).toEqual(recorded.keyed[place]);
    await put({ key: `${place}/keyed`, value: nested }, key("nested-ключ"));
    await expect(
      order({ id: `${place}/cancelled`, item: "milk", count: 1 }, key("rejected")),
    ).rejects.toMatchObject({ code: "DUPLICATE_ORDER" });
    const batch = await node.batch(
      ({ shop }) => [
        shop.order({ item: "cup", id: `${place}/batch`, count: 3 }),
        shop.enqueue(place),
      ],
      key("batch"),
    );
    expect(batch).toEqual(recorded.keyed[`${place}Batch`]);
    await expect(order({ ...keyed, count: 9 }, key("order"))).rejects.toMatchObject({
      code: "QUORATE_KEY_REUSED",
    });
    expect(await node.read.shop.all()).toEqual({ ...tables, revision: recorded.revision });
  });

  test("a session replays its result and accepts the next call", async () => {
    const node = await open(copy("data"));
    const { result, ...session } = recorded.sessions[place];
    const order = (id: string, sequence: number) => {
      const requestId = { ...session, sequence, acknowledgedBelow: 1 };
      return send(node, "shop.order", { item: "spoon", id, count: 4 }, requestId);
    };
    expect(await order(`${place}/session`, 1)).toEqual(result);
    expect(await order("today", 2)).toMatchObject({ id: "today" });
  });

  test("a change feed resumes at a saved cursor", async () => {
    const node = await open(copy("data"));
    const feed = node.changes.shop.orders({ after: recorded.cursors[place] });
    const { value } = await feed.next();
    await feed.return?.();
    expect(value.writes).toEqual([{ key: `${place}/keyed`, value: { item: "coffee", count: 2 } }]);
  });

  test("a lock excludes others until its holder releases it", async () => {
    const node = await open(copy("data"));
    const name = `${place}/held`;
    await node.call.locks.check({ name, token: recorded.tokens[place] });
    expect(await locks(node).tryAcquire(name)).toBeUndefined();
    await send(node, "locks.release", { name, id: `${place}-1` });
    expect(await locks(node).inspect(name)).toBeUndefined();
  });

  test("jobs carry on from their stored runs", async () => {
    const node = await open(copy("data"));
    const runOnce = (name: string, dueAt: number, rules = {}) =>
      locks(node).runOnce(`${place}/${name}`, { dueAt, ttlMs: DAY_MS, ...rules }, () => {});

    expect(await runOnce("twice", hour(1), { maxRuns: 2 })).toBe(false);
    expect(await runOnce("twice", hour(2), { maxRuns: 2 })).toBe(true);
    expect(await runOnce("twice", hour(3), { maxRuns: 2 })).toBe(false);

    const claim = { id: "today", owner: "worker-2", ttlMs: DAY_MS };
    const retry = { ...claim, name: `${place}/retried`, dueAt: hour(1), maxAttempts: 3 };
    expect(await send(node, "locks.retryRun", retry)).toMatchObject({ attempt: 2 });

    // The stored run hasn't finished, so its findings are passed on to the next one.
    const name = `${place}/report`;
    const next = { ...claim, name, dueAt: hour(6), previousDueAt: hour(5) };
    expect(await send(node, "locks.startRun", next)).toMatchObject({
      incomplete: [{ reason: "interrupted" }, { reason: "missed" }],
    });
    await send(node, "locks.finishRun", { name, id: `${place}-r3` });
    expect(await locks(node).inspectJob(name)).toMatchObject({
      lastRun: { dueAt: hour(5), status: "succeeded" },
    });
  });
});

test("the archive can be restored to an earlier point, and to the cluster before", async () => {
  const archive = copy("archive");
  const earlier = await open(await restore(archive, "--index", String(recorded.snapshotIndex)));
  expect(await earlier.read.shop.all()).toMatchObject({
    orders: [
      migratedOrders[0],
      ["2024/2", { item: "sugar", count: 1 }],
      migratedOrders[1],
      ...ordersIn("snapshot"),
    ],
    values: valuesIn("snapshot"),
  });
  const first = await open(await restore(archive, "--cluster-id", recorded.firstCluster.clusterId));
  expect(await first.read.shop.orders("")).toEqual([
    ["2024/1", { item: "tea", count: 1 }],
    ["2024/3", { item: "honey", count: 1 }],
  ]);
});

test("the node carries on uploading to its archive", async () => {
  const sample = copySample("format-1", "tables");
  const archive = join(sample, "archive");
  const node = await open(join(sample, "data"), archive);
  await node.call.shop.order({ id: "today", item: "jam", count: 5 });
  await untilArchived(node.raft);
  await node.close();

  await quorate("archive", "verify", archive);
  const restored = await open(await restore(archive));
  const orders = [...tables.orders, ["today", { item: "jam", count: 5 }]];
  expect(await restored.read.shop.all()).toMatchObject({ ...tables, orders });
});

test("the node remembers where it was restored from, and takes over that archive", async () => {
  const sample = copySample("format-1", "tables");
  const archive = join(sample, "archive");
  // Leave the archive as it was before the restored cluster's first upload.
  rmSync(join(archive, "descents"), { recursive: true });
  rmSync(join(archive, recorded.clusterId), { recursive: true });
  const node = await open(join(sample, "data"), archive);
  await untilArchived(node.raft);
  await node.close();

  const restored = await open(await restore(archive));
  expect(await restored.read.shop.all()).toMatchObject(tables);
});

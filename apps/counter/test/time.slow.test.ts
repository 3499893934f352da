// Records expire and idempotency keys age by the time of the cluster, whatever wall clocks show.

import { memoryDisk, memoryLogStorage } from "@quorate/memory";
import { epochMs, ids, replyOf } from "@quorate/server/fixtures";
import { resolveLimits, TableEngine } from "@quorate/state/internal";
import { decodeCompletion, encodeBody } from "@quorate/state/protocol";
import { expect, test } from "vitest";
import { counters } from "../src/state/counters.ts";
import { run } from "./support/run.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

const YEAR_MS = 365 * 86_400_000;

function fetchIn(cluster: VirtualCluster, url: string, init: RequestInit): Promise<Response> {
  const service = cluster.service(new URL(url).hostname.slice(0, 2));
  return cluster.settle(Promise.resolve(service.handle(new Request(url, init))));
}

/** Sends a request such as `PUT n1/v1/registers/k`. */
function send(cluster: VirtualCluster, line: string, body?: object, key?: string) {
  const [method = "", target = ""] = line.split(" ");
  const headers = { "content-type": "application/json", ...(key && { "idempotency-key": key }) };
  const init = { method, headers, ...(body && { body: JSON.stringify(body) }) };
  return fetchIn(cluster, `http://${target.replace("/", ".test/")}`, init).then(replyOf);
}

function cli(cluster: VirtualCluster, line: string) {
  const fetch = (url: string, init: RequestInit) => fetchIn(cluster, url, init);
  return run([...line.split(" "), "--endpoints", "n1.test"], {}, { fetch });
}

/** Starts a cluster that n1 leads. The clock of each node is ahead by its entry in `aheadMs`. */
async function startWithClocks(aheadMs: Record<string, number>): Promise<VirtualCluster> {
  const cluster = new VirtualCluster();
  for (const id of ids) {
    await cluster.startEmpty(id, {
      wallClock: () => epochMs + cluster.clock.now() + (aheadMs[id] ?? 0),
      stateLimits: { keyWindowMs: 5000 },
    });
  }
  await cluster.clock.run(1000);
  await cluster.lead("n1");
  return cluster;
}

test("a key is recognized by a new leader whose clock is two minutes ahead", async () => {
  await using cluster = await startWithClocks({ n2: 120_000 });
  const first = await send(cluster, "POST n1/v1/counters/paid/increments", {}, "order-17");
  await cluster.lead("n2");
  const second = await send(cluster, "POST n2/v1/counters/paid/increments", {}, "order-17");
  expect(first.json).toMatchObject({ value: 1 });
  expect(second.json).toEqual(first.json);
  expect(second.headers.get("idempotency-replayed")).toBe("true");
});

test("one write with a clock a year ahead neither expires nor prolongs any key", async () => {
  const aheadMs = { n1: 0 };
  await using cluster = await startWithClocks(aheadMs);
  const add = async (key: string) =>
    (await send(cluster, "POST n1/v1/counters/hits/increments", {}, key)).json["value"];
  await add("before");
  aheadMs.n1 = YEAR_MS;
  await add("during");
  aheadMs.n1 = 0;
  expect([await add("before"), await add("after")]).toEqual([1, 3]);
  await cluster.clock.run(9000);
  const kept = ids.map((id) => cluster.service(id).node.machine.size().idempotencyKeys);
  expect(kept).toEqual([0, 0, 0]);
  expect(await add("before")).toBe(4);
});

test("a retry whose body arrives after its key was deleted does not run again", async () => {
  await using cluster = await startWithClocks({});
  await send(cluster, "POST n1/v1/counters/paid/increments", {}, "order-17");
  await cluster.clock.run(4900);
  const body = new ReadableStream({
    start(controller) {
      cluster.clock.schedule(cluster.clock.now() + 4000, () => {
        controller.enqueue(new TextEncoder().encode("{}"));
        controller.close();
      });
    },
  });
  const headers = { "content-type": "application/json", "idempotency-key": "order-17" };
  const init = { method: "POST", headers, body, duplex: "half" } as const;
  const response = await fetchIn(cluster, "http://n1.test/v1/counters/paid/increments", init);
  const problem = { code: "QUORATE_RESULT_DISCARDED", outcome: "unknown" };
  expect(await response.json()).toMatchObject(problem);
});

test("the command line works after a node has run with its clock a year ahead", async () => {
  await using cluster = new VirtualCluster();
  const disk = memoryDisk();
  const addAfterStart = async (aheadMs: number) => {
    await cluster.kill("n1");
    await cluster.startEmpty("n1", {
      members: { n1: { http: "http://n1.test" } },
      storage: memoryLogStorage(disk),
      wallClock: () => Date.now() + aheadMs,
    });
    await cluster.clock.run(1000);
    return cli(cluster, "counter add hits");
  };
  expect(await addAfterStart(YEAR_MS)).toMatchObject({ exitCode: 0, stdout: "1\n" });
  expect(await addAfterStart(0)).toMatchObject({ exitCode: 0, stdout: "2\n" });
});

test("a register expires on all nodes after its time, even under another leader", async () => {
  await using cluster = await startWithClocks({ n2: YEAR_MS });
  const written = await send(cluster, "PUT n1/v1/registers/k", { value: 1, ttlMs: 3000 });
  expect(written.json).toMatchObject({ value: 1, ttlMs: 3000 });
  await cluster.lead("n2");
  await cluster.clock.run(1000);
  const remainingMs = expect.toSatisfy((ms: number) => ms > 1500 && ms <= 2000);
  const register = { key: "k", ttlMs: 3000, remainingMs };
  expect((await send(cluster, "GET n2/v1/registers/k")).json).toMatchObject(register);
  expect((await send(cluster, "GET n2/v1/registers")).json).toMatchObject({
    registers: [register],
  });
  await cluster.clock.run(2200);
  for (const id of ids) {
    expect((await send(cluster, `GET ${id}/v1/registers/k?consistency=stale`)).status).toBe(404);
  }
});

test("the command line sets a time to live, shows the rest, and removes it", async () => {
  await using cluster = await VirtualCluster.start();
  await cli(cluster, "register set k 1 --ttl-ms 500");
  await cli(cluster, "register cas k 1 2 --ttl-ms 2000");
  await cluster.clock.run(1000);
  expect((await cli(cluster, "register ttl k")).stdout).toMatch(/^9\d\d\n$/);
  await cli(cluster, "register set k 3");
  await cluster.clock.run(2000);
  expect((await cli(cluster, "register ttl k")).stdout).toBe("null\n");
  expect((await cli(cluster, "register set k 1 --ttl-ms 0")).exitCode).toBe(2);
});

test("a watch on a register that expires gets its write and its deletion, and no more", async () => {
  await using cluster = await VirtualCluster.start();
  const { node } = cluster.service("n1");
  await send(cluster, "PUT n1/v1/registers/k", { value: 1, ttlMs: 3000 });
  const results: unknown[] = [];
  const watching = (async () => {
    for await (const register of node.watch.registers.get("k")) {
      results.push(register);
      if (register === undefined) break;
    }
  })();
  await cluster.clock.run(3500);
  await watching;
  expect(results).toEqual([{ value: 1, revision: 1, ttlMs: 3000 }, undefined]);
});

test("the time of a counter starts with the counter, and later increments keep it", async () => {
  await using cluster = await VirtualCluster.start();
  await cli(cluster, "counter add tries --ttl-ms 2000");
  await cluster.clock.run(1000);
  await cli(cluster, "counter add tries");
  expect((await cli(cluster, "counter ttl tries")).stdout).toMatch(/^9\d\d\n$/);
  await cluster.lead("n2");
  const add = () => send(cluster, "POST n2/v1/counters/tries/increments", { ttlMs: 60_000 });
  expect((await add()).json).toMatchObject({ value: 3 });
  await cluster.clock.run(1500);
  expect((await send(cluster, "GET n3/v1/counters/tries?consistency=stale")).status).toBe(404);
  await add();
  expect((await send(cluster, "GET n2/v1/counters/tries")).json).toMatchObject({
    value: 1,
    remainingMs: expect.closeTo(60_000, -3),
  });
});

test("an increment starts a new counter if the deletion of the old counter is due", () => {
  const engine = new TableEngine({ counters }, { limits: resolveLimits({}) });
  const add = encodeBody({ path: "counters.add", input: { name: "tries", ttlMs: 10 } });
  const runs = [0, 9, 10, 19].map((elapsedMs, at) =>
    engine.run(add, { revision: at + 1, now: 0, elapsedMs }),
  );
  const completions = runs.map(({ completion }) => decodeCompletion(completion));
  expect(completions).toMatchObject([{ value: 1 }, { value: 2 }, { value: 1 }, { value: 2 }]);
});

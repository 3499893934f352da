// Bounded counters in a cluster: their TTLs, the client and the CLI, and a leader that's too old to
// know about bounds.

import { startService as startDefinition } from "@quorate/cli/service";
import { connect } from "@quorate/client";
import { ids, replyOf } from "@quorate/server/fixtures";
import { checked, defineState } from "@quorate/state";
import { expect, test } from "vitest";
import { definition } from "../src/definition.ts";
import { counters, type ServiceState, serviceState } from "../src/index.ts";
import { addFields } from "../src/state/increments.ts";
import { fields, recordName } from "../src/state/inputs.ts";
import { MemoryCluster } from "./support/memory-cluster.ts";
import { run } from "./support/run.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

const oldInput = fields({ name: recordName, by: addFields.by, ttlMs: addFields.ttlMs });
const oldCounters = defineState({
  tables: counters.tables,
  commands: { add: checked(oldInput, counters.commands.add) },
});

/** Its leader, n1, only has the previous release's `add` command. */
class MixedCluster extends VirtualCluster {
  override readonly startService: VirtualCluster["startService"] = (options) => {
    const state = options.id === "n1" ? { ...serviceState, counters: oldCounters } : serviceState;
    return startDefinition({ ...definition, state: state as ServiceState }, options);
  };
}

async function started(cluster: VirtualCluster = new VirtualCluster()) {
  for (const id of ids) await cluster.startEmpty(id);
  await cluster.clock.run(1000);
  await cluster.lead("n1");
  return cluster;
}

async function add(cluster: VirtualCluster, id: string, body: object) {
  const headers = { "content-type": "application/json" };
  const init = { method: "POST", headers, body: JSON.stringify(body) };
  const request = new Request(`http://${id}.test/v1/counters/c/increments`, init);
  return replyOf(await cluster.settle(Promise.resolve(cluster.service(id).handle(request))));
}

test("a refusal says when the counter expires, and doesn't extend its life", async () => {
  await using cluster = await started();
  const limited = { max: 1, ttlMs: 60_000 };
  expect((await add(cluster, "n1", limited)).json).toMatchObject({ remainingMs: 60_000 });
  await cluster.clock.run(20_500);

  const refused = await add(cluster, "n2", limited);
  await cluster.clock.run(39_600);

  expect(refused).toMatchObject({ status: 412, json: { remainingMs: expect.closeTo(39_500, -3) } });
  expect(refused.headers.get("retry-after")).toBe("40");
  expect((await add(cluster, "n2", limited)).json).toMatchObject({ value: 1, remainingMs: 60_000 });
});

test.each(["n1", "n2"])("a plain increment through %s reports the TTL at once", async (id) => {
  await using cluster = await started();
  await add(cluster, "n3", { ttlMs: 60_000 });
  const startMs = cluster.clock.now();
  await add(cluster, id, { max: 10 });
  const boundedMs = cluster.clock.now() - startMs;

  const { json } = await add(cluster, id, {});

  expect(json).toMatchObject({ value: 3, added: 1, remainingMs: expect.closeTo(60_000, -3) });
  expect(cluster.clock.now() - startMs - boundedMs).toBeLessThanOrEqual(2 * boundedMs);
});

test("an older leader refuses a bound, and still runs plain increments", async () => {
  await using cluster = await started(new MixedCluster());

  const bounded = await add(cluster, "n2", { by: 5, max: 1 });
  const input = { name: "c", by: 5, max: 1 };
  const viaCall = cluster.service("n2").node.call.counters.add(input);

  expect(bounded.json).toMatchObject({ code: "QUORATE_NOT_DEFINED", outcome: "none" });
  await expect(cluster.settle(viaCall)).rejects.toMatchObject({ code: "QUORATE_INPUT_INVALID" });
  expect(await add(cluster, "n2", {})).toMatchObject({ status: 200, json: { value: 1 } });
});

test("the client and the CLI take bounds, and can set a counter", async () => {
  await using cluster = await MemoryCluster.start(1, { diskStallMs: 600_000 });
  const fetch = (url: string, init: RequestInit) => cluster.fetch(url, init);
  const endpoints = ["http://n1.test"];
  await using client = connect<ServiceState>({ endpoints, fetch, timeoutMs: 60_000 });
  const io = { fetch, env: { QUORATE_ENDPOINTS: "http://n1.test" } };
  const quorate = (line: string) => run(line.split(" "), {}, io);
  const { add: addOne, increment } = client.call.counters;

  expect(await quorate("counter set stock 5")).toMatchObject({ exitCode: 0, stdout: "" });
  expect(await addOne({ name: "stock", by: -1, min: 0 })).toBe(4);
  expect(await quorate("counter add stock -1 --min 0")).toMatchObject({ stdout: "3\n" });
  expect(await increment({ name: "stock", by: -9, min: 1, clamp: true })).toEqual({
    value: 1,
    added: -2,
  });
  expect(await quorate("counter add stock -9 --min 0 --clamp")).toMatchObject({ stdout: "-1\n" });
  await expect(addOne({ name: "stock", by: -1, min: 0 })).rejects.toMatchObject({
    code: "QUORATE_PRECONDITION",
    details: { rejection: { value: 0, min: 0 } },
  });
  expect(await quorate("counter add stock -1 --min 0")).toMatchObject({
    exitCode: 5,
    stderr: expect.stringContaining("below `min`, so it's unchanged at 0"),
  });
});

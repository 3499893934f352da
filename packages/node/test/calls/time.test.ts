// How `elapsedMs` and revisions behave in elections, outages and restores.
import { defineState } from "@quorate/state";
import { expect, test } from "vitest";
import { restoreCommand } from "../../src/calls/format/entries.ts";
import { add, bank, ScriptedLog } from "../support/scripted-log.ts";
import { Cluster, counters, hit, members } from "../support/state-cluster.ts";

const context = { path: "bank.context" };

test("time without a leader does not count, and a new leader continues from the last batch", async () => {
  const log = new ScriptedLog();
  const first = await log.addLeader();
  await log.pass(700);
  expect(await first.call(context)).toMatchObject({
    value: { elapsedMs: 700, now: 700, revision: 1 },
  });
  first.layer.setRole(undefined);
  await log.clock.jump(60_000);
  const second = await log.addLeader();
  await log.pass(200);
  expect(await second.call(context)).toMatchObject({ value: { elapsedMs: 900, revision: 2 } });
});

test("the time of queries advances on every node while nothing is written", async () => {
  const log = new ScriptedLog();
  const follower = log.add();
  const leader = await log.addLeader();
  await log.pass(5000);
  const expected = { now: 5000, elapsedMs: 5000, revision: 0 };
  expect([leader.layer.queryContext(), follower.layer.queryContext()]).toEqual([
    expected,
    expected,
  ]);
  expect(log.entries, "only the barrier").toHaveLength(1);
});

test("repeated elections cannot postpone an expiry for ever", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  await leader.call({ path: "bank.expire", input: 20_000 });
  for (let elections = 0; elections < 12; elections += 1) {
    await log.elect(leader);
    await log.pass(3000);
  }
  expect(leader.read()).toBeUndefined();
});

test("a distant deadline costs an idle leader one entry a minute", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  await leader.call({ path: "bank.expire", input: 86_400_000 });
  await log.pass(130_000);
  const entriesBefore = log.entries.length;
  await log.pass(180_000);
  expect(log.entries.length - entriesBefore).toBe(3);
});

test.each([1, 3])(
  "a pause of all %i nodes counts for less than two election timeouts",
  async (size) => {
    const times: number[] = [];
    const definition = defineState({
      tables: counters.tables,
      commands: { add: (_tables, _input: typeof hit, { elapsedMs }) => times.push(elapsedMs) },
      queries: counters.queries,
    });
    const cluster = new Cluster();
    const ids = members.slice(0, size);
    const options = { members: Object.fromEntries(ids.map((id) => [id, id])) };
    // The cast is safe, because the definition has the same names and inputs.
    for (const id of ids) {
      await cluster.start(id, definition as unknown as typeof counters, options);
    }
    await cluster.settle(cluster.node("a").call.counters.add(hit));
    cluster.clock.skip(300_000);
    await cluster.settle(cluster.node("a").call.counters.add(hit));
    expect(Math.max(...times) - Math.min(...times)).toBeLessThan(600);
    for (const node of cluster.nodes.values()) await node.close();
  },
);

test("a restore ends all sessions and raises the revision, and onRestore runs once", async () => {
  const onRestore = defineState({
    ...bank,
    onRestore: ({ numbers }) => numbers.set("n", (numbers.get("n") ?? 0) + 100),
  });
  const log = new ScriptedLog();
  const old = await log.addLeader();
  const requestId = (await old.openSession()).next();
  old.layer.setRole(undefined);
  await log.append(restoreCommand(1_700_000_000_000));
  await log.addLeader({ state: { bank: onRestore } });
  const leader = await log.addLeader({ state: { bank: onRestore } });
  expect(await leader.call(add(1), { requestId })).toMatchObject({
    code: "QUORATE_SESSION_UNKNOWN",
  });
  expect(await leader.call(context)).toMatchObject({ value: { revision: 1_700_000_000_000_002 } });
  expect(old.read()).toBe(100);
});

test("if onRestore throws, writes are rejected until a leader has a correction", async () => {
  const broken = defineState({
    ...bank,
    onRestore() {
      throw new Error("oops");
    },
  });
  const log = new ScriptedLog();
  await log.append(restoreCommand(0));
  const first = await log.addLeader({ state: { bank: broken } });
  expect(await first.send(add(1))).toMatchObject({
    error: { code: "QUORATE_COMMAND_FAILED", details: { reason: "onRestore" }, outcome: "none" },
  });
  expect(first.warnings).toEqual(["QUORATE_COMMAND_FAILED/onRestore"]);
  expect(first.warningDetails).toEqual([expect.not.stringContaining("oops")]);
  const second = await log.addLeader();
  expect(await second.call(add(1))).toMatchObject({ value: 1 });
});

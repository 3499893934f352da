// Migrations in a cluster whose members have different releases.

import { QuorateError } from "@quorate/contracts";
import { healthOf } from "@quorate/raft";
import { defineState } from "@quorate/state";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { NodeCalls } from "../../src/calls/node-calls.ts";
import { Cluster, counters, hit, members } from "../support/state-cluster.ts";

type Release = typeof counters;

const double = { table: "counters", each: (value: number) => 2 * value } as const;
const increase = { table: "counters", each: (value: number) => value + 1 } as const;
const compatible: Release = defineState({ ...counters, migrations: { double, increase } });
const breaking: Release = defineState({
  ...counters,
  migrations: { double: { ...double, breaking: true } },
});
const outdated = { code: "QUORATE_RELEASE_OUTDATED" };

let cluster: Cluster;
beforeEach(() => {
  cluster = new Cluster();
});
afterEach(() => Promise.all([...cluster.nodes.values()].map((node) => node.close())));

async function start(...releases: readonly Release[]): Promise<void> {
  for (const [at, id] of members.entries()) await cluster.start(id, releases[at]);
  await cluster.settle(cluster.node("a").call.counters.add(hit));
}

async function deploy(id: string, release: Release): Promise<void> {
  await cluster.node(id).close();
  await cluster.start(id, release);
  await cluster.clock.run(2000);
}

async function lead(id: string): Promise<void> {
  if (cluster.leader === id) return;
  await cluster.settle(cluster.node(cluster.leader).raft.transferLeadership(id));
}

const hitsAt = (id: string) => cluster.settle(cluster.node(id).read.counters.get("hits"));

test("steps take effect once and in order, with concurrent callers and a failover", async () => {
  await start(compatible, compatible, compatible);
  await lead("c");
  const names = Array.from({ length: 3000 }, (_, at) => `counter ${at}`);
  const { call, read, machine } = cluster.node("a");
  await cluster.settle(Promise.all(names.map((name) => call.counters.add({ name, by: 5 }))));
  // A follower applies a large batch after its results have arrived.
  await cluster.clock.run(100);
  const begun = Promise.withResolvers<void>();
  machine.tables.subscribe({
    onCommit() {
      cluster.isLost = ({ from, to }) => from === "c" || to === "c";
      begun.resolve();
    },
  });
  const migrating = Promise.all([cluster.node("a").migrate(), cluster.node("b").migrate()]);
  await cluster.settle(begun.promise);
  expect(machine.tables.migrations.steps[0]?.status).toBe("running");
  await cluster.settle(migrating);
  await cluster.settle(cluster.node("b").migrate());
  const values = await cluster.settle(Promise.all(names.map((name) => read.counters.get(name))));
  expect(new Set(values)).toEqual(new Set([11]));
});

test("a migration waits for a leader that has its steps, and warns meanwhile", async () => {
  await start(compatible, counters, counters);
  await lead("b");
  const impatient = cluster.settle(cluster.node("a").migrate({ timeoutMs: 1000 }));
  await expect(impatient).rejects.toMatchObject({
    code: "QUORATE_NOT_DEFINED",
    details: { reason: "command" },
  });
  const migrating = cluster.node("a").migrate();
  await cluster.clock.run(12_000);
  expect(await hitsAt("a")).toBe(1);
  expect(cluster.problems).toMatchObject([{ id: "a", event: { type: "condition" } }]);
  const codes = () => healthOf(cluster.node("a")).conditions.map(({ code }) => code);
  expect(codes()).toContain("QUORATE_NOT_DEFINED");
  await lead("a");
  await cluster.settle(migrating);
  expect(codes()).not.toContain("QUORATE_NOT_DEFINED");
  expect(await hitsAt("c")).toBe(3);
});

test("a waiting migration ends with its signal, and with its node", async () => {
  await start(compatible, counters, counters);
  await lead("b");
  const stop = new AbortController();
  const node = cluster.node("a");
  const results = Promise.allSettled([node.migrate({ signal: stop.signal }), node.migrate()]);
  await cluster.clock.run(100);
  stop.abort();
  await node.close();
  expect(await cluster.settle(results)).toMatchObject([
    { reason: { code: "QUORATE_ABORTED" } },
    { reason: { code: "QUORATE_CLOSED" } },
  ]);
});

/** Makes the next call from any node fail with `code`. */
function failNextCall(code: string): void {
  const spy = vi.spyOn(NodeCalls.prototype, "call");
  spy.mockRejectedValueOnce(new QuorateError({ code, message: "it failed" }));
  onTestFinished(() => spy.mockRestore());
}

test.each(["QUORATE_LOG_CORRUPT", "QUORATE_CLOSED"])(
  "a migration gives up on %s, and reports that the outcome is unknown",
  async (code) => {
    await start(compatible, compatible, compatible);
    failNextCall(code);
    const migrating = cluster.settle(cluster.node("a").migrate());
    await expect(migrating).rejects.toMatchObject({ code, outcome: "unknown" });
  },
);

test("a migration carries on after its session has expired", async () => {
  await start(compatible, compatible, compatible);
  failNextCall("QUORATE_SESSION_UNKNOWN");
  await cluster.settle(cluster.node("a").migrate());
  expect(await hitsAt("a")).toBe(3);
});

test("a breaking step names the members that lack it or are silent, learners too", async () => {
  await start(breaking, breaking, counters);
  await lead("a");
  await cluster.settle(cluster.node("a").raft.changeMembership([{ type: "demote", id: "c" }]));
  const migrate = () => cluster.settle(cluster.node("b").migrate());
  const code = "QUORATE_MIGRATION_BLOCKED";
  await expect(migrate()).rejects.toMatchObject({ code, details: { lacking: ["c"], silent: [] } });
  await cluster.node("c").close();
  await expect(migrate()).rejects.toMatchObject({ code, details: { lacking: [], silent: ["c"] } });
  expect(await hitsAt("a")).toBe(1);
  await cluster.settle(cluster.node("a").raft.changeMembership([{ type: "remove", id: "c" }]));
  await migrate();
  expect(await hitsAt("a")).toBe(2);
});

test("the outcome of an error covers the steps that ran before it", async () => {
  const mixed: Release = defineState({
    ...counters,
    migrations: { double, increase: { ...increase, breaking: true } },
  });
  await start(mixed, mixed, counters);
  await lead("a");
  const migrate = () => cluster.settle(cluster.node("a").migrate());
  const blocked = { code: "QUORATE_MIGRATION_BLOCKED", details: { lacking: ["c"] } };

  await expect(migrate()).rejects.toMatchObject({ ...blocked, outcome: "unknown" });
  expect(await hitsAt("a")).toBe(2);
  await expect(migrate()).rejects.toMatchObject({ ...blocked, outcome: "none" });
});

test("a node without a begun breaking step replicates and votes, but serves nothing", async () => {
  await start(breaking, breaking, breaking);
  await cluster.settle(cluster.node("a").migrate());
  await deploy("c", counters);
  await cluster.node("b").close();
  expect(await cluster.settle(cluster.node("a").call.counters.add(hit))).toBe(3);
  const old = cluster.node("c");
  const uses = [
    () => old.call.counters.add(hit),
    () => old.read.counters.get("hits"),
    () => old.watch.counters.get("hits").next(),
    () => old.changes.counters.counters().next(),
    () => old.migrate(),
    () => old.ready(),
  ];
  for (const use of uses) {
    await expect(cluster.settle<unknown>(use())).rejects.toMatchObject(outdated);
  }
  expect(old.machine.stateHash()).toBe(cluster.node("a").machine.stateHash());
  expect(healthOf(old).conditions).toContainEqual(expect.objectContaining(outdated));
  expect(cluster.problems.filter(({ id }) => id === "c")).toMatchObject([{ event: outdated }]);
});

test("an outdated leader keeps its term until a node has the step, then gives way", async () => {
  await start(breaking, breaking, breaking);
  await cluster.settle(cluster.node("a").migrate());
  for (const id of members) await deploy(id, counters);
  const { raft } = cluster.node(cluster.leader);
  const { term, id: leader } = raft.currentStatus();
  await cluster.clock.run(10_000);
  expect(raft.currentStatus()).toMatchObject({ term, role: "leader" });
  const updated = members.findLast((id) => id !== leader) ?? "";
  await deploy(updated, breaking);
  expect(await cluster.settle(cluster.node(updated).call.counters.add(hit))).toBe(3);
  expect(cluster.leader).toBe(updated);
});

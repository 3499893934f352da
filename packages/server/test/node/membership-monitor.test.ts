// The notices about a node's place in its cluster, from real nodes in virtual time.

import { memoryLogStorage, memoryNetwork, VirtualClock } from "@quorate/memory";
import { startNode } from "@quorate/node";
import type { ServerEvent } from "@quorate/raft";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { MembershipMonitor } from "../../src/node/membership-monitor.ts";
import { shop } from "../support/cluster.ts";

let clock: VirtualClock;
let network: ReturnType<typeof memoryNetwork>;

beforeEach(() => {
  clock = new VirtualClock({ idleTurns: 12 });
  network = memoryNetwork();
});

type Options = Pick<Parameters<typeof startNode>[0], "bootstrapUntil" | "members">;

async function start(id: string, listed: readonly string[], options: Options = {}) {
  const node = await startNode({
    cluster: "shop",
    id,
    members: Object.fromEntries(listed.map((each) => [each, { http: `http://${each}:8101` }])),
    ...options,
    state: shop,
    storage: memoryLogStorage(),
    transport: network.transport(id),
    onEvent: () => {},
    closeTimeoutMs: 0,
    clock,
    wallClock: () => Date.parse("2027-01-15T08:00Z") + 100 * clock.now(),
  });
  const notices: ServerEvent[] = [];
  const monitor = new MembershipMonitor({
    clock,
    node: node.raft,
    addresses: node.addresses,
    onEvent: (notice) => notices.push(notice),
  });
  void monitor.follow(node.raft.events());
  onTestFinished(async () => {
    monitor.close();
    await node.close();
  });
  const conditions = () => node.monitor.history.after().filter(({ type }) => type === "condition");
  return { raft: node.raft, monitor, notices, conditions };
}

test("initial voters that bootstrap a cluster report nothing", async () => {
  const a = await start("a", ["a", "b"]);
  const b = await start("b", ["a", "b"]);
  await clock.run(4000);
  expect([...a.notices, ...b.notices]).toEqual([]);
  expect(b.monitor.diagnose()).toBeUndefined();
});

test("a node reports that it waits, has joined, was removed, and has joined again", async () => {
  const a = await start("a", ["a"]);
  const b = await start("b", ["a", "b"]);
  await clock.run(4000);
  const detail = expect.stringMatching(
    /"b" is waiting to be added.*`quorate members add b --http b:8101`$/,
  );
  expect(b.notices).toEqual([{ type: "joining", detail }]);
  expect(b.monitor.diagnose()).toEqual([{ text: detail }]);

  for (const type of ["addLearner", "remove", "addLearner"] as const) {
    await clock.settle(a.raft.changeMembership([{ type, id: "b" }]));
    await clock.run(4000);
  }
  expect(b.notices.map(({ type }) => type)).toEqual(["joining", "joined", "removed", "joined"]);
  expect(b.monitor.diagnose()).toBeUndefined();
});

test("the command that adds a node has --http even if the options have no such address", async () => {
  await start("a", ["a"]);
  const b = await start("b", [], { members: { a: "a:7101", b: "b:7101" } });
  await clock.run(4000);
  expect(b.monitor.diagnose()?.[0]?.text).toMatch(/members add b --peer b:7101 --http HOST:PORT`$/);
});

test("an initial voter reports the missing initial voters after three seconds, and only once", async () => {
  const a = await start("a", ["a", "b"]);
  await clock.run(2500);
  expect(a.conditions()).toEqual([]);
  await clock.run(5000);
  const detail = expect.stringContaining("No response from b");
  expect(a.conditions()).toMatchObject([{ detail }]);
});

test("a node that may not bootstrap a cluster reports it once, although the suggested time moves", async () => {
  const a = await start("a", ["a"], { bootstrapUntil: "2000-01-01T00:00Z" });
  await clock.run(8000);
  const detail = expect.stringContaining("`bootstrapUntil` time has passed");
  const hint = expect.stringContaining('set "bootstrapUntil": "2027-01-15T');
  expect(a.conditions()).toMatchObject([{ detail, hint }]);
});

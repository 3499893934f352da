// Tests what each kind of caller sees when the leader holds back a command that may be crashing
// nodes.

import { expect, onTestFinished, test } from "vitest";
import { serve } from "../src/index.ts";
import { type Client, Cluster, hit, type Wire } from "./support/cluster.ts";

type Options = { readonly timeoutMs: number };

const wires = ["tcp", "http"] as const;
const opening = { name: "opens a session", by: 1 };
const toldToStop = { code: "QUORATE_PROPOSAL_TIMEOUT", retryable: false, outcome: "unknown" };

/** Isolates the leader until another node has replaced it. */
function loseLeader(cluster: Cluster): void {
  const { clock, leader, followers } = cluster;
  const leads = (id: string) => cluster.member(id).node.raft.currentStatus().role === "leader";
  const check = (): void => {
    if (followers.some(leads)) cluster.heal();
    else clock.schedule(clock.now() + 5, check);
  };
  cluster.isolate(leader);
  check();
}

/** Makes a call that three leaders fail to finish, and then makes node "a" the leader. */
async function hold(call: (cluster: Cluster) => Promise<unknown>) {
  const cluster = await Cluster.start();
  onTestFinished(() => cluster.close());
  for (const { node } of cluster.members.values()) {
    await cluster.settle(node.call.counters.add(opening));
  }
  for (const wire of wires) await cluster.settle(cluster.connect(wire).call.counters.add(opening));
  let lostRetries = 0;
  cluster.timeLimit = (run) => {
    if (lostRetries < 2) loseLeader(cluster);
    lostRetries += 1;
    return run();
  };
  const lead = async () => {
    const { raft } = cluster.member(cluster.leader).node;
    if (cluster.leader !== "a") await cluster.settle(raft.transferLeadership("a"));
  };
  await lead();
  const ending = call(cluster).catch((error: unknown) => error);
  loseLeader(cluster);
  await cluster.clock.run(5000);
  expect(lostRetries).toBe(2);
  await lead();
  return { cluster, ending };
}

function clientOf({ clients }: Cluster, wire: Wire): Client {
  const client = clients[wires.indexOf(wire)];
  if (client === undefined) throw new Error(`there's no ${wire} client`);
  return client;
}

function addAt(id: string, options: Options) {
  return (cluster: Cluster) => cluster.member(id).node.call.counters.add(hit, options);
}

function addOver(wire: Wire, options: Options) {
  const keyed = { ...options, idempotencyKey: "k" };
  return (cluster: Cluster) => clientOf(cluster, wire).call.counters.add(hit, keyed);
}

const callers = [
  ["node.call on the leader", (options: Options) => addAt("a", options)],
  ["node.call on a follower", (options: Options) => addAt("b", options)],
  ["a client over TCP", (options: Options) => addOver("tcp", options)],
  ["a client over HTTP", (options: Options) => addOver("http", options)],
] as const;

test.each(callers)("%s is told to stop if it times out during the hold", async (_, add) => {
  const { cluster, ending } = await hold(add({ timeoutMs: 10_000 }));
  const message = expect.stringContaining('"counters.add"');
  expect(await cluster.settle(ending)).toMatchObject({ ...toldToStop, message });
});

test.each(callers)("%s succeeds if it waits out the hold", async (_, add) => {
  const { cluster, ending } = await hold(add({ timeoutMs: 60_000 }));
  expect(await cluster.settle(ending)).toBe(1);
});

test.each(callers)("%s may retry if it times out after the hold", async (_, add) => {
  const { cluster, ending } = await hold(add({ timeoutMs: 40_000 }));
  await cluster.clock.run(1000);
  for (const id of cluster.members.keys()) cluster.isolate(id);
  expect(await cluster.settle(ending)).toMatchObject({ retryable: true, outcome: "unknown" });
});

test.each([
  ["the leader", "a", {}],
  ["the leader that prefers redirects", "a", { prefer: "redirect" }],
  ["a follower", "b", {}],
])("an HTTP request to %s is told to stop", async (_, id, more) => {
  const { cluster } = await hold(addOver("http", { timeoutMs: 5000 }));
  const { handle } = await serve(cluster.member(id).node, { access: "open" });
  const headers = { "content-type": "application/json", "idempotency-key": "k", ...more };
  const init = { method: "POST", headers, body: JSON.stringify(hit) };
  const request = new Request("http://localhost/v1/call/counters/add", init);
  const response = await cluster.settle(Promise.resolve(handle(request)));
  expect(response.status).toBe(504);
  expect(await response.json()).toMatchObject({ ...toldToStop, command: "counters.add" });
});

test("a lock's call stays retryable if it times out during the hold", async () => {
  const lock = { name: "lock" };
  const { cluster, ending } = await hold((each) => each.member("b").node.call.locks.revoke(lock));
  expect(await cluster.settle(ending)).toMatchObject({
    retryable: true,
    message: expect.stringContaining('"locks.revoke"'),
  });
});

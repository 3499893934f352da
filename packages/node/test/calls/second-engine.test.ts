// The calls of members to a second engine, on the leader and through forwarding.
import { encodeRequest } from "@quorate/state/protocol";
import { expect, onTestFinished, test, vi } from "vitest";
import { NodeCalls } from "../../src/calls/node-calls.ts";
import { Cluster, counters, hit, members, type Node } from "../support/state-cluster.ts";
import { LOCK, PEEK, Tape, UNLOCK } from "../support/tape.ts";

async function started(options: Parameters<Cluster["start"]>[2] = {}) {
  const cluster = new Cluster();
  const tapes = members.map(() => new Tape());
  for (const [position, engine] of tapes.entries()) {
    const id = members[position] ?? "";
    const node = await cluster.start(id, counters, { ...options, host: { database: engine } });
    onTestFinished(() => node.close());
  }
  for (const node of cluster.nodes.values()) await cluster.settle(node.ready());
  const follower = cluster.node(members.find((id) => id !== cluster.leader) ?? "none");
  const tape = tapes[members.indexOf(cluster.leader)] ?? new Tape();
  return { cluster, leader: cluster.node(cluster.leader), follower, tape };
}

/** The holder of the lock sends its calls alone. */
function send(node: Node, byte: number) {
  const request = { body: Uint8Array.of(byte), isForwardedSeparately: byte >= LOCK };
  return node.callDatabase(request, { timeoutMs: 60_000 });
}

test.each(["leader", "follower"] as const)(
  "a long provisional result reaches the %s without an entry in the log",
  async (role) => {
    const { cluster, tape, ...nodes } = await started();
    const { lastIndex } = nodes.leader.raft.currentStatus();
    tape.peekBytes = 100_000;

    const result = await cluster.settle(send(nodes[role], PEEK));

    expect(result).toMatchObject({ index: 0, value: "x".repeat(100_000) });
    expect(nodes.leader.raft.currentStatus().lastIndex).toBe(lastIndex);
  },
);

test("a blocked call delays neither a table's call nor the holder's call of its turn", async () => {
  const { cluster, follower, tape } = await started();
  await cluster.settle(send(follower, LOCK));
  const startMs = cluster.clock.now();

  const blocked = send(follower, 1);
  const added = follower.call.counters.add(hit, { idempotencyKey: "sent at once" });
  await cluster.settle(Promise.all([added, send(follower, PEEK)]));

  expect(cluster.clock.now() - startMs).toBeLessThan(100);
  await cluster.settle(Promise.all([send(follower, UNLOCK), blocked]));
  expect(tape.committed).toEqual([1]);
});

test("a forwarded call that is blocked through many attempts takes effect once", async () => {
  const { cluster, leader, follower, tape } = await started();
  await cluster.settle(send(leader, LOCK));
  const blocked = send(follower, 1);

  await cluster.clock.run(5000);
  await cluster.settle(Promise.all([send(leader, UNLOCK), blocked]));

  expect(tape.runs).toEqual([LOCK, UNLOCK, 1]);
});

test("the leader keeps only one attempt of a blocked call pending", async () => {
  const { cluster, leader, follower } = await started();
  await cluster.settle(send(leader, LOCK));
  const respond = vi.spyOn(NodeCalls.prototype, "onForwarded");
  onTestFinished(() => respond.mockRestore());
  const blocked = send(follower, 1);

  await cluster.clock.run(5000);

  const pending = respond.mock.settledResults.filter(({ type }) => type === "incomplete");
  expect(respond.mock.calls.length).toBeGreaterThan(3);
  expect(pending).toHaveLength(1);
  await cluster.settle(Promise.all([send(leader, UNLOCK), blocked]));
});

test.each(["leader", "follower"] as const)(
  "a blocked call of the %s does not use up the window of that node's session",
  async (role) => {
    const { cluster, tape, ...nodes } = await started({ stateLimits: { maxInFlight: 8 } });
    const node = nodes[role];
    await cluster.settle(send(node, LOCK));
    const blocked = send(node, 1);

    for (let count = 0; count < 20; count += 1) await cluster.settle(send(node, PEEK));
    await cluster.settle(Promise.all([send(node, UNLOCK), blocked]));

    expect(tape.committed).toEqual([1]);
  },
);

test("the results that a blocked call has kept in the cache are freed when it ends", async () => {
  const { cluster, leader, follower } = await started({ stateLimits: { maxInFlight: 8 } });
  await cluster.settle(send(leader, LOCK));
  const blocked = send(follower, 1);
  for (let count = 0; count < 8; count += 1) await cluster.settle(follower.call.counters.add(hit));
  const before = leader.machine.layer.size;

  await cluster.settle(Promise.all([send(leader, UNLOCK), blocked]));
  await cluster.clock.run(100);

  expect(leader.machine.layer.size.resultBytes).toBeLessThan(before.resultBytes);
});

test("a client cannot call the second engine", async () => {
  const { leader, tape } = await started();

  const request = encodeRequest({ type: "call", engine: 1, body: Uint8Array.of(1) });

  await expect(leader.runRequest(request)).rejects.toMatchObject({
    code: "QUORATE_INPUT_INVALID",
    details: { reason: "malformedBytes" },
  });
  expect(tape.runs).toEqual([]);
});

test("a node reports the hash of its last applied entry while a batch is half applied", async () => {
  const { cluster, leader, follower } = await started();
  const hash = vi.spyOn(Tape.prototype, "hash", "get").mockReturnValue("0");
  onTestFinished(() => hash.mockRestore());
  const before = follower.machine.stateHash();
  const space = Promise.withResolvers<void>();
  const slow = vi.spyOn(Tape.prototype, "apply").mockReturnValue(space.promise);
  onTestFinished(() => slow.mockRestore());

  await cluster.settle(Promise.all([leader.call.counters.add(hit), send(leader, 1)]));
  await cluster.clock.run(200);
  const during = follower.machine.stateHash();
  space.resolve();
  await cluster.clock.run(200);

  expect(during).toBe(before);
  expect(follower.machine.stateHash()).not.toBe(before);
});

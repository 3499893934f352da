// Commands that misuse their node, or return malformed rejections.
import { defineState, rejection } from "@quorate/state";
import { unwrap, encodeCall } from "@quorate/state/protocol";
import { afterEach, expect, test } from "vitest";
import { Cluster, counters, hit, members } from "../support/state-cluster.ts";

let cluster = new Cluster();

async function leaderWith(add: typeof counters.commands.add) {
  cluster = new Cluster();
  const definition = defineState({ ...counters, commands: { add } });
  for (const id of members) await cluster.start(id, definition, { onCommandFailed: () => {} });
  for (const node of cluster.nodes.values()) await cluster.settle(node.ready());
  return cluster.node(cluster.leader);
}

afterEach(async () => {
  for (const node of cluster.nodes.values()) await node.close();
});

test("a rejection whose code is not a string fails its call, and stops no node", async () => {
  const leader = await leaderWith(() => ({ ...rejection("NEGATIVE"), code: 404 }) as never);
  await expect(cluster.settle(leader.call.counters.add(hit))).rejects.toMatchObject({
    code: "QUORATE_COMMAND_FAILED",
  });
  expect(cluster.failures).toEqual([]);
});

test("a command that closes its node is not committed, and its call ends", async () => {
  const leader = await leaderWith((tables, input) => {
    const value = counters.commands.add(tables, input);
    void leader.close();
    return value;
  });
  const calls = [leader.call.counters.add(hit), leader.call.counters.add(hit)];
  const closed = { reason: { code: "QUORATE_CLOSED", outcome: "unknown" } };
  expect(await cluster.settle(Promise.allSettled(calls))).toMatchObject([closed, closed]);
  const other = cluster.node(members.find((id) => id !== leader.id) ?? "none");
  expect(await cluster.settle(other.read.counters.get("hits"))).toBeUndefined();
});

test("a command that reads through its node sees no commit while it runs", async () => {
  let isRunning = false;
  let commitsInCommands = 0;
  const leader = await leaderWith((tables, { name }) => {
    isRunning = true;
    let missing = tables.counters.size;
    for (const _ of tables.counters.entries()) {
      missing -= 1;
      if (missing === 1) void leader.read.counters.get(name, { consistency: "stale" });
    }
    tables.counters.set(name, 1);
    isRunning = false;
    return missing;
  });
  leader.machine.tables.subscribe({
    onCommit() {
      if (isRunning) commitsInCommands += 1;
    },
  });
  const calls: Promise<unknown>[] = [];
  // With this timing, commands run just after a turn of Raft that has committed entries, but has
  // not applied them yet.
  cluster.onSend = ({ type }) => {
    if (type !== "appendResponse" || calls.length >= 100) return;
    cluster.clock.defer(callLater);
  };
  const call = (): void => {
    const input = { name: String(1000 + calls.length), by: 1 };
    const proposal = leader.runRequest(encodeCall({ path: "counters.add", input }));
    calls.push(proposal.then(({ result }) => unwrap(result)));
  };
  const callLater = (): void => {
    call();
    cluster.clock.defer(call);
    queueMicrotask(call);
  };
  call();
  await cluster.clock.run(100);
  expect(new Set(await cluster.settle(Promise.all(calls)))).toEqual(new Set([0]));
  expect(commitsInCommands).toBe(0);
});

// Grows the store in `examples/key-value.ts` by writing to all three nodes. As the store grows, its
// snapshots block the event loop for longer and longer, but that shouldn't cause any elections or
// failed calls.
import assert from "node:assert";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { root } from "@quorate/repo/workspace";
import { askForAction } from "../control-port.ts";
import { closedLoop, longestMsOf } from "../load.ts";
import type { Benchmark, Sample } from "../measure.ts";
import { type NodeCommand, withBuiltPackages } from "../systems/library.ts";
import { type Deployment, separately, smallValue, type System } from "../systems/system.ts";
import { httpCallers, jsonRequest } from "../wire.ts";

const CALLERS_PER_NODE = 64;

const example = (node: NodeCommand): System => ({
  command(member, members) {
    return [
      "env",
      `RAFT_PORTS=${members.map(({ peer }) => peer).join()}`,
      `HTTP_PORTS=${members.map(({ client }) => client).join()}`,
      `CONTROL_PORT=${member.http}`,
      ...node(),
      `--import=${import.meta.resolve("../library/example-probe.ts")}`,
      join(root, "examples/key-value.ts"),
      "abc".charAt(members.indexOf(member)),
    ];
  },
  status: (member) => askForAction(member, "status"),
  async connect({ client }, _members, connections) {
    const http = await httpCallers(client, connections);
    return {
      ...http,
      put: (caller, key, value) => http.send(caller, jsonRequest(`PUT /${key}`, value)),
    };
  },
});

export function keyValueBenchmark(keys = 500_000, node = withBuiltPackages): Benchmark {
  const open = separately(example(node), (cluster) => () => grow(cluster, keys));
  return { name: "key-value", group: "key-value", unit: "writes/s", isLong: true, open };
}

async function grow(cluster: Deployment, keys: number): Promise<Sample> {
  const before = await cluster.leader();
  using connections = new DisposableStack();
  const stores = await Promise.all(
    cluster.members.map((member) => cluster.retry(() => cluster.connect(CALLERS_PER_NODE, member))),
  );
  for (const store of stores) connections.use(store);

  const full = new AbortController();
  let sent = 0;
  let failed = 0;
  const putNewKey = async (caller: number): Promise<void> => {
    const store = stores[Math.floor(caller / CALLERS_PER_NODE)] ?? assert.fail();
    sent += 1;
    if (sent - failed >= keys) full.abort();
    try {
      await store.put(caller % CALLERS_PER_NODE, `key-${sent}`, smallValue);
    } catch (cause) {
      failed += 1;
      if (failed > keys) throw new Error(`more than ${keys} writes failed`, { cause });
      await delay(20);
    }
  };
  const load = await closedLoop(putNewKey, stores.length * CALLERS_PER_NODE, Infinity, full.signal);

  const after = await cluster.leader();
  return {
    value: load.perSecond * (1 - failed / sent),
    details: {
      elections: [after.term - before.term, "elections"],
      failed: [failed, "writes"],
      "longest-wait": [longestMsOf(load), "ms"],
    },
  };
}

// The time that a command reads is never much older than its call. The expiry of locks depends on it.
import { memoryLogStorage } from "@quorate/memory";
import { defineState, encodeCall, TIME_STEP_MS } from "@quorate/state";
import { expect, test } from "vitest";
import { Cluster, counters, hit } from "./support/state-cluster.ts";

test("a call that waits long for a stalled disk reads the time of its arrival", async () => {
  const times: number[] = [];
  const definition = defineState({
    tables: counters.tables,
    commands: { add: (_tables, _input: typeof hit, { termMs }) => times.push(termMs) },
    queries: counters.queries,
  });
  const cluster = new Cluster();
  const storage = memoryLogStorage();
  const options = { storage, members: { a: "a" }, raft: { diskStallMs: 60_000 } };
  // The same names and inputs, without the refusal.
  await using node = await cluster.start("a", definition as unknown as typeof counters, options);
  await cluster.settle(node.call.counters.add(hit));
  const call = () => node.propose(encodeCall({ path: "counters.add", input: hit }), { timeoutMs: 30_000 });

  const stall = Promise.withResolvers<void>();
  const write = storage.write.bind(storage);
  storage.write = (change) => write(change).then(() => stall.promise);
  const first = call();
  await cluster.clock.run(3000);
  const second = call();
  await cluster.clock.run(10_000);
  stall.resolve();
  await cluster.settle(Promise.all([first, second]));
  expect(Math.max(...times) - Math.min(...times)).toBeGreaterThanOrEqual(3000 - TIME_STEP_MS);
});

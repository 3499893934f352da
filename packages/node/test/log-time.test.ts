// The time that a command reads is never much older than its call. The expiry of locks depends on it.
import type { LogStorage } from "@quorate/contracts";
import { memoryLogStorage } from "@quorate/memory";
import { defineState, encodeCall, encodeOpenSession, TIME_STEP_MS } from "@quorate/state";
import { expect, test } from "vitest";
import { Cluster, counters, hit } from "./support/state-cluster.ts";

/** Delays the completion of writes until the returned function is called. */
function stall(storage: LogStorage): () => void {
  const { promise, resolve } = Promise.withResolvers<void>();
  const write = storage.write.bind(storage);
  storage.write = (change) => write(change).then(() => promise);
  return resolve;
}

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
  const call = () =>
    node.propose(encodeCall({ path: "counters.add", input: hit }), { timeoutMs: 30_000 });

  const resume = stall(storage);
  const first = call();
  await cluster.clock.run(3000);
  const second = call();
  await cluster.clock.run(10_000);
  resume();
  await cluster.settle(Promise.all([first, second]));
  expect(Math.max(...times) - Math.min(...times)).toBeGreaterThanOrEqual(3000 - TIME_STEP_MS);
});

// The call has one byte, and the other proposals leave room for two. The core counts 64 more bytes for each entry.
test.each([
  { place: "the log", writing: [], others: [900, 906] },
  { place: "the log after a write", writing: [1], others: [900, 906] },
  { place: "the queue", writing: [1], others: [999, 999] },
])(
  "a small call is rejected if its time entry does not fit into $place",
  async ({ writing, others }) => {
    const cluster = new Cluster();
    const storage = memoryLogStorage();
    const limits = { maxCommandBytes: 1000, maxUncommittedBytes: 2000 };
    await using node = await cluster.start("a", counters, { storage, members: { a: "a" }, limits });
    await cluster.settle(node.ready());
    const call = encodeOpenSession();
    const fill = (length: number) =>
      node.raft.propose(Uint8Array.from({ length }, () => Number(call[0])));

    const resume = stall(storage);
    void Promise.allSettled(writing.map(fill));
    await cluster.clock.run(2 * TIME_STEP_MS);
    const filled = Promise.allSettled(others.map(fill));
    const small = node.propose(call);
    resume();
    await expect(cluster.settle(small)).rejects.toMatchObject({ code: "QUORATE_BUSY" });
    await cluster.settle(filled);
    await expect(cluster.settle(node.propose(call))).resolves.toHaveProperty("index");
  },
);

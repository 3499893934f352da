// Measures the time to delete 200 registers by prefix. Each register holds a list of 1 or 1,000
// records, or about 100 bytes or 100 KB. The size of the values should make little difference.
import assert from "node:assert";
import type { Benchmark, Sampler } from "../measure.ts";
import { builtCommand, quorate } from "../systems/quorate.ts";
import { connectToLeader, fillRegisters } from "../systems/service-client.ts";
import { type Deployment, sharing } from "../systems/system.ts";
import { scaledCount } from "../workloads.ts";

const REGISTERS = 200;
const prefix = "documents/";

export function prefixDeleteBenchmarks(): readonly Benchmark[] {
  const onService = sharing(quorate(builtCommand));
  return Object.entries({ small: 1, large: 1000 }).map(([size, records]) => ({
    group: "delete-prefix",
    name: `delete-prefix-${size}`,
    unit: "ms",
    comparedTo: size === "small" ? undefined : "delete-prefix-small",
    open: onService((servers) => deleteByPrefix(servers, records)),
  }));
}

function deleteByPrefix(servers: Deployment, records: number): Sampler {
  const value = Array.from({ length: records }, (_, id) => {
    return { id, name: `user ${id}`, email: `${id}@example.com`, isActive: true, tags: ["a", "b"] };
  });
  return async (sampleMs) => {
    await using client = await connectToLeader(servers);
    const count = scaledCount(REGISTERS, sampleMs);
    await fillRegisters(client, { prefix, count, value });

    const startMs = performance.now();
    let deleted = 0;
    let after: string | undefined;
    do {
      const page = await client.call.registers.deletePrefix({ prefix, after, limit: 1000 });
      deleted += page.deleted;
      after = page.next;
    } while (after !== undefined);
    assert.equal(deleted, count, "the wrong number of registers was deleted");
    return performance.now() - startMs;
  };
}

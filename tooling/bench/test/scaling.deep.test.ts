// Checks that the benchmarks with two sizes run. Their results vary by host, so they aren't checked.
import { expect, test } from "vitest";
import { catchUpBenchmarks } from "../src/benchmarks/catch-up.ts";
import { feedBenchmarks } from "../src/benchmarks/feeds.ts";
import { lockWaiterBenchmarks } from "../src/benchmarks/lock-waiters.ts";
import { prefixDeleteBenchmarks } from "../src/benchmarks/prefix-deletes.ts";
import { measure } from "../src/measure.ts";

const briefly = { runs: 1, sampleMs: 2 };
const patiently = { timeout: 300_000 };
const all = [
  ...catchUpBenchmarks(),
  ...feedBenchmarks(),
  ...prefixDeleteBenchmarks(),
  ...lockWaiterBenchmarks(),
];

test.for([...Map.groupBy(all, ({ group }) => group)])(
  "%s is measured at two sizes",
  patiently,
  async ([, benchmarks]) => {
    const measured = (await measure(benchmarks, briefly)).map(({ name }) => name);
    expect(benchmarks.filter(({ name }) => measured.includes(name))).toHaveLength(2);
  },
);

// The benchmarks of Raft alone work. Their values depend on the machine and are not checked.
import { expect, test } from "vitest";
import { keyValueBenchmark } from "../src/benchmarks/key-value.ts";
import { libraryBenchmarks } from "../src/benchmarks/library.ts";
import { withoutMissingPrograms } from "../src/foreign-programs.ts";
import { measure, select } from "../src/measure.ts";

const node = () => [process.execPath, "--conditions=quorate-source"];
const names = [
  "library-forward-1",
  "library-read-1",
  "library-nats-1",
  "library-cold",
  "library-medium",
];

test("the library and its example complete their calls", { timeout: 300_000 }, async () => {
  const chosen = [...select(libraryBenchmarks(node), names), keyValueBenchmark(1000, node)];
  const available = await withoutMissingPrograms(chosen, console.warn);

  const series = await measure(available, { runs: 1, sampleMs: 2 });

  const rates = series.filter(({ unit }) => unit.endsWith("/s"));
  expect(rates).toHaveLength(available.length);
  expect(rates.filter(({ samples }) => samples.includes(0))).toEqual([]);
});

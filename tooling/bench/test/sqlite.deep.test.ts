// The benchmarks of the database work. Their values depend on the machine and are not checked.
import { expect, test } from "vitest";
import { sqliteBenchmarks } from "../src/benchmarks/sqlite.ts";
import { largeBenchmarks } from "../src/benchmarks/sqlite-large.ts";
import { withoutMissingPrograms } from "../src/foreign-programs.ts";
import { measure } from "../src/measure.ts";

const briefly = { runs: 1, sampleMs: 2 };
const patiently = { timeout: 300_000 };
const all = sqliteBenchmarks({ usesSources: true });
const named = (pattern: RegExp) => all.filter(({ name }) => pattern.test(name));

test("writes and reads are measured beside plain SQLite", patiently, async () => {
  const benchmarks = named(/(plain|follower)-1$|transactions|read/);
  const measured = (await measure(benchmarks, briefly)).map(({ name }) => name);
  expect(measured).toEqual(expect.arrayContaining(benchmarks.map(({ name }) => name)));
});

test("dqlite accepts the writes of our client", patiently, async ({ skip }) => {
  const available = await withoutMissingPrograms(named(/dqlite-1$/), (reason) => skip(reason));
  const [rates] = await measure(available, briefly);
  expect(rates?.samples[0]).toBeGreaterThan(0);
});

test("a database passes all steps for large databases", patiently, async () => {
  const series = await measure(largeBenchmarks(1, { usesSources: true }).slice(1), briefly);
  expect(series.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["sqlite-large", "sqlite-large-start", "sqlite-large-transfer-rate"]),
  );
});

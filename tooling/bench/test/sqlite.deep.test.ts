// The benchmarks of the database work. Their values depend on the machine and are not checked.
import { expect, test } from "vitest";
import { sqlWatchBenchmarks } from "../src/benchmarks/sql-watches.ts";
import { sqliteBenchmarks } from "../src/benchmarks/sqlite.ts";
import { largeBenchmarks } from "../src/benchmarks/sqlite-large.ts";
import { withoutMissingPrograms } from "../src/foreign-programs.ts";
import { measure } from "../src/measure.ts";

const briefly = { runs: 1, sampleMs: 2 };
const patiently = { timeout: 300_000 };
const all = sqliteBenchmarks();
const warm = all.filter(({ group }) => group === "sqlite");
const ofGroup = (name: string) => all.filter(({ group }) => group === name);

test.for([
  { system: "SQLite", benchmarks: warm.filter(({ needs }) => needs === undefined) },
  { system: "PostgreSQL", benchmarks: warm.filter(({ needs }) => needs !== undefined) },
  { system: "one node", benchmarks: ofGroup("sqlite-alone") },
  { system: "an importer", benchmarks: ofGroup("sqlite-import") },
  { system: "a cluster with a paused follower", benchmarks: ofGroup("sqlite-paused") },
])("$system runs every load, and passes the audit", patiently, async ({ benchmarks }, { skip }) => {
  const available = await withoutMissingPrograms(benchmarks, (reason) => skip(reason));
  const measured = (await measure(available, briefly)).map(({ name }) => name);
  expect(measured).toEqual(expect.arrayContaining(benchmarks.map(({ name }) => name)));
});

test("a database passes all steps for large databases", patiently, async () => {
  const series = await measure(largeBenchmarks(1).slice(1), briefly);
  expect(series.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["sqlite-large", "sqlite-large-start", "sqlite-large-transfer-rate"]),
  );
});

test("writes run beside watches, which then see a write to their table", patiently, async () => {
  const series = await measure(sqlWatchBenchmarks, briefly);
  expect(series.map(({ name }) => name)).toContain("watches-sql-1000-cpu");
});

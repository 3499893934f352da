// The report and its chart show the measured values.
import { expect, test } from "vitest";
import { catchUpBenchmarks } from "../src/benchmarks/catch-up.ts";
import { feedBenchmarks } from "../src/benchmarks/feeds.ts";
import { libraryBenchmarks } from "../src/benchmarks/library.ts";
import { lockWaiterBenchmarks } from "../src/benchmarks/lock-waiters.ts";
import { prefixDeleteBenchmarks } from "../src/benchmarks/prefix-deletes.ts";
import { serviceBenchmarks } from "../src/benchmarks/service.ts";
import { sqliteBenchmarks } from "../src/benchmarks/sqlite.ts";
import { chartOf } from "../src/chart.ts";
import { figuresOf } from "../src/figures.ts";
import { producersOf } from "../src/measure.ts";
import { describeConditions, describeRuns } from "../src/report.ts";
import { chartedSeries, reportedSeries, sections, simulatedSeries } from "../src/rows.ts";
import { rowsOf, titlesIn, withRun } from "../src/runs.ts";

const figures = (measured: Readonly<Record<string, number[]>>, unit = "/s") =>
  figuresOf(
    Object.entries(measured).map(([name, samples]) => ({
      name: `service-${name}`,
      unit,
      comparedTo: undefined,
      samples,
    })),
  );

test("a figure compares the medians of two series", () => {
  expect(figures({ read: [1, 40, 90], "read-etcd": [10] })).toEqual([
    {
      title: "Linearizable reads, 256 in flight",
      unit: "/s",
      isRate: true,
      value: 40,
      other: { label: "etcd", value: 10, isOtherSystem: true },
      ratio: 4,
      outcome: "win",
    },
  ]);
});

test.each([
  ["writes/s", [200], [100], "win"],
  ["writes/s", [50], [100], "loss"],
  ["ms", [322], [100], "loss"],
  ["ms", [50], [100], "win"],
  ["ms", [104], [100], "tie"],
  ["writes/s", [104], [100], "tie"],
  // The rounds' ratios have a median of 1.5, but our median is the lower one.
  ["writes/s", [15, 20, 60], [10, 30, 40], "tie"],
])("in %s, %j against %j is a %s", (unit, ours, theirs, outcome) => {
  expect(figures({ read: ours, "read-etcd": theirs }, unit)).toMatchObject([{ outcome }]);
});

const runOf = (commit: string, measured: Record<string, number[]>, hasDelays?: true) => ({
  commit,
  conditions: "in May",
  ...(hasDelays && { hasDelays }),
  figures: figures(measured),
});

test("a run replaces every row of the earlier run of its kind, and none of the other kind", () => {
  const earlier = [
    runOf("old", { read: [9], "read-etcd": [2], large: [1], "large-etcd": [2] }),
    runOf("new", { read: [1], "read-etcd": [2] }, true),
  ];

  const runs = withRun(earlier, runOf("new", { read: [8], "read-etcd": [2], large: [3] }));

  expect(describeRuns(runs).split("\n")).toEqual([
    "## Key-value storage",
    "",
    "| Workload | Compared with | One host | Simulated deployment |",
    "| --- | --- | --- | --- |",
    "| Linearizable reads, 256 in flight (/s, higher is better) | etcd | **Win** 4× (8 vs. 2) | **Loss** 0.5× (1 vs. 2) |",
    "",
    "## Conditions",
    "",
    "- **One host:** commit new, in May",
    "- **Simulated deployment:** commit new, in May",
  ]);
});

const fullRun = runOf("old", { read: [9], "read-etcd": [3] });
const partialRun = {
  ...runOf("new", { read: [8], "read-etcd": [1], large: [1], "large-etcd": [2] }),
  isPartial: true,
} as const;

test("a partial run only adds the missing rows, and is listed with its own conditions", () => {
  expect(
    describeRuns(withRun([fullRun], partialRun))
      .split("\n")
      .slice(4),
  ).toEqual([
    "| 512 KiB writes, 8 in flight (/s, higher is better) | etcd | **Loss** 0.5× (1 vs. 2) |",
    "| Linearizable reads, 256 in flight (/s, higher is better) | etcd | **Win** 3× (9 vs. 3) |",
    "",
    "## Conditions",
    "",
    "- **One host:** commit old, in May",
    "- **One host, rows measured separately:** commit new, in May",
    "  - 512 KiB writes, 8 in flight",
  ]);
});

test("a full run replaces partial runs too", () => {
  expect(withRun([fullRun, partialRun], fullRun)).toEqual([fullRun]);
});

test("a row is only skipped by the kind of run that has published it", () => {
  const published = [runOf("old", { write: [9], "write-etcd": [3] })];
  expect(reportedSeries(titlesIn(published, false))).not.toContain("service-write-etcd");
  expect(simulatedSeries(titlesIn(published, true))).toContain("service-write-etcd");
});

test.each([
  [false, "A 4 KiB write and fsync took 0.123 ms (median)."],
  [true, "A 4 KiB write and fsync took 0.123 ms (median, before the added delay)."],
])("the conditions include the disk's fsync time (delays: %s)", (hasDelays, sentence) => {
  const setting = { runs: 3, sampleMs: 200, versions: [], fsyncMs: 0.12345, hasDelays };
  expect(describeConditions(setting)).toContain(sentence);
});

test("small, 4 KiB and bulk writes are compared with an ideal log", () => {
  const names = producersOf(libraryBenchmarks(), chartedSeries()).map(({ name }) => name);
  expect(names.filter((name) => name.endsWith("-ideal"))).toEqual([
    "library-write-1-hashicorp-ideal",
    "library-write-256-hashicorp-ideal",
    "library-medium-hashicorp-ideal",
    "library-bulk-hashicorp-ideal",
  ]);
});

test("both sides of the light-load row need h2load", () => {
  const paced = serviceBenchmarks().filter(({ group }) => group === "paced");
  expect(paced.map(({ needs }) => needs)).toEqual([["h2load"], ["etcd", "h2load"]]);
});

test("`chart` selects both sides of every published comparison with another system, and nothing else", () => {
  const all = [...libraryBenchmarks(), ...serviceBenchmarks(), ...sqliteBenchmarks()];
  const names = producersOf(all, chartedSeries()).map(({ name }) => name);

  expect(names).toContain("service-connections-256-redis-wait");
  expect(names).toContain("sqlite-page-3-driver");
  expect(names.filter((name) => /plain|nats|million|starved/.test(name))).toEqual([]);
  const others = all.filter(({ name }) => /-(hashicorp|etcd|redis|postgres)$/.test(name));
  expect(others.map(({ name }) => name).filter((name) => !names.includes(name))).toEqual([
    "service-connections-1-etcd",
    "service-failover-idle-killed-etcd",
  ]);
});

test("every row of the report names benchmarks that exist", () => {
  const groups = [libraryBenchmarks, serviceBenchmarks, sqliteBenchmarks, catchUpBenchmarks];
  groups.push(feedBenchmarks, prefixDeleteBenchmarks, lockWaiterBenchmarks);
  const known = groups.flatMap((group) => group()).map(({ name }) => name);
  const detail = /-(p50|p99|servers-cpu|memory|elections|failed|first-write)$/;
  expect(reportedSeries().filter((name) => !known.includes(name.replace(detail, "")))).toEqual([]);
});

test("no two rows have the same title", () => {
  const titles = sections.flatMap(({ rows }) => rows.map(({ title }) => title));
  expect(titles).toEqual([...new Set(titles)]);
});

test("the processor time of the servers is a figure", () => {
  const measured = { "write-servers-cpu": [30], "write-etcd-servers-cpu": [90] };
  expect(figures(measured)).toMatchObject([{ value: 30, other: { value: 90 } }]);
});

test("failed calls are summed, so that a single one shows", () => {
  const series = [{ name: "library-bulk-failed", unit: "calls", samples: [0, 0, 1] }];
  expect(figuresOf(series)).toMatchObject([{ value: 1 }]);
});

test("the chart's wins point to the right and its losses to the left, whatever the unit", () => {
  const measured = { read: [4000], "read-etcd": [1000] };
  const runs = [
    runOf("a", measured),
    { ...runOf("a", {}, true), figures: figures(measured, "ms") },
  ];
  expect(chartOf(rowsOf(runs))).toMatch(
    /x="540" y="-10" width="38".*>4\.0× win<.*x="727" y="-10" width="38".*>4\.0× loss</,
  );
});

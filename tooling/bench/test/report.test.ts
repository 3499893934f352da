// The report and its chart show the measured values.
import { expect, test } from "vitest";
import { libraryBenchmarks } from "../src/benchmarks/library.ts";
import { serviceBenchmarks } from "../src/benchmarks/service.ts";
import { sqliteBenchmarks } from "../src/benchmarks/sqlite.ts";
import { chartOf } from "../src/chart.ts";
import { chartedSeries, figuresOf, sections } from "../src/figures.ts";
import { producersOf } from "../src/measure.ts";
import { describeRuns } from "../src/report.ts";
import { rowsOf, withRun } from "../src/runs.ts";

const figures = (measured: Readonly<Record<string, number[]>>) =>
  figuresOf(
    Object.entries(measured).map(([name, samples]) => ({
      name: `service-${name}`,
      unit: "/s",
      comparedTo: undefined,
      samples,
    })),
  );

test("a figure compares the medians of two series", () => {
  expect(figures({ read: [1, 40, 90], "read-etcd": [10] })).toEqual([
    {
      title: "Linearizable reads, 256 in flight",
      unit: "/s",
      value: 40,
      other: { label: "etcd", value: 10 },
      ratio: 4,
    },
  ]);
});

test("the default and tuned heaps are compared with the same hashicorp/raft samples", () => {
  const series = [
    { name: "library-bulk", unit: "/s", samples: [100] },
    { name: "library-bulk-tuned", unit: "/s", samples: [150] },
    { name: "library-bulk-hashicorp", unit: "/s", samples: [200] },
  ];

  expect(figuresOf(series)).toMatchObject([
    { title: "Bulk load, 16 MiB in flight", ratio: 0.5 },
    { title: "Bulk load, 16 MiB in flight, tuned heap", ratio: 0.75 },
  ]);
});

test("a run replaces only the rows of which it has measured both sides", () => {
  const old = figures({ read: [8], "read-etcd": [2], large: [1], "large-etcd": [2] });
  const again = figures({ read: [9], large: [3], "large-etcd": [4] });

  const runs = withRun([{ conditions: "May", figures: old }], {
    conditions: "June",
    figures: again,
  });

  expect(describeRuns(runs).split("\n")).toEqual([
    "## Key-value storage",
    "",
    "| Workload | One host | Compared with | Run |",
    "| --- | --- | --- | --- |",
    "| 512 KiB writes, 8 in flight (/s) | **0.75×** (3 vs. 4) | etcd | 2 |",
    "| Linearizable reads, 256 in flight (/s) | **4×** (8 vs. 2) | etcd | 1 |",
    "",
    "## Runs",
    "",
    "1. May",
    "2. June",
  ]);
});

test("a run with delays only replaces earlier results that had delays", () => {
  const run = (conditions: string, read: number) => ({
    conditions,
    figures: figures({ read: [read], "read-etcd": [2] }),
  });
  const earlier = [run("May", 8), { ...run("June", 1), hasDelays: true as const }];

  const runs = withRun(earlier, { ...run("July", 6), hasDelays: true });

  expect(runs.map(({ conditions }) => conditions)).toEqual(["May", "July"]);
  expect(describeRuns(runs)).toContain("| **4×** (8 vs. 2) | **3×** (6 vs. 2) | etcd | 1, 2 |");
});

test("`chart` selects both sides of every comparison with another system, and nothing else", () => {
  const all = [...libraryBenchmarks(), ...serviceBenchmarks(), ...sqliteBenchmarks()];
  const names = producersOf(all, chartedSeries()).map(({ name }) => name);

  expect(names).toContain("service-connections-256-redis-wait");
  expect(names).toContain("sqlite-page-3-driver");
  expect(names.filter((name) => /plain|nats|million|starved/.test(name))).toEqual([]);
  const others = all.filter(({ name }) => /-(hashicorp|etcd|redis|postgres)$/.test(name));
  expect(others.filter(({ name }) => !names.includes(name))).toEqual([]);
});

test("every row of the report names benchmarks that exist", () => {
  const all = [...libraryBenchmarks(), ...serviceBenchmarks(), ...sqliteBenchmarks()];
  const known = all.map(({ name }) => name);
  const detail = /-(p50|p99|servers-cpu|memory|taken|elections|failed|first-write)$/;
  const named = sections.flatMap(({ prefix, rows }) =>
    rows.flatMap(({ of, against }) => [`${prefix}-${of}`, `${prefix}-${against?.[1] ?? of}`]),
  );
  expect(named.filter((name) => !known.includes(name.replace(detail, "")))).toEqual([]);
});

test("no two rows have the same title, by which a run replaces them", () => {
  const titles = sections.flatMap(({ rows }) => rows.map(({ title }) => title));
  expect(titles).toEqual([...new Set(titles)]);
});

test("the processor time of the servers is a figure", () => {
  const measured = { "write-servers-cpu": [30], "write-etcd-servers-cpu": [90] };
  expect(figures(measured)).toMatchObject([{ value: 30, other: { value: 90 } }]);
});

test("failed writes are summed, so that a single one shows", () => {
  expect(figures({ "starved-failed": [0, 0, 1] })).toMatchObject([{ value: 1 }]);
});

test("the chart has a bar for each kind of run, on either side of 1×", () => {
  const runs = [
    { conditions: "", figures: figures({ read: [4000], "read-etcd": [1000] }) },
    {
      conditions: "",
      figures: figures({ read: [5], "read-etcd": [10] }),
      hasDelays: true as const,
    },
  ];
  expect(chartOf(rowsOf(runs))).toMatch(
    /x="540" y="-10" width="38".*>4\.0×<.*x="746" y="-10" width="19".*>0\.50×</,
  );
});

// The report shows the measured values, and changes only the marked part of a document.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { libraryBenchmarks } from "../src/benchmarks/library.ts";
import { serviceBenchmarks } from "../src/benchmarks/service.ts";
import { sqliteBenchmarks } from "../src/benchmarks/sqlite.ts";
import { figuresOf, sections } from "../src/figures.ts";
import { describeRuns, pictureOf, replaceFigures, withRun } from "../src/report.ts";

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

  expect(describeRuns(runs).split("\n").slice(2)).toEqual([
    "| 512 KiB writes, 8 in flight | 3 /s | etcd: 4 | 0.75× | 2 |",
    "| Linearizable reads, 256 in flight | 8 /s | etcd: 2 | 4× | 1 |",
    "",
    "The numbers in the Run column refer to these benchmark runs:",
    "",
    "1. May",
    "2. June",
  ]);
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

test("the bars of the picture have the ratio of their values", () => {
  expect(pictureOf(figures({ read: [4000], "read-etcd": [1000] }))).toMatch(
    /width="220".*Quorate: 4,000.*width="55".*etcd: 1,000/,
  );
});

test("figures replace the text between the marks, and a document without marks is rejected", () => {
  const folder = temporaryDirectory();
  const file = join(folder, "README.md");
  writeFileSync(file, "a\n<!-- bench:start -->\nold\n<!-- bench:end -->\nb");
  replaceFigures(file, "new");
  expect(readFileSync(file, "utf8")).toBe("a\n<!-- bench:start -->\nnew\n<!-- bench:end -->\nb");
  writeFileSync(file, "a");
  expect(() => replaceFigures(file, "new")).toThrow("missing the <!-- bench:start -->");
});

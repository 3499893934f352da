// The report shows the measured values, and changes only the marked part of a document.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { figuresOf } from "../src/figures.ts";
import { pictureOf, replaceFigures } from "../src/report.ts";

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
    },
  ]);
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

test("figures replace the text between the marks, and a document without marks is refused", () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-report-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "README.md");
  writeFileSync(file, "a\n<!-- bench:start -->\nold\n<!-- bench:end -->\nb");
  replaceFigures(file, "new");
  expect(readFileSync(file, "utf8")).toBe("a\n<!-- bench:start -->\nnew\n<!-- bench:end -->\nb");
  writeFileSync(file, "a");
  expect(() => replaceFigures(file, "new")).toThrow("lacks the lines");
});

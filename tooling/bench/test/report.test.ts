// The report shows what was measured, compares it with the goals, and changes only its own part of a document.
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

test.each([
  [{ write: [39], "write-etcd": [10] }, "missed"],
  [{ write: [1, 40, 90], "write-etcd": [10] }, "reached"],
  [{ write: [60], "write-etcd": [10] }, "aim reached"],
  [{ write: [60] }, ""],
  [{ start: [601] }, "missed"],
  [{ start: [400] }, "aim reached"],
  [{ "starved-failed": [0, 0, 1] }, "missed"],
])("the result of %j is %j", (measured, verdict) => {
  expect(figures(measured)[0]?.verdict).toBe(verdict);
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

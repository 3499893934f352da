// Every benchmark figure in the README, its chart and the results page comes from `published.json`.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { expect, test } from "vitest";
import { documentsOf, publishedRuns, withRatios, withTables } from "../src/documents.ts";
import type { Run } from "../src/runs.ts";

test.each(Object.entries(documentsOf(publishedRuns())))(
  "%s matches the published results",
  (path, expected) => {
    expect(readFileSync(join(root, path), "utf8")).toBe(expected);
  },
);

const titles = ["Proposals, 1 in flight", "Proposals, 16 in flight"];
const runOf = (...ratios: number[]): Run => ({
  conditions: "May",
  figures: ratios.map((ratio, at) => ({ title: titles[at] ?? "", unit: "/s", value: 1, ratio })),
});
const table = "| one | etcd | 1× | 1× |\n| many | etcd | 1× | 1× |\n";

test("the README's table shows both kinds of run, rounded to two digits", () => {
  const runs = [{ ...runOf(0.299, 12.4), hasDelays: true as const }, runOf(2.04, 3.06)];
  expect(withRatios(table, runs, titles)).toBe(
    "| one | etcd | 2.0× | 0.30× |\n| many | etcd | 3.1× | 12× |\n",
  );
});

test("a README row without published results is rejected", () => {
  expect(() => withRatios(table, [runOf(1, 1)], titles)).toThrow('"Proposals, 1 in flight"');
  expect(() => withRatios(table, [], titles.slice(1))).toThrow("has 2 rows of ratios");
});

test("tables replace the text between the markers, and a page without markers is rejected", () => {
  const page = (text: string) => `a\n<!-- bench:start -->\n${text}\n<!-- bench:end -->\nb`;
  expect(withTables(page("old"), "new")).toBe(page("new"));
  expect(() => withTables("a", "new")).toThrow("missing the <!-- bench:start -->");
});

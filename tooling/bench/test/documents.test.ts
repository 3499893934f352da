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

test("the published results all come from one commit", () => {
  const [plain, delayed] = publishedRuns();
  expect(plain?.commit).toMatch(/^[\da-f]+$/);
  expect(publishedRuns()).toHaveLength(2);
  expect(delayed?.commit).toBe(plain?.commit);
});

const titles = ["Proposals, 1 in flight", "Proposals, 16 in flight"];
const runOf = (...ratios: number[]): Run => ({
  commit: "abc",
  conditions: "May",
  figures: ratios.map((ratio, at) => {
    const outcome = ratio > 1 ? "win" : "loss";
    return { title: titles[at] ?? "", unit: "/s", isRate: true, value: 1, ratio, outcome };
  }),
});
const table = "| one | etcd | 1× | 1× |\n| many | etcd | 1× (tie) | 1× (tie) |\n";

test("the README's table shows both kinds of run, rounded to two digits", () => {
  const runs = [{ ...runOf(0.299, 12.4), hasDelays: true as const }, runOf(2.04, 3.06)];
  expect(withRatios(table, runs, { titles })).toBe(
    "| one | etcd | 2.0× (win) | 0.30× (loss) |\n| many | etcd | 3.1× (win) | 12× (win) |\n",
  );
});

test("a README row without published results is rejected", () => {
  expect(() => withRatios(table, [runOf(1, 1)], { titles })).toThrow('"Proposals, 1 in flight"');
  expect(() => withRatios(table, [], { titles: titles.slice(1) })).toThrow("has 2 rows of ratios");
});

test("tables replace the text between the markers, and a page without markers is rejected", () => {
  const page = (text: string) => `a\n<!-- bench:start -->\n${text}\n<!-- bench:end -->\nb`;
  expect(withTables(page("old"), "new")).toBe(page("new"));
  expect(() => withTables("a", "new")).toThrow("missing the <!-- bench:start -->");
});

// Every benchmark figure in the README, its chart and the results page comes from `published.json`.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { expect, test } from "vitest";
import { documentsOf, publishedRuns, withRatios, withTables } from "../src/documents.ts";
import { readmeRows } from "../src/readme-rows.ts";
import { sections } from "../src/rows.ts";
import type { Run } from "../src/runs.ts";

test.each(Object.entries(documentsOf(publishedRuns())))(
  "%s matches the published results",
  (path, expected) => {
    expect(readFileSync(join(root, path), "utf8")).toBe(expected);
  },
);

test("both full runs come from one commit", () => {
  const fullRuns = publishedRuns().filter(({ isPartial }) => !isPartial);
  const [plain, delayed] = fullRuns;
  expect(plain?.commit).toMatch(/^[\da-f]+$/);
  expect(fullRuns).toHaveLength(2);
  expect(delayed?.commit).toBe(plain?.commit);
});

test("every row of the README's table is a row of the report", () => {
  const reported = sections.flatMap(({ rows }) => rows.map(({ title }) => title));
  expect(reported).toEqual(expect.arrayContaining(readmeRows.map(({ title }) => title)));
});

const titles = ["Proposals, 256 in flight", "Proposals vs. an ideal log, 256 in flight"];
const runOf = (...ratios: number[]): Run => ({
  commit: "abc",
  conditions: "May",
  figures: ratios.map((ratio, at) => {
    const outcome = ratio > 1 ? "win" : "loss";
    return { title: titles[at] ?? "", unit: "/s", isRate: true, value: 1, ratio, outcome };
  }),
});
const delayedRunOf = (...ratios: number[]): Run => ({ ...runOf(...ratios), hasDelays: true });
const readme = "before\n| --- |\n| old | etcd | 1× (tie) | 1× (tie) |\nafter";

test("the README's table shows both kinds of run, rounded to two digits", () => {
  const runs = [delayedRunOf(0.299, 12.4), runOf(2.04, 3.06)];
  expect(withRatios(readme, runs, "english").split("\n")).toEqual([
    "before",
    "| --- |",
    "| Small Raft proposals, 256 in flight | hashicorp/raft with BoltDB " +
      "| 2.0× (win) | 0.30× (loss) |",
    "| Small Raft proposals, 256 in flight | hashicorp/raft with an ideal log (one fsync) " +
      "| 3.1× (win) | 12× (win) |",
    "after",
  ]);
});

test("the README leaves out a row until both kinds of run have measured it", () => {
  const text = withRatios(readme, [runOf(2, 2), delayedRunOf(2)], "english");
  expect(text).toContain("BoltDB");
  expect(text).not.toContain("ideal log");
});

test("a README without a table is rejected", () => {
  expect(() => withRatios("text", [], "english")).toThrow("missing its table");
});

test("tables replace the text between the markers, and a page without markers is rejected", () => {
  const page = (text: string) => `a\n<!-- bench:start -->\n${text}\n<!-- bench:end -->\nb`;
  expect(withTables(page("old"), "new")).toBe(page("new"));
  expect(() => withTables("a", "new")).toThrow("missing the <!-- bench:start -->");
});

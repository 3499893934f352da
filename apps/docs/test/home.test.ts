// The home page follows its sources: the packages, the published figures and the README.
import { expect, test } from "vitest";
import { compare, shownComparisons } from "../src/home/comparisons.ts";
import { layers, withoutScope } from "../src/home/layers.ts";
import { readmeSection } from "../src/home/readme.ts";
import { publishedPackages } from "../src/reference/packages.ts";

test("each published package is in one layer", () => {
  const published = publishedPackages().map(({ name }) => withoutScope(name));
  expect(layers.flatMap(({ names }) => names).toSorted()).toEqual(published.toSorted());
});

test.each([
  ["writes/s", 200, 2, true],
  ["writes/s", 50, 0.5, false],
  ["ms", 200, 2, false],
  ["ms", 50, 0.5, true],
  ["ms", 100, 1, false],
  ["ms", 99, 1.01, false],
])("in %s, %d against 100 with the ratio %d is ahead: %s", (unit, value, ratio, isAhead) => {
  const other = { label: "etcd", value: 100 };
  expect(compare({ title: "Writes", unit, value, ratio, other })).toMatchObject({ isAhead });
});

test("the shown benchmarks include some that Quorate loses", () => {
  expect(shownComparisons().map(({ isAhead }) => isAhead)).toContain(false);
});

test.each(["en", "zh-cn"] as const)("the README supplies its sections: %s", (locale) => {
  const { rows } = readmeSection("Is it for me?", locale);
  expect(rows).toContainEqual([expect.any(String), expect.stringContaining("etcd")]);
  expect(readmeSection("Try it", locale).commands[0]).toMatch(/ demo --once$/);
});

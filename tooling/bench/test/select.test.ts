// Names select benchmarks, together with the benchmarks that they are compared with.
import { expect, test } from "vitest";
import { type Benchmark, select } from "../src/measure.ts";

const benchmark = (name: string, comparedTo?: string): Benchmark => ({
  name,
  unit: "x",
  ...(comparedTo === undefined ? {} : { comparedTo }),
  open: () => () => 1,
});
const all = [
  benchmark("json-encode"),
  benchmark("codec-encode", "json-encode"),
  benchmark("core-commit"),
];

function names(...wanted: string[]) {
  return select(all, wanted).map(({ name }) => name);
}

test("no name selects everything", () => {
  expect(names()).toEqual(["json-encode", "codec-encode", "core-commit"]);
});

test("a benchmark also selects the benchmark that it is compared with", () => {
  expect(names("codec-encode")).toEqual(["json-encode", "codec-encode"]);
});

test("a prefix selects all benchmarks whose names begin with it", () => {
  expect(names("core")).toEqual(["core-commit"]);
});

test("an unknown name is rejected", () => {
  expect(() => names("core", "cod")).toThrow(/^unknown benchmark: cod$/);
});

test("a long benchmark is selected only by its full name", () => {
  const withLong = [...all, { ...benchmark("core-large"), isLong: true }];
  const selects = (...wanted: string[]) => select(withLong, wanted).some(({ isLong }) => isLong);
  expect([selects(), selects("core"), selects("core-large")]).toEqual([false, false, true]);
});

// Tests that the API reference lists every field of an options type, including inherited ones.
import { expect, test } from "vitest";
import { apiPackages, placesIn } from "../../src/reference/api.ts";
import { resolve } from "../../src/reference/modules.ts";
import { optionsAt, optionsOf } from "../../src/reference/options.ts";
import { parse } from "../../src/reference/syntax.ts";

const parts = "type B = { b: 1; c?: 2 }; interface C extends B { d: 3 }; type Key = keyof B;";

test.each([
  ["B & { a: 1 }", ["b", "c?", "a"]],
  ['Pick<C, "d" | "c">', ["d", "c?"]],
  ["Omit<C, Key>", ["d"]],
  ["Partial<B>", ["b?", "c?"]],
  ["Required<B>", ["b", "c"]],
  ["{ a: 1; b?: undefined } | { a: 2; b: 3 }", ["a", "b?"]],
])("the type %s has the options %j", (type, names) => {
  const declaration = resolve("A", parse("a.ts", `${parts} type A = ${type};`));
  expect(declaration && optionsOf(declaration, "a").map(({ name }) => name)).toEqual(names);
});

test.each([
  ["The size. Defaults to 1.", "The size.\n\n**Defaults to** 1."],
  ["The size. By\n * default, it's 1.", "The size.\n\n**By\ndefault**, it's 1."],
  ["Must be even, and defaults to 2.", "Must be even, and **defaults to** 2."],
  ["Overrides the default port.", "Overrides the default port."],
])("the comment %j is rendered as %j", (comment, description) => {
  const declaration = resolve("A", parse("a.ts", `type A = { /** ${comment} */ a: 1 };`));
  expect(declaration && optionsOf(declaration, "a")).toMatchObject([{ description }]);
});

test("an option of start has the default and the unit of the package that declares it", () => {
  const options = apiPackages.flatMap(placesIn).flatMap(optionsAt);
  expect(options.find(({ id }) => id === "StartOptions.closeTimeoutMs")).toMatchObject({
    description: expect.stringContaining("**Defaults to**"),
    facts: ["Unit: milliseconds"],
  });
});

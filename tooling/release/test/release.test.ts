// The links and the order of a release. The release check runs the whole program against a local
// registry.
import { expect, test } from "vitest";
import { dependenciesFirst } from "../src/plan.ts";
import { absoluteLinks, repositoryOf } from "../src/repository.ts";

const repository = "https://git.example/a/b";
const rewrite = (text: string) =>
  absoluteLinks(text, { repository, commit: "c" }, "packages/node/README.md");
const named = (name: string, dependencies = {}) => ({
  folder: name,
  manifest: { name, version: "1.0.0", dependencies },
});

test.each([undefined, "", "a/b", "https://me:secret@git.example/a/b", { url: repository }])(
  "the repository %j is rejected",
  (value) => {
    expect(() => repositoryOf({ repository: value })).toThrow("see RELEASING.md");
  },
);

test.each(["", "/", ".git"])("the repository may end in %j", (end) => {
  expect(repositoryOf({ repository: repository + end })).toBe(repository);
});

test.each([
  ["[`core`](../core#scope)", `[\`core\`](${repository}/blob/c/packages/core#scope)`],
  ["![x](../../docs/x.svg)", `![x](${repository}/raw/c/docs/x.svg)`],
  ['<img src="x.png">', `<img src="${repository}/raw/c/packages/node/x.png">`],
  ["[x]: ERRORS.md", `[x]: ${repository}/blob/c/packages/node/ERRORS.md`],
])("%s becomes absolute", (text, expected) => {
  expect(rewrite(text)).toBe(expected);
});

test.each([
  "[a](#b)",
  "[a](https://example.org)",
  "`call[name](input)`",
  "```ts\ncall[name](input)\n```",
])("%j stays", (text) => {
  expect(rewrite(text)).toBe(text);
});

test("a package follows its dependencies", () => {
  const packages = [named("a", { b: "*" }), named("b", { c: "*", hono: "*" }), named("c")];
  expect(dependenciesFirst(packages)).toEqual(packages.toReversed());
});

test("a cycle is rejected", () => {
  expect(() => dependenciesFirst([named("a", { b: "*" }), named("b", { a: "*" })])).toThrow(
    "cycle among a, b",
  );
});

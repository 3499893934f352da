// The code in all documents agrees with the packages.
import { expect, test } from "vitest";
import { commandProblems } from "../../src/guides/command-lines.ts";
import { configurationProblems } from "../../src/guides/configurations.ts";
import { quotesRecipe } from "../../src/guides/recipes.ts";
import { describeProblem, readAllSnippets } from "../../src/guides/snippets.ts";
import { typeProblems } from "../../src/guides/types.ts";

const snippets = readAllSnippets();
// The client of Prisma exists only after its generator has run on a schema.
const compilable = snippets.filter(
  (each) => !each.code.includes("new PrismaClient(") && !quotesRecipe(each),
);

test("every block has a language that is checked, or that belongs to another program", () => {
  const checked = ["ts", "js", "sh", "json", "json data", "diff", "inline"];
  const others = ["text", "yaml", "toml", "ini", "hcl", "sql"];
  const known = [...checked, ...others];
  const unknown = snippets.filter(({ kind }) => !known.includes(kind));
  expect(unknown.map((each) => describeProblem(each, `use one of: ${known.join()}`))).toEqual([]);
});

test("TypeScript and JavaScript compile", () => {
  expect(typeProblems(compilable)).toEqual([]);
});

test("the command line accepts every call of quorate", async () => {
  expect(await commandProblems(snippets)).toEqual([]);
});

test("the schema accepts every configuration", () => {
  expect(configurationProblems(snippets)).toEqual([]);
});

// Recognizes lines that a document quotes from examples/recipes. The tests of the examples compile
// and run these programs, so a faithful quotation needs no other check.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import type { Snippet } from "./snippets.ts";

const files = globSync(join(root, "examples/recipes/*.ts"));
const recipes = files.map((file) => withoutIndentation(readFileSync(file, "utf8")));

export function quotesRecipe({ code }: Snippet): boolean {
  return recipes.some((recipe) => recipe.includes(withoutIndentation(code)));
}

function withoutIndentation(code: string): string {
  return code.replaceAll(/^ +/gm, "");
}

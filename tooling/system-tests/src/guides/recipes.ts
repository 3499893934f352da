// Detects code blocks that are copied verbatim from examples/recipes. Those programs are already
// compiled and run by the examples' tests, so an exact excerpt doesn't need to be checked again.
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

// Applies the edits of a mutant to the text of source files. The files on disk never change.
import { readFileSync } from "node:fs";
import type { Edit, Mutant } from "./mutant.ts";

const packages = new URL("../../../", import.meta.url);

/** Returns the mutated text of each file that the mutant edits, by the URL of that file. */
export function mutatedSources({ name, edits }: Mutant): ReadonlyMap<string, string> {
  const sources = new Map<string, string>();
  for (const edit of edits) {
    const url = new URL(`${edit.package ?? "core"}/src/${edit.file}`, packages);
    const source = sources.get(url.href) ?? readFileSync(url, "utf8");
    sources.set(url.href, mutate(source, edit, name));
  }
  return sources;
}

/** Makes one replacement. Throws unless the string occurs exactly once. */
export function mutate(source: string, { file, find, replace }: Edit, name: string): string {
  const parts = source.split(find);
  if (parts.length === 2) return parts.join(replace);
  throw new Error(
    `mutant "${name}": ${file} has ${parts.length - 1} places like\n${find}\n` +
      "Adapt the mutant to the current source, so that it makes the same mistake.",
  );
}

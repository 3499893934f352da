// Finds the names in an internal entry point that another package has to use.
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseSource, type SourceFile } from "@quorate/repo/source";

type ExportEntry = SourceFile["module"]["staticExports"][number]["entries"][number];

export const DEPRECATED_TAG = /[\s*]@deprecated\b/;

/** Returns the names that `file` re-exports, except for those marked `@deprecated`. */
export function namesThatNeedUsers(file: string): readonly string[] {
  const source = read(file);
  return exportsOf(source)
    .filter((entry) => entry.moduleRequest !== null && !isDeprecated(source, entry))
    .map(({ exportName }) => exportName.name ?? "*");
}

/** Looks for the tag on the export itself, then follows re-exports back to the declaration. */
function isDeprecated(source: SourceFile, entry: ExportEntry): boolean {
  const statement = source.program.body.find(({ end }) => end >= entry.end);
  if (hasTagBefore(source, entry.start)) return true;
  if (statement !== undefined && hasTagBefore(source, statement.start)) return true;

  const specifier = entry.moduleRequest?.value;
  if (specifier === undefined || !specifier.startsWith(".")) return false;
  const origin = read(join(dirname(source.path), specifier));
  return exportsOf(origin)
    .filter(({ exportName }) => exportName.name === entry.importName.name)
    .some((original) => isDeprecated(origin, original));
}

function hasTagBefore({ comments, text }: SourceFile, offset: number): boolean {
  const comment = comments.findLast(({ end }) => end <= offset);
  if (comment?.type !== "Block" || !DEPRECATED_TAG.test(comment.value)) return false;
  return text.slice(comment.end, offset).trim() === "";
}

function exportsOf({ module }: SourceFile): readonly ExportEntry[] {
  return module.staticExports.flatMap(({ entries }) => entries);
}

function read(file: string): SourceFile {
  return parseSource(file, readFileSync(file, "utf8"));
}

// The first example of a document, and its translations.
import { hash } from "node:crypto";
import type { Repository } from "./repository.ts";

/** `pnpm bench` generates this part of a document, and it is not translated. */
const figures = /<!-- bench:start -->[^]*?<!-- bench:end -->/;

/** Returns the first block of TypeScript. The release check compiles and runs it. */
export function firstExample(readme: string): string | undefined {
  return /^```(?:ts|typescript)\b[^\n]*\n(.*?)^```$/ms.exec(readme)?.[1];
}

/** Returns the blocks of code without their comments, which a translation may change. */
export function codeOf(document: string): readonly string[] {
  const blocks = document.match(/^ *```.*?^ *```$/gms) ?? [];
  return blocks.map((block) => block.replaceAll(/\s+(\/\/|#) .*/g, ""));
}

/** Returns the path of the English source of a translation, and any other path unchanged. */
function sourceOf(path: string): string {
  return path.replace(/\.[a-z]{2}-[A-Z]{2}\.md$/, ".md");
}

export function translationsIn({ files }: Repository) {
  return [...files].flatMap(([path, translation]) => {
    const sourcePath = sourceOf(path);
    const source = files.get(sourcePath);
    if (source === undefined) throw new Error(`no file ${sourcePath}`);
    return sourcePath === path ? [] : [{ path, sourcePath, translation, source }];
  });
}

/** Returns the translation with the hash and the generated figures of its source. */
export function stamped({ translation, source }: { translation: string; source: string }): string {
  const text = translation
    .replace(/<!-- translates .* -->/, "")
    .replace(figures, (own) => figures.exec(source)?.[0] ?? own);
  return `${text.trimEnd()}\n\n${stampOf(source)}\n`;
}

export function stampOf(source: string): string {
  return `<!-- translates ${hash("sha256", source.replace(figures, "")).slice(0, 16)} -->`;
}

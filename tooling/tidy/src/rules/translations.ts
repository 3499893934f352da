// A translation ends with the hash of the English text that it translates, so that a change of that text is reported.
import { hash } from "node:crypto";
import type { Rule } from "../rule.ts";

/** `pnpm bench` generates this part, and it is not translated. */
const figures = /<!-- bench:start -->[^]*?<!-- bench:end -->/;

export const translations: Rule = {
  name: "translations",
  check: ({ paths, text }) =>
    translationsIn(paths)
      .filter(({ path, source }) => !text(path).includes(stampOf(text(source))))
      .map(({ path, source }) => ({
        path,
        line: 1,
        message: `${source} has changed: update this translation, then run "pnpm stamp-translations"`,
      })),
};

export function translationsIn(paths: readonly string[]): readonly { path: string; source: string }[] {
  return paths
    .map((path) => ({ path, source: path.replace(/\.[a-z]{2}-[A-Z]{2}\.md$/, ".md") }))
    .filter(({ path, source }) => path !== source);
}

/** Returns the translation with the hash and the generated figures of its source. */
export function stamped({ translation, source }: { translation: string; source: string }): string {
  const text = translation
    .replace(/<!-- translates .* -->/, "")
    .replace(figures, (own) => figures.exec(source)?.[0] ?? own);
  return `${text.trimEnd()}\n\n${stampOf(source)}\n`;
}

function stampOf(source: string): string {
  return `<!-- translates ${hash("sha256", source.replace(figures, "")).slice(0, 16)} -->`;
}

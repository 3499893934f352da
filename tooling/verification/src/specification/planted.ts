// Injects a bug into a copy of the code or of a specification. This tests the checks themselves:
// one that misses an injected bug would miss a real bug too.

import { cpSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** A bug that's injected by replacing `correct`, which must occur exactly once, with `wrong`. */
export type Mistake = {
  /**
   * Relative to the workspace root for code, or to the specification's directory for Quint files.
   */
  readonly file: string;
  readonly correct: string;
  readonly wrong: string;
};

/** Module URLs in a modified copy end in "?planted=N", where N is an index into this array. */
const planted: Mistake[] = [];

registerHooks({
  resolve(specifier, context, next) {
    const resolved = next(specifier, context);
    const mark = /\?planted=\d+$/.exec(context.parentURL ?? "")?.[0];
    if (mark === undefined || !resolved.url.endsWith(".ts")) return resolved;
    return { ...resolved, url: resolved.url + mark };
  },
  load(url, context, next) {
    const loaded = next(url, context);
    const { pathname, searchParams } = new URL(url);
    const mistake = planted[Number(searchParams.get("planted") ?? -1)];
    if (mistake === undefined || !pathname.endsWith(`/${mistake.file}`)) return loaded;
    return { ...loaded, source: withMistake(readFileSync(new URL(url), "utf8"), mistake) };
  },
});

/** Imports a fresh copy of a module and its TypeScript dependencies, with the bug injected. */
export async function importWithMistake<Module>(url: string, mistake: Mistake): Promise<Module> {
  const index = planted.push(mistake) - 1;
  return (await import(`${url}?planted=${index}`)) as Module;
}

/** Copies a specification's directory and injects the bug. The copy is deleted when disposed. */
export function copyWithMistake(folder: string, mistake: Mistake): Disposable & { path: string } {
  const wrongText = withMistake(readFileSync(join(folder, mistake.file), "utf8"), mistake);
  const copy = mkdtempDisposableSync(join(tmpdir(), "quorate-planted-"));
  cpSync(folder, copy.path, { recursive: true });
  writeFileSync(join(copy.path, mistake.file), wrongText);
  return copy;
}

function withMistake(text: string, { file, correct, wrong }: Mistake): string {
  const parts = text.split(correct);
  if (parts.length !== 2) {
    const found =
      `expected "${correct}" to occur once in "${file}", but found ` +
      `it ${parts.length - 1} times`;
    throw new Error(`${found}. Update the injected bug to match the file.`);
  }
  return parts.join(wrong);
}

// Loads a second copy of the core with its private fields exposed, so that the search can copy and
// compare servers. That copy's module URLs end in "?core", or in "?core=NAME" to also inject the
// bug with that name.

import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { defects } from "./defects.ts";
import type { Core } from "./scope.ts";

const MARK = /\?core(?:=(\w+))?$/;

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    const [mark, defect] = MARK.exec(url) ?? [];
    if (mark === undefined) return loaded;
    const code = withDefect(readFileSync(new URL(url), "utf8"), url, defect);
    return { ...loaded, source: opened(code, mark) };
  },
});

/**
 * Loads the core with its private fields exposed. If `defect` names one of the `defects`, that bug
 * is injected too.
 */
export async function openCore(defect?: string): Promise<Core> {
  const mark = defect === undefined ? "core" : `core=${defect}`;
  // The cast is safe because the copy has the same exports as the real core.
  return (await import(`../../src/index.ts?${mark}`)) as Core;
}

/**
 * Renames every `#field` to `hidden_field`, and appends the `mark` query string to relative imports
 * so that they're transformed too.
 */
function opened(code: string, mark: string): string {
  return code
    .replaceAll(/#(?=[a-z])/g, "hidden_")
    .replaceAll(/(from "\.\.?\/[^"]+\.ts)"/g, `$1${mark}"`);
}

function withDefect(code: string, url: string, name: string | undefined): string {
  const defect = defects.find((known) => known.name === name);
  if (defect === undefined || !url.includes(`/src/${defect.file}?`)) return code;
  if (!code.includes(defect.correct)) {
    throw new Error(
      `the defect ${defect.name} no longer fits ${defect.file}: "${defect.correct}" is not there`,
    );
  }
  return code.replace(defect.correct, defect.wrong);
}

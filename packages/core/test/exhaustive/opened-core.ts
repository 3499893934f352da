// A Vite plugin that serves the core with readable private fields, so that the search can copy and
// compare servers. A module that is imported with "?core" is such a copy, and so are its imports.
// "?core=NAME" also injects the defect of that name.

import type { Plugin } from "vitest/config";
import { defects } from "./defects.ts";

const MARK = /\?core(?:=(\w+))?$/;

export function openedCore(): Plugin {
  return {
    name: "opened-core",
    enforce: "pre",
    transform(code, id) {
      const mark = MARK.exec(id);
      return mark === null ? undefined : opened(withDefect(code, id, mark[1]), mark[0]);
    },
  };
}

/** Renames `#field` to `hidden_field`, and passes the mark on to relative imports. */
function opened(code: string, mark: string): string {
  return code
    .replaceAll(/#(?=[a-z])/g, "hidden_")
    .replaceAll(/(from "\.\.?\/[^"]+\.ts)"/g, `$1${mark}"`);
}

function withDefect(code: string, id: string, name: string | undefined): string {
  const defect = defects.find((known) => known.name === name);
  if (defect === undefined || !id.includes(`/src/${defect.file}?`)) return code;
  if (!code.includes(defect.correct)) {
    throw new Error(
      `the defect ${defect.name} no longer fits ${defect.file}: "${defect.correct}" is not there`,
    );
  }
  return code.replace(defect.correct, defect.wrong);
}

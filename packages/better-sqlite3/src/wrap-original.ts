// Replaces the export of the original better-sqlite3, by a line at the end of its source. Unlike a
// hook for `resolve`, that keeps `require.resolve`, and works for each installed copy.

import { readFileSync } from "node:fs";
import Module from "node:module";
import type { DatabaseConstructor } from "./api/constructor.ts";

/** The main module, and those for one platform, such as `better-sqlite3/linux-x64`. */
const ENTRY_POINT = /[\\/]better-sqlite3[\\/]lib[\\/](?:index|\w+-x64|\w+-arm64)\.js$/;
const WRAP = "quorate.wrapBetterSqlite3";
const LAST_LINE = `\n;module.exports = process[Symbol.for("${WRAP}")](module.exports);`;

export function wrapOriginalOnLoad(
  wrap: (original: DatabaseConstructor) => DatabaseConstructor,
): void {
  Object.defineProperty(process, Symbol.for(WRAP), { value: wrap, configurable: true });
  Module.registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      if (!ENTRY_POINT.test(url)) return loaded;
      return { ...loaded, source: readFileSync(new URL(url), "utf8") + LAST_LINE };
    },
  });
  patchCompile();
}

/** Loaders such as tsx read CommonJS files themselves, so that no hook for `load` sees them. */
function patchCompile(): void {
  const compile = Reflect.get(Module.prototype, "_compile");
  function compileWrapped(this: Module, source: string, path: string, ...rest: unknown[]): unknown {
    const lacksLine = ENTRY_POINT.test(path) && !source.includes(WRAP);
    return Reflect.apply(compile, this, [lacksLine ? source + LAST_LINE : source, path, ...rest]);
  }
  Reflect.set(Module.prototype, "_compile", compileWrapped);
}

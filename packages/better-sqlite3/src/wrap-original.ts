// Replaces the original better-sqlite3's export by appending a line to its source. Unlike a
// `resolve` hook, this leaves `require.resolve` intact and works for every installed copy.

import { readFileSync } from "node:fs";
import Module from "node:module";
import type { DatabaseConstructor } from "./api/constructor.ts";

/**
 * Matches the main module and platform-specific entry points such as `better-sqlite3/linux-x64`.
 */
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

/**
 * Patches `_compile` as well, because loaders such as tsx read CommonJS files themselves and bypass
 * `load` hooks.
 */
function patchCompile(): void {
  const compile = Reflect.get(Module.prototype, "_compile");
  function compileWrapped(this: Module, source: string, path: string, ...rest: unknown[]): unknown {
    const lacksLine = ENTRY_POINT.test(path) && !source.includes(WRAP);
    return Reflect.apply(compile, this, [lacksLine ? source + LAST_LINE : source, path, ...rest]);
  }
  Reflect.set(Module.prototype, "_compile", compileWrapped);
}

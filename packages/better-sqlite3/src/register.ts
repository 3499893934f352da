// The preload: `node --import @quorate/better-sqlite3/register`. It wraps the program's own
// better-sqlite3, so that the file of `QUORATE_DATABASE` is replicated.
//
// `npm start` and every child process run this file too, because they inherit `NODE_OPTIONS`. So no
// node starts until a program loads better-sqlite3.

import { readFileSync } from "node:fs";
import { isMainThread } from "node:worker_threads";
import { constructorWith, type DatabaseConstructor } from "./constructor.ts";
import { invalidSetting } from "./errors.ts";
import { restoreMarker } from "./file/marker.ts";
import { startAtLoad } from "./nodes.ts";
import { checkRuntime } from "./threads.ts";
import { watchForBypass } from "./unreplicated.ts";
import { namedFile, placeOf } from "./variables.ts";

/** The main module, and those for one platform, such as `better-sqlite3/linux-x64`. */
const ENTRY_POINT = /^file:.*\/better-sqlite3\/lib\/(?:index|\w+-x64|\w+-arm64)\.js$/;
const WRAP = "quorate.wrapBetterSqlite3";
const LAST_LINE = `;module.exports = process[Symbol.for("${WRAP}")](module.exports);`;

checkRuntime();
const file = namedFile();
if (file === undefined) {
  throw invalidSetting(
    "the variable QUORATE_DATABASE is not set, so nothing would be replicated",
    "set it to the path of the program's SQLite file, before the program starts",
  );
}
if (isMainThread) {
  restoreMarker(placeOf(file));
  watchForBypass(file);
}

Object.defineProperty(process, Symbol.for(WRAP), { value: wrap, configurable: true });
// Unlike a hook for `resolve`, this also catches an absolute path, and keeps `require.resolve`.
process.getBuiltinModule("node:module").registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    if (!ENTRY_POINT.test(url)) return loaded;
    return { ...loaded, source: `${readFileSync(new URL(url), "utf8")}\n${LAST_LINE}` };
  },
});

function wrap(original: DatabaseConstructor): DatabaseConstructor {
  startAtLoad();
  return constructorWith(() => original);
}

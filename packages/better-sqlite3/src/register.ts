// The preload: `node --import @quorate/better-sqlite3/register`. It wraps the program's own
// better-sqlite3, so that the file of `QUORATE_DATABASE` is replicated.
//
// `npm start` and every child process run this file too, because they inherit `NODE_OPTIONS`. So no
// node starts until a program loads better-sqlite3.

import { existsSync } from "node:fs";
import { isMainThread } from "node:worker_threads";
import { createConstructor } from "./api/constructor.ts";
import { invalidSetting } from "./errors.ts";
import { restoreMarker, watchForDeletion } from "./file/marker.ts";
import { startConfiguredNode } from "./nodes.ts";
import { checkRuntime } from "./threads.ts";
import { watchForBypass } from "./unreplicated.ts";
import { configuredFile, makePathsAbsolute, pathsOf } from "./variables.ts";
import { wrapOriginalOnLoad } from "./wrap-original.ts";

const PRELOAD_SPECIFIER = /(?<=--import[ =]+"?)@quorate\/better-sqlite3\/register/;

checkRuntime();
// A fork with an environment of its own inherits the flag, and may need no database.
const isUnrelatedChild = process.send !== undefined && configuredFile() === undefined;
if (isMainThread && !isUnrelatedChild) prepareProcess(configuredFileOrThrow());

wrapOriginalOnLoad((original) => {
  configuredFileOrThrow();
  startConfiguredNode();
  return createConstructor(() => original);
});

function prepareProcess(file: string): void {
  restoreMarker(pathsOf(file));
  watchForDeletion(file);
  watchForBypass(file);
  // Without the file, the path may be meant for the folder in which npm starts the program.
  if (existsSync(file)) makePathsAbsolute();
  // A child process outside of the project would not find this package by its name.
  const flags = process.env["NODE_OPTIONS"];
  if (flags) process.env["NODE_OPTIONS"] = flags.replace(PRELOAD_SPECIFIER, () => import.meta.url);
}

function configuredFileOrThrow(): string {
  const file = configuredFile();
  if (file !== undefined) return file;
  throw invalidSetting(
    "the variable QUORATE_DATABASE is not set, so nothing would be replicated",
    "set it to the path of the program's SQLite file, before the program starts",
  );
}

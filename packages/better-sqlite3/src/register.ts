// The preload: `node --import @quorate/better-sqlite3/register`. index.ts defines the terms.
//
// 1. This file runs before the program, hooks the loading of the original, and restores a lost
//    marker. It starts no node, because `npm start` and every child process run this file too.
// 2. The program imports better-sqlite3, and gets api/constructor.ts. `startConfiguredNode` starts
//    supervisor/main.ts, which as the host starts node-thread/main.ts. There, shared-node.ts joins
//    the cluster, imports an existing file, and writes the marker, while the program continues.
//    Only if the file is missing does the program wait for the cluster, which may have a database.
//    With `QUORATE_STANDBY`, it always waits here, until its node is active: activation.ts.
// 3. `new Database(file)` creates an api/connection.ts, which sends the request `open`. That blocks
//    until `SharedNode.open` has a database that has caught up. Other files go to the original.
// 4. `prepare` and queries get a loan, and run in local-reads.ts. Writes, and all statements of
//    guests and of transactions, run in node-thread/open-connection.ts. With peers, so does the
//    first statement about the schema, which takes node-thread/migration-lock.ts.
// 5. The node stops at the exit, or in signals.ts before a signal ends the program.

import { existsSync } from "node:fs";
import { isMainThread } from "node:worker_threads";
import { createConstructor } from "./api/constructor.ts";
import { invalidSetting } from "./errors.ts";
import { restoreMarker, rememberIfExists } from "./file/marker.ts";
import { startConfiguredNode } from "./nodes.ts";
import { enableSignals, listenForSignals } from "./signals.ts";
import { checkRuntime } from "./threads.ts";
import { watchForBypass } from "./unreplicated.ts";
import { configuredFile, makePathsAbsolute, pathsOf } from "./variables.ts";
import { wrapOriginalOnLoad } from "./wrap-original.ts";

const PRELOAD_SPECIFIER = /(?<=--import[ =]+"?)@quorate\/better-sqlite3\/register/;

checkRuntime();
// A child of `fork` inherits `--import` even without the variables, and may need no database.
const isUnrelatedChild = process.send !== undefined && configuredFile() === undefined;
if (isMainThread && !isUnrelatedChild) prepareProcess(configuredFileOrThrow());

wrapOriginalOnLoad((original) => {
  configuredFileOrThrow();
  startConfiguredNode();
  // Even without a connection, the node may have the writes of guests or peers to upload.
  setImmediate(listenForSignals).unref();
  return createConstructor(() => original);
});

function prepareProcess(file: string): void {
  restoreMarker(pathsOf(file));
  rememberIfExists(file);
  watchForBypass(file);
  enableSignals();
  // If the file is missing, this process may be npm, which starts the program in another folder.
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

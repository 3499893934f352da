// The preload script, used as `node --import @quorate/better-sqlite3/register`. See index.ts for
// terminology. From startup to shutdown, the sequence is:
//
// 1. This file runs before the application, installs a hook that intercepts the original
//    better-sqlite3, and restores the marker if it's missing. It doesn't start a node, because `npm
//    start` and every child process run this file too.
// 2. The application imports better-sqlite3 and gets the constructor from api/constructor.ts.
//    `startConfiguredNode` starts supervisor/main.ts, which starts node-thread/main.ts if it
//    becomes the host. While the application carries on, shared-node.ts joins the cluster, imports
//    any existing file and writes the marker. The application only waits here if its file is
//    missing, since the cluster may already have a database. With `QUORATE_STANDBY`, it always
//    waits until its node is active (activation.ts).
// 3. `new Database(file)` creates a connection (api/connection.ts), which sends an `open` request
//    and blocks until `SharedNode.open` has an up-to-date database. Any other file is opened by the
//    original.
// 4. `prepare` and queries get a loan and run in local-reads.ts. Writes, statements inside
//    transactions and all statements from guests run in node-thread/open-connection.ts. If the node
//    has peers, so does the first schema-related statement, which takes the lock in
//    node-thread/migration-lock.ts.
// 5. The node stops when the process exits, or in signals.ts just before a signal terminates it.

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
// A forked child inherits `--import` even if it isn't given our environment variables, and it may
// not need a database at all.
const isUnrelatedChild = process.send !== undefined && configuredFile() === undefined;
if (isMainThread && !isUnrelatedChild) prepareProcess(configuredFileOrThrow());

wrapOriginalOnLoad((original) => {
  configuredFileOrThrow();
  startConfiguredNode();
  // Listen for signals even if no connection is ever opened, because the node may have writes from
  // guests or peers to upload.
  setImmediate(listenForSignals).unref();
  return createConstructor(() => original);
});

function prepareProcess(file: string): void {
  restoreMarker(pathsOf(file));
  rememberIfExists(file);
  watchForBypass(file);
  enableSignals();
  // If the file is missing, leave the paths relative. This process may be npm, which could start
  // the application in a different directory.
  if (existsSync(file)) makePathsAbsolute();
  // Replace the package name with an absolute URL, because a child process outside the project
  // wouldn't be able to resolve the name.
  const flags = process.env["NODE_OPTIONS"];
  if (flags) process.env["NODE_OPTIONS"] = flags.replace(PRELOAD_SPECIFIER, () => import.meta.url);
}

function configuredFileOrThrow(): string {
  const file = configuredFile();
  if (file !== undefined) return file;
  throw invalidSetting(
    "the QUORATE_DATABASE environment variable isn't set, so nothing would be replicated",
    "set it to the path of your SQLite file before starting the application",
  );
}

// Decides which files are replicated, and when their nodes start and stop.
//
// A process with variables such as `QUORATE_DATABASE` has one *configured* node. It runs from the
// loading of the driver until the exit, because an idle process must still vote. Without variables,
// each file has a node of its own, which stops with its last connection.

import { existsSync } from "node:fs";
import { cannotOpen, errorOf, invalidSetting } from "./errors.ts";
import { checkNotDeleted } from "./file/deletion.ts";
import { restoreMarker } from "./file/marker.ts";
import { realPathOf } from "./file/paths.ts";
import { readRecord } from "./file/record.ts";
import { NodeHandle } from "./link/node-handle.ts";
import type { Target } from "./protocol.ts";
import { isOwnThread } from "./threads.ts";
import { reportLocalFile } from "./unreplicated.ts";
import {
  isConfigured,
  makePathsAbsolute,
  namedDirectory,
  namedFile,
  placeOf,
  watchVariables,
} from "./variables.ts";

/** By data directory. */
const nodes = new Map<string, NodeHandle>();
/** The file of the configured node, once the program has opened it. */
let openedFile: string | undefined;
let checkVariables: (() => void) | undefined;

export function isReplicated(filename: unknown): boolean {
  const path = typeof filename === "string" ? filename.trim() : "";
  if (path === "" || path === ":memory:") return false;
  const named = namedFile();
  const file = realPathOf(path);
  if (named === undefined || file === named) return true;
  if (openedFile === undefined) reportLocalFile(file, named);
  return false;
}

/** Starts the configured node, if its file is known. */
export function startAtLoad(): void {
  if (isOwnThread || nodes.size > 0) return;
  const file = namedFile() ?? fileOfLastRun();
  if (file === undefined) return;
  makePathsAbsolute();
  checkVariables = watchVariables();
  const place = placeOf(file);
  checkNotDeleted(place);
  restoreMarker(place);
  const node = new NodeHandle({ ...place, timeoutMs: 0 }, "atLoad");
  nodes.set(place.directory, node);
  // On a new machine, the program would take the missing file for a missing database.
  if (!existsSync(file)) node.link.call({ type: "settle" });
}

export function nodeFor({ file, mustExist, timeoutMs }: Target): NodeHandle {
  if (isOwnThread) throw openedInOwnThread(file);
  if (openedFile === undefined) checkVariables?.();
  const place = placeOf(file);
  checkNotDeleted(place);
  if (isConfigured()) {
    openedFile ??= file;
    if (file !== openedFile) throw secondFile(file, openedFile);
  } else if (mustExist && !existsSync(file) && !existsSync(place.directory)) {
    throw errorOf(cannotOpen);
  }
  const node = nodes.get(place.directory) ?? new NodeHandle({ ...place, timeoutMs }, "atFirstCall");
  nodes.set(place.directory, node);
  node.connectionCount += 1;
  return node;
}

/** Call it once for each result of `nodeFor`. */
export function release(node: NodeHandle): void {
  node.connectionCount -= 1;
  if (node.connectionCount > 0 || isConfigured()) return;
  nodes.delete(node.directory);
  node.stop();
}

function fileOfLastRun(): string | undefined {
  const directory = namedDirectory();
  const record = directory === undefined ? undefined : readRecord(directory);
  return record && realPathOf(record.path);
}

function secondFile(file: string, first: string): Error {
  return invalidSetting(
    `this process replicates ${first}, so it cannot replicate ${file} too`,
    "name one of them in the variable QUORATE_DATABASE; the other then stays a local file",
  );
}

function openedInOwnThread(file: string): Error {
  return invalidSetting(
    `a module of --require, --import or QUORATE_OPTIONS_FILE opens ${file} in the node's thread`,
    "open it in that module only if isMainThread of node:worker_threads is true",
  );
}

// Decides which files are replicated and when their nodes start and stop (rule 1 in index.ts).

import { existsSync } from "node:fs";
import { waitUntilActive } from "./activation.ts";
import { cannotOpen, errorOf, invalidSetting } from "./errors.ts";
import { readManifest } from "./file/manifest.ts";
import { checkNotDeleted, restoreMarker } from "./file/marker.ts";
import { realPathOf } from "./file/paths.ts";
import { NodeHandle } from "./link/node-handle.ts";
import type { ConnectionSettings } from "./protocol.ts";
import { isBackgroundThread } from "./threads.ts";
import { checkLocalFile } from "./unreplicated.ts";
import {
  configuredDirectory,
  configuredFile,
  isConfigured,
  makePathsAbsolute,
  pathsOf,
  rememberVariables,
  usesStandby,
} from "./variables.ts";

/** The running nodes, keyed by data directory. */
const nodes = new Map<string, NodeHandle>();
/** The configured node's database file, set once the application has opened it. */
let openedFile: string | undefined;
/** Set if the node starts before the first connection, and called when that connection opens. */
let checkVariablesUnchanged: (() => void) | undefined;

export function isReplicated(filename: unknown): boolean {
  const path = typeof filename === "string" ? filename.trim() : "";
  if (path === "" || path === ":memory:") return false;
  const configured = configuredFile();
  const file = realPathOf(path);
  if (configured === undefined || file === configured) return true;
  if (openedFile === undefined) checkLocalFile(file, configured);
  return false;
}

/**
 * Starts the node without waiting for a connection, provided that `QUORATE_DATABASE` or the
 * manifest says which file to replicate.
 */
export function startConfiguredNode(): void {
  if (isBackgroundThread || nodes.size > 0) return;
  const file = configuredFile() ?? fileInManifest();
  if (file === undefined) return;
  const isStandby = usesStandby() === true;
  makePathsAbsolute();
  checkVariablesUnchanged = rememberVariables();
  const paths = pathsOf(file);
  checkNotDeleted(paths);
  restoreMarker(paths);
  const node = new NodeHandle({ ...paths, timeoutMs: 0 }, { isEager: true });
  nodes.set(paths.directory, node);
  if (isStandby) waitUntilActive(node);
  // A new server doesn't have the marker yet. Wait for it, or the application would conclude that
  // its database doesn't exist.
  if (!existsSync(file)) node.link.call({ type: "waitForMarker" });
}

/** Returns the node for a new connection, starting it unless the preload script already has. */
export function acquireNode({ file, mustExist, timeoutMs }: ConnectionSettings): NodeHandle {
  if (isBackgroundThread) throw openedInBackground(file);
  if (openedFile === undefined) checkVariablesUnchanged?.();
  const paths = pathsOf(file);
  checkNotDeleted(paths);
  if (isConfigured()) {
    openedFile ??= file;
    if (file !== openedFile) throw secondFile(file, openedFile);
  } else if (mustExist && !existsSync(file) && !existsSync(paths.directory)) {
    throw errorOf(cannotOpen);
  }
  const node = nodes.getOrInsertComputed(
    paths.directory,
    () => new NodeHandle({ ...paths, timeoutMs }, { isEager: false }),
  );
  node.connectionCount += 1;
  return node;
}

/** Releases a node. Call this exactly once for each successful `acquireNode`. */
export function releaseNode(node: NodeHandle): void {
  node.connectionCount -= 1;
  if (node.connectionCount > 0 || isConfigured()) return;
  nodes.delete(node.directory);
  node.stop();
}

/**
 * Stops all nodes and blocks until they've shut down. Only call this when the process is exiting.
 */
export function stopNodes(): void {
  for (const node of nodes.values()) node.stop();
}

function fileInManifest(): string | undefined {
  const directory = configuredDirectory();
  const manifest = directory === undefined ? undefined : readManifest(directory);
  return manifest && realPathOf(manifest.path);
}

function secondFile(file: string, first: string): Error {
  return invalidSetting(
    `this process is already replicating "${first}", so it can't also replicate "${file}"`,
    "set QUORATE_DATABASE to the file you want to replicate; the other will remain a local file",
  );
}

function openedInBackground(file: string): Error {
  return invalidSetting(
    "a module loaded by `--require`, `--import` or QUORATE_OPTIONS_FILE tried to open " +
      `"${file}" on the node thread`,
    "in that module, only open the database if `isMainThread` (from node:worker_threads) is true",
  );
}

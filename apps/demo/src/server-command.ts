// The commands that start a node. They run the built files if the demo is built, and the sources if
// it runs from its sources.

import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { ServerCommand } from "./node-process.ts";

const isSource = import.meta.url.endsWith(".ts");

/**
 * Returns the command of the installed service.
 *
 * Tests run from the sources, but use the service's bundle if the workspace's test command has just
 * built it. The bundle starts in half the time.
 */
export function serverCommand(): ServerCommand {
  return binOf("@quorate/counter");
}

/** Returns the command `quorate` that operates any cluster. */
export function quorateCommand(): ServerCommand {
  return binOf("@quorate/cli");
}

function binOf(name: string): ServerCommand {
  const isBuilt = !isSource || process.env["QUORATE_BUILT"] === "true";
  const folder = dirname(createRequire(import.meta.url).resolve(`${name}/package.json`));
  return commandFor(join(folder, isBuilt ? "dist/bin.js" : "src/bin.ts"));
}

/** Returns the command of a node whose network `Cluster.setNetwork` controls. */
export function demoNodeCommand(): ServerCommand {
  return ownCommand("node");
}

/** Returns the command of a node of the shop. */
export function shopNodeCommand(): ServerCommand {
  return ownCommand("sqlite/member");
}

function ownCommand(name: string): ServerCommand {
  return commandFor(fileURLToPath(new URL(`${name}.${isSource ? "ts" : "js"}`, import.meta.url)));
}

function commandFor(entry: string): ServerCommand {
  return entry.endsWith(".ts")
    ? [process.execPath, "--conditions=quorate-source", entry]
    : [process.execPath, entry];
}

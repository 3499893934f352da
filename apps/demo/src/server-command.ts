// Builds the commands that start a node. They use the compiled files when the demo itself is
// compiled, and the TypeScript sources when it's running from source.

import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { ServerCommand } from "./node-process.ts";

/**
 * True if nodes should be started from the built packages. End-to-end tests import this file from
 * source but still need the built packages, so they set QUORATE_BUILT.
 */
const isBuilt = import.meta.url.endsWith(".js") || process.env["QUORATE_BUILT"] === "true";

/** Returns the command that runs the installed counter service. */
export function serverCommand(): ServerCommand {
  return binOf("@quorate/counter");
}

/** Returns the command that runs the `quorate` CLI. */
export function quorateCommand(): ServerCommand {
  return binOf("@quorate/cli");
}

function binOf(name: string): ServerCommand {
  const folder = dirname(createRequire(import.meta.url).resolve(`${name}/package.json`));
  return commandFor(join(folder, isBuilt ? "dist/bin.js" : "src/bin.ts"));
}

/** Returns the command for a node whose network faults can be set with `Cluster.setNetwork`. */
export function demoNodeCommand(): ServerCommand {
  const file = isBuilt ? "../dist/node.js" : "../src/node.ts";
  return commandFor(fileURLToPath(new URL(file, import.meta.url)));
}

function commandFor(entry: string): ServerCommand {
  return entry.endsWith(".ts")
    ? [process.execPath, "--conditions=quorate-source", entry]
    : [process.execPath, entry];
}

// The programs that nodes run, built or as source like the demo itself.

import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { ServerCommand } from "./node-process.ts";

const isSource = import.meta.url.endsWith(".ts");

/**
 * The command `quorate` of the installed service. Its bundle starts in half the time of its sources, so tests run the bundle too
 * if the test command of the workspace has just built it.
 */
export function serverCommand(): ServerCommand {
  const isBuilt = !isSource || process.env["QUORATE_BUILT"] === "true";
  const service = dirname(createRequire(import.meta.url).resolve("@quorate/counter/package.json"));
  return commandFor(join(service, isBuilt ? "dist/bin.js" : "src/bin.ts"));
}

/** The same server over a network that the demo controls, see `Cluster.setNetwork`. */
export function demoNodeCommand(): ServerCommand {
  return commandFor(fileURLToPath(new URL(isSource ? "node.ts" : "node.js", import.meta.url)));
}

function commandFor(entry: string): ServerCommand {
  return entry.endsWith(".ts")
    ? [process.execPath, "--conditions=quorate-source", entry]
    : [process.execPath, entry];
}

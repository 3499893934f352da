// Defaults for the `name` and `version` options. These are best-effort, because an unusual host
// name or a missing package.json shouldn't stop a node from starting.

import { readFileSync } from "node:fs";
import { hostname } from "node:os";
import { nameForHost } from "@quorate/raft/internal";
import { startOptions } from "./options.ts";

export function defaultName(): string | undefined {
  return nameForHost(hostname());
}

/** Returns the application's version, falling back to this package's version. */
export function defaultVersion(): string | undefined {
  // `import.meta.dirname` isn't available in a CommonJS bundle.
  const meta: { readonly dirname?: string } = import.meta;
  return versionIn(".") ?? (meta.dirname && versionIn(`${meta.dirname}/..`));
}

function versionIn(directory: string): string | undefined {
  try {
    const { version } = JSON.parse(readFileSync(`${directory}/package.json`, "utf8"));
    return startOptions.version.check(version, "version") === undefined ? version : undefined;
  } catch {
    return undefined;
  }
}

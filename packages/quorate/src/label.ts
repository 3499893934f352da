// The defaults of the options `name` and `version`. An odd host name or a missing file must not
// prevent a start.

import { readFileSync } from "node:fs";
import { hostname } from "node:os";
import { nameForHost } from "@quorate/raft/internal";
import { startOptions } from "./options.ts";

export function defaultName(): string | undefined {
  return nameForHost(hostname());
}

/** Returns the version of the application, or else that of this package. */
export function defaultVersion(): string | undefined {
  // The directory of this file is missing in a CommonJS bundle.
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

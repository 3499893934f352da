// Reads the package's manifest at run time, because a copy in the source would be outdated after the next release.

import { createRequire } from "node:module";

type Manifest = { readonly version: string; readonly engines: { readonly node: string } };

/** The version of this package, and the versions of Node that it runs on. */
export function manifest(): { readonly version: string; readonly node: string } {
  // The package is published together with its manifest, and a test reads it.
  const { version, engines }: Manifest = createRequire(import.meta.url)("../package.json");
  return { version, node: engines.node };
}

/** Returns why a version of Node is too old, or undefined: a node would start and fail later. `wanted` may begin with `>=`. */
export function nodeVersionProblem(
  found: string,
  wanted: string = manifest().node,
): string | undefined {
  const [foundMajor = 0, foundMinor = 0] = found.split(".").map(Number);
  const [major = 0, minor = 0] = wanted.replace(/^\D+/, "").split(".").map(Number);
  if (foundMajor > major || (foundMajor === major && foundMinor >= minor)) return undefined;
  return `a cluster node requires Node ${wanted}, but this is Node ${found}`;
}

// Reads the package's manifest at run time, because a copy in the source would be outdated after the next release.

import { createRequire } from "node:module";

type Manifest = { readonly version: string; readonly engines: { readonly node: string } };

/** The version of this package, and the versions of Node that it runs on. */
export function manifest(): { readonly version: string; readonly node: string } {
  // The package is published together with its manifest, and a test reads it.
  const { version, engines }: Manifest = createRequire(import.meta.url)("../package.json");
  return { version, node: engines.node };
}

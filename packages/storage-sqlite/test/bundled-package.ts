// This package as a bundle, which is also how the service runs it. The conformance suites open
// hundreds of stores, and the thread of each would otherwise load about sixty source files.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { build } from "rolldown";
import type * as Package from "../src/index.ts";

/** Bundles the current sources, and returns their exports. */
export async function bundledPackage(): Promise<typeof Package> {
  const directory = temporaryDirectory();
  await build({
    cwd: join(import.meta.dirname, ".."),
    input: ["src/index.ts", "src/worker.ts"],
    platform: "node",
    resolve: { conditionNames: ["quorate-source"] },
    output: { dir: directory },
  });
  writeFileSync(join(directory, "package.json"), JSON.stringify({ type: "module" }));
  return import(pathToFileURL(join(directory, "index.js")).href);
}

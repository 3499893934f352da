// Loads the two builds for a mixed-version cluster: the working tree, and another version that has
// been installed in a directory.

import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { messageOf } from "@quorate/contracts";
import { type Build, registers, simulate } from "@quorate/simulator";
import * as parts from "./parts.ts";

export const presentBuild: Build = { name: "present", ...parts };

/** An installed version of Quorate. Modules in `folder` can import its packages by name. */
export type Installed = { readonly name: string; readonly folder: string };

export type Mix = {
  /** The other version first, followed by the working tree. */
  readonly builds: readonly [Build, Build];
  /** The path of a module that exports `builds`, to pass to `quorate-simulate --builds`. */
  readonly file: string;
};

/**
 * Loads another version of Quorate. Rejects if the simulator can't run a cluster made up of that
 * version alone.
 */
export async function mixWith({ name, folder }: Installed): Promise<Mix> {
  const file = join(folder, "builds.js");
  const lines = [
    `import { presentBuild } from ${JSON.stringify(import.meta.url)};`,
    'import * as parts from "./parts.ts";',
    `export const builds = [{ name: ${JSON.stringify(name)}, ...parts }, presentBuild];`,
  ];
  writeFileSync(file, lines.join("\n"));
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  copyFileSync(join(import.meta.dirname, "parts.ts"), join(folder, "parts.ts"));
  try {
    const { builds }: Pick<Mix, "builds"> = await import(pathToFileURL(file).href);
    await checkAlone(builds[0]);
    return { builds, file };
  } catch (cause) {
    const [reason] = messageOf(cause).split("\n\n");
    throw new Error(
      `${name} doesn't run in the current simulator, even without mixing versions:\n${reason}\n` +
        "An interface has probably changed since that version. Choose a later one, or adapt the " +
        "options that are passed to it in tooling/release/src/versions/builds.ts.",
      { cause },
    );
  }
}

/**
 * Simulates a single-version cluster first. Otherwise a change to an adapter interface would be
 * misreported as an incompatibility between nodes.
 */
async function checkAlone(build: Build): Promise<void> {
  await simulate({ seed: 1, builds: [build], faults: "none", shrinkRuns: 0, ...registers() });
}

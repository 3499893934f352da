// The two builds of a mixed cluster: another version, which is installed in a folder, and this
// working tree.

import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { messageOf } from "@quorate/contracts";
import { type Build, registers, simulate } from "@quorate/simulator";
import * as parts from "./parts.ts";

/** The build of this working tree. */
export const presentBuild: Build = { name: "present", ...parts };

/** A version of the packages. Files in `folder` import them by their names. */
export type Installed = { readonly name: string; readonly folder: string };

export type Mix = {
  /** The other version, then this working tree. */
  readonly builds: readonly [Build, Build];
  /** A module that exports `builds`, for `quorate-simulate --builds`. */
  readonly file: string;
};

/** Loads another version. Rejects if a cluster of that version alone fails in the simulator. */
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
      `${name} does not run in the current simulator, even in a cluster of its own:\n${reason}\n` +
        "An interface has probably changed since then. Choose a later version, or adapt the " +
        "options of the earlier one in tooling/release/src/versions/builds.ts.",
      { cause },
    );
  }
}

/**
 * Simulates a cluster of one build. Without this check, a changed port would look like an
 * incompatibility between the members.
 */
async function checkAlone(build: Build): Promise<void> {
  await simulate({ seed: 1, builds: [build], faults: "none", shrinkRuns: 0, ...registers() });
}

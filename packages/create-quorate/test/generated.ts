// Generates an adapter outside the workspace, and runs its own `npm test` on the built packages.

import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Ended, start } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { createPackage } from "../src/create-package.ts";

/** Replaces a string that occurs exactly once in a file of the package. */
export type Edit = readonly [file: string, before: string, after: string];

const ownFolder = join(import.meta.dirname, "..");

/** Returns the folder of a new package. */
export function generate(template: string, edits: readonly Edit[] = []): string {
  const folder = temporaryDirectory();
  createPackage({ folder, template, name: "my-adapter" });
  symlinkSync(join(ownFolder, "node_modules"), join(folder, "node_modules"));
  for (const [file, before, after] of edits) {
    const parts = readFileSync(join(folder, file), "utf8").split(before);
    if (parts.length !== 2) throw new Error(`${file} has "${before}" ${parts.length - 1} times`);
    writeFileSync(join(folder, file), parts.join(after));
  }
  return folder;
}

/** Runs all tests, or to save time only those whose titles contain `title`. */
export function npmTest(folder: string, title?: string): Promise<Ended> {
  const selection = title === undefined ? "" : ` --test-name-pattern="${title}"`;
  const env = { NODE_OPTIONS: `--test-reporter=spec${selection}` };
  return start(["npm", "test"], { cwd: folder, env }).ended;
}

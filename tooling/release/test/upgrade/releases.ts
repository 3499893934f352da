// Provides runnable copies of the two releases that the upgrade tests switch between.

import { cpSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { previousRelease } from "@quorate/repo/previous-release";
import { root } from "@quorate/repo/workspace";
import { type Command, run } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";

export type Release = {
  readonly name: string;
  /** Runs this release's `quorate-counter`. */
  readonly counter: Command;
  /** Returns the command that runs a file from `programs/` with this release's packages. */
  program(file: string): Command;
};

const libraries = ["client", "sqlite"];

/** Returns the working tree's build. */
export function presentRelease(): Release {
  return {
    name: "the working tree",
    counter: [process.execPath, join(root, "apps/counter/dist/bin.js")],
    program: programsFor(root, [process.execPath]),
  };
}

/**
 * Extracts the previous release from Git and installs the dependencies in its own lockfile. It runs
 * from source, which saves a build, but means that it can't be cached in `node_modules`, where
 * Node.js refuses to run TypeScript.
 */
export async function installPreviousRelease(): Promise<Release> {
  const commit = previousRelease();
  const folder = temporaryDirectory();
  const archive = join(folder, "release.tar");
  await run(["git", "archive", "--output", archive, commit], { cwd: root });
  await run(["tar", "-xf", archive], { cwd: folder });
  const packages = ["counter", ...libraries].map((name) => `--filter=@quorate/${name}...`);
  const flags = ["--frozen-lockfile", "--prefer-offline", "--prod", "--ignore-scripts"];
  await run(["pnpm", "install", "--no-optional", ...flags, ...packages], { cwd: folder });

  const node: Command = [process.execPath, "--conditions=quorate-source"];
  return {
    name: `release ${commit.slice(0, 9)}`,
    counter: [...node, join(folder, "apps/counter/src/bin.ts")],
    program: programsFor(folder, node),
  };
}

/** Copies the programs into a project whose dependencies are the packages in `workspace`. */
function programsFor(workspace: string, node: Command): Release["program"] {
  const project = temporaryDirectory();
  cpSync(join(import.meta.dirname, "programs"), project, { recursive: true });
  writeFileSync(join(project, "package.json"), '{ "type": "module" }');
  const scope = join(project, "node_modules/@quorate");
  mkdirSync(scope, { recursive: true });
  for (const name of libraries) symlinkSync(join(workspace, "packages", name), join(scope, name));
  return (file) => [...node, join(project, file)];
}

// Takes the packages from a commit. They run as sources, so they need no install and no build.

import { mkdirSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { run, start } from "@quorate/testkit/processes";
import type { Installed } from "./builds.ts";

export type Commit = {
  /** The root of a git repository. */
  readonly repository: string;
  /** Any name that git accepts for a commit. */
  readonly commit: string;
};

/** Fills the empty `folder`. Rejects if the repository lacks the commit. */
export async function installCommit(source: Commit, folder: string): Promise<Installed> {
  const hash = await shortHashOf(source);
  const archive = join(folder, "packages.tar");
  await run(["git", "archive", "--output", archive, hash, "packages"], { cwd: source.repository });
  await run(["tar", "-xf", archive], { cwd: folder });
  rmSync(archive);

  // The packages are linked, because Node refuses to run TypeScript files inside node_modules.
  const scope = join(folder, "node_modules/@quorate");
  mkdirSync(scope, { recursive: true });
  for (const name of readdirSync(join(folder, "packages"))) {
    symlinkSync(join(folder, "packages", name), join(scope, name));
  }
  // The sources of the codec import this library. The commit uses the version of the working tree.
  const msgpackr = fileURLToPath(new URL(".", import.meta.resolve("msgpackr")));
  symlinkSync(msgpackr, join(folder, "node_modules/msgpackr"));
  return { name: hash, folder };
}

async function shortHashOf({ repository, commit }: Commit): Promise<string> {
  const args = ["--verify", "--quiet", "--short", "--end-of-options", `${commit}^{commit}`];
  const git = start(["git", "rev-parse", ...args], { cwd: repository });
  const { exitCode, output } = await git.ended;
  if (exitCode === 0) return output.trim();
  throw new Error(
    `git has no commit "${commit}". Fetch it, or write npm:VERSION for a published version.`,
  );
}

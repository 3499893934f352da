// Extracts the Quorate packages from a Git commit. They're run directly from source, so there's no
// install or build step.

import { mkdirSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { run, start } from "@quorate/testkit/processes";
import type { Installed } from "./builds.ts";

export type Commit = {
  /** The root directory of a Git repository. */
  readonly repository: string;
  /** Any Git revision, such as a hash, branch or tag. */
  readonly commit: string;
};

/**
 * Extracts the commit's packages into `folder`, which must be empty. Rejects if the commit doesn't
 * exist.
 */
export async function installCommit(source: Commit, folder: string): Promise<Installed> {
  const hash = await shortHashOf(source);
  const archive = join(folder, "packages.tar");
  await run(["git", "archive", "--output", archive, hash, "packages"], { cwd: source.repository });
  await run(["tar", "-xf", archive], { cwd: folder });
  rmSync(archive);

  // Use symlinks, because Node.js refuses to run TypeScript files from inside node_modules.
  const scope = join(folder, "node_modules/@quorate");
  mkdirSync(scope, { recursive: true });
  for (const name of readdirSync(join(folder, "packages"))) {
    symlinkSync(join(folder, "packages", name), join(scope, name));
  }
  // The codec imports msgpackr, so let it use the working tree's copy.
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
    `Commit "${commit}" wasn't found. Fetch it first, or use \`npm:VERSION\` for a published ` +
      "version.",
  );
}

// Commits the working tree to a temporary repository and mixes that commit with the working tree.
// The tests therefore need no history, and they survive an intended change of the protocol.

import { cpSync, globSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { run } from "@quorate/testkit/processes";
import { type Mix, mixWith } from "../../src/versions/builds.ts";
import { installCommit } from "../../src/versions/from-commit.ts";

/**
 * A replacement for the `index.ts` of a package. It can import the original file as
 * `./original.ts`.
 */
export type Change = { readonly package: string; readonly index: string };

export async function buildsWithCommit(change?: Change): Promise<Mix["builds"]> {
  using temporary = temporaryFolder("repository");
  const repository = temporary.path;
  for (const path of globSync("packages/*/{package.json,src}", { cwd: root })) {
    cpSync(join(root, path), join(repository, path), { recursive: true });
  }
  if (change !== undefined) {
    const sources = join(repository, "packages", change.package, "src");
    renameSync(join(sources, "index.ts"), join(sources, "original.ts"));
    writeFileSync(join(sources, "index.ts"), change.index);
  }
  await commitAll(repository);

  // Once the modules are loaded, their files are not needed.
  using target = temporaryFolder("mix");
  const installed = await installCommit({ repository, commit: "HEAD" }, target.path);
  const { builds } = await mixWith(installed);
  return builds;
}

async function commitAll(cwd: string): Promise<void> {
  // The user's configuration could require a signature or run hooks.
  const env = { GIT_CONFIG_GLOBAL: "/dev/null" };
  const author = ["-c", "user.name=Test", "-c", "user.email=test@example.org"];
  await run(["git", "init"], { cwd, env });
  await run(["git", "add", "--all"], { cwd, env });
  await run(["git", ...author, "commit", "--message", "Sources"], { cwd, env });
}

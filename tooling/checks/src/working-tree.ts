// Reads from git which files the working tree has, and which of them have changed.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Package } from "./dependents.ts";
import type { Change } from "./selection.ts";
import { workspacePackages } from "./workspace.ts";

/**
 * Returns the last commit that HEAD shares with `ref`, by default with the main branch. Later
 * commits of `ref` are not changes of this branch. Throws if there is no such commit.
 */
export function mergeBase(cwd: string, ref?: string): string {
  // A clone of another branch has no local main.
  for (const name of ref === undefined ? ["main", "origin/main"] : [ref]) {
    const args = ["merge-base", "--end-of-options", name, "HEAD"];
    const { status, stdout } = spawnSync("git", args, { cwd, encoding: "utf8" });
    if (status === 0) return stdout.trim();
  }
  throw new Error(
    `git finds no common commit of HEAD and "${ref ?? "main"}". ` +
      "Fetch the history, or name another commit: pnpm test:changed COMMIT",
  );
}

/** Returns the first line of a recorded result, such as "2027-01-05, commit 1a2b3c4d-dirty". */
export function dateAndCommit(cwd: string): string {
  const args = ["describe", "--always", "--dirty", "--exclude=*"];
  const { status, stdout } = spawnSync("git", args, { cwd, encoding: "utf8" });
  const date = new Date().toISOString().slice(0, 10);
  // A downloaded archive has no history.
  return `${date}, commit ${status === 0 ? stdout.trim() : "unknown"}`;
}

/** Returns the files that differ from a commit: committed, staged, unstaged or untracked. */
export function changesSince(cwd: string, commit: string): readonly Change[] {
  // A moved file affects the package that it left, too.
  const tracked = listFiles(cwd, ["diff", "-z", "--name-only", "--no-renames", commit, "--"]);
  const untracked = listFiles(cwd, ["ls-files", "-z", "--others", "--exclude-standard"]);
  const paths = [...new Set([...tracked, ...untracked])].toSorted();
  return paths.map((path) => ({ path, isDeleted: !existsSync(join(cwd, path)) }));
}

/** Returns the packages of the workspace with their sources, except those that git ignores. */
export function readPackages(cwd: string): readonly Package[] {
  const files = listFiles(cwd, ["ls-files", "-z", "--cached", "--others", "--exclude-standard"]);
  const sources = files.filter((path) => /\.m?[jt]sx?$/.test(path) && existsSync(join(cwd, path)));
  return workspacePackages(cwd).map(({ folder, manifest }) => {
    const own = sources.filter((path) => path.startsWith(`${folder}/`));
    const texts = own.map((path) => [path, readFileSync(join(cwd, path), "utf8")] as const);
    return { folder, manifest, sources: new Map(texts) };
  });
}

function listFiles(cwd: string, args: readonly string[]): readonly string[] {
  const output = execFileSync("git", args, { cwd, encoding: "utf8", maxBuffer: 2 ** 26 });
  return output.split("\0").filter((path) => path !== "");
}

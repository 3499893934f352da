// Records the previous release, which the upgrade checks compare the working tree with.
import { spawnSync } from "node:child_process";
import { root } from "./workspace.ts";

const recordedCommit = "1e4cc756cc5186e0b92384128c3005f9fb0e13a0";

/**
 * Returns the full hash of the previous release's commit. Set `QUORATE_PREVIOUS_RELEASE` to check
 * against another one. Throws if the clone doesn't have the commit, because a skipped check would
 * let a broken upgrade through.
 */
export function previousRelease(): string {
  const commit = process.env["QUORATE_PREVIOUS_RELEASE"] || recordedCommit;
  const args = ["rev-parse", "--verify", "--quiet", "--end-of-options", `${commit}^{commit}`];
  const git = spawnSync("git", args, { cwd: root, encoding: "utf8" });
  if (git.status === 0) return git.stdout.trim();
  throw new Error(
    `The upgrade checks need the previous release, but commit "${commit}" wasn't found. Run them ` +
      "in a Git clone, and if that clone is shallow, run `git fetch --unshallow` first.",
  );
}

// Identifies a run of a long check.
import { spawnSync } from "node:child_process";

/** Returns the first line of a recorded result, such as "2027-01-05, commit 1a2b3c4d-dirty". */
export function dateAndCommit(cwd: string): string {
  const args = ["describe", "--always", "--dirty", "--exclude=*"];
  const { status, stdout } = spawnSync("git", args, { cwd, encoding: "utf8" });
  const date = new Date().toISOString().slice(0, 10);
  // A downloaded archive has no history.
  return `${date}, commit ${status === 0 ? stdout.trim() : "unknown"}`;
}

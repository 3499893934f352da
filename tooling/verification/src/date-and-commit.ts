// Labels the output of a long-running check with the date and the commit that it ran against.
import { spawnSync } from "node:child_process";

/** Returns the first line of a results report, for example "2027-01-05, commit 1a2b3c4d-dirty". */
export function dateAndCommit(cwd: string): string {
  const args = ["describe", "--always", "--dirty", "--exclude=*"];
  const { status, stdout } = spawnSync("git", args, { cwd, encoding: "utf8" });
  const date = new Date().toISOString().slice(0, 10);
  // `git describe` fails if the source was downloaded as an archive instead of being cloned.
  return `${date}, commit ${status === 0 ? stdout.trim() : "unknown"}`;
}

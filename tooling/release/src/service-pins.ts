// Finds where the counter service's version is pinned in the deployment files and guides. Operators
// copy these files, so a stale pin would leave new deployments without the latest bug fixes.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

const files = ["deploy/Dockerfile", "deploy/**/*.yaml", "docs/{deploy,service}/*.md"];
/** Matches the version in the Docker build argument, in image tags and in `status` output. */
const pin =
  /(?<=\bVERSION(=|: ")|\bquorate:|\bnewTag: "|^n\d+ .* {2})\d+\.\d+\.\d+(-[\w.]+)?(?!\.?\d)/gm;

/**
 * Returns the updated contents of each file that pins a different version, keyed by relative path.
 */
export function outdatedPins(workspace: string): ReadonlyMap<string, string> {
  const read = (path: string) => readFileSync(join(workspace, path), "utf8");
  const { version } = JSON.parse(read("apps/counter/package.json"));
  const outdated = new Map<string, string>();
  for (const path of globSync(files, { cwd: workspace })) {
    const text = read(path);
    const corrected = text.replaceAll(pin, version);
    if (corrected !== text) outdated.set(path, corrected);
  }
  return outdated;
}

// Finds the version of the service in the files that operators copy, and in their guides. With an
// old version there, a new deployment would lack every later repair.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

const files = ["deploy/Dockerfile", "deploy/**/*.yaml", "docs/deploy/*.md"];
/** The argument of the image's build, and the tags of the image. */
const pin = /(?<=\bVERSION(=|: ")|\bquorate:|\bnewTag: ")\d+\.\d+\.\d+(-[\w.]+)?/g;

/** Returns the corrected text of each file that names another version, by its relative path. */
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

// Reads files directly from the repository, so that the site doesn't need its own copies. All paths
// are relative to the repository root and use forward slashes.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";

export const repositoryRoot = findRoot(process.cwd());

/** Generated directories, which aren't checked in. */
const generated = new Set(["node_modules", "dist", "reports", "coverage"]);

export function readBytes(path: string): Buffer<ArrayBuffer> {
  return readFileSync(join(repositoryRoot, path));
}

export function readText(path: string): string {
  return readBytes(path).toString("utf8");
}

export function exists(path: string): boolean {
  return existsSync(join(repositoryRoot, path));
}

export function isFolder(path: string): boolean {
  return statSync(join(repositoryRoot, path)).isDirectory();
}

/** Lists the files in a directory recursively, skipping hidden and generated ones. */
export function filesIn(folder: string): string[] {
  const entries = readdirSync(join(repositoryRoot, folder), { withFileTypes: true });
  const paths = entries.flatMap((entry) => {
    if (entry.name.startsWith(".") || generated.has(entry.name)) return [];
    const path = folder === "" ? entry.name : `${folder}/${entry.name}`;
    return entry.isDirectory() ? filesIn(path) : [path];
  });
  return paths.toSorted();
}

/**
 * Searches upwards for the repository root. We can't derive it from this file's location, because
 * Astro bundles the file into a different directory.
 */
function findRoot(folder: string): string {
  if (existsSync(join(folder, "pnpm-workspace.yaml"))) return folder;
  if (dirname(folder) !== folder) return findRoot(dirname(folder));
  throw new Error(
    `"${process.cwd()}" isn't inside the Quorate repository. Run the site build from within ` +
      "the repository.",
  );
}

// Builds Quorate packages and copies their tarballs into a project, so that it can be installed
// without access to this clone.
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { cpSync, globSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { run } from "@quorate/repo/run";
import { root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { type Project, writeProject } from "./project.ts";
import { type Selection, withFiles } from "./selection.ts";

/** Where the tarballs are stored, relative to the project directory. */
export const VENDOR = "vendor/quorate";

type Packed = { readonly name: string; readonly filename: string };

/**
 * Replaces the project's vendored tarballs and updates its package.json. Exits the process if the
 * build fails.
 */
export async function vendor(
  folder: string,
  project: Project,
  selection: Selection,
): Promise<void> {
  mkdirSync(join(folder, VENDOR), { recursive: true });
  const filters = [...selection.keys()].map((name) => `--filter=${name}`);
  console.log("Building the packages. This can take up to a minute the first time…");
  const args = ["run", "build", ...filters];
  const exitCode = await run({ program: "turbo", args, output: "onFailure" });
  if (exitCode !== 0) process.exit(exitCode);

  const outdated = new Set(globSync(`${VENDOR}/*quorate-*.tgz`, { cwd: folder }));
  const files = new Map<string, string>();
  for (const { name, filename } of pack(filters)) {
    // Put a content hash in the file name. Different commits can have the same version number, and
    // npm would keep using the old contents if the name didn't change.
    const digest = hash("sha256", readFileSync(filename)).slice(0, 8);
    const file = `${VENDOR}/${basename(filename, ".tgz")}-${digest}.tgz`;
    cpSync(filename, join(folder, file));
    files.set(name, file);
    outdated.delete(file);
  }
  writeProject(folder, withFiles(project, selection, files));
  for (const file of outdated) rmSync(join(folder, file));
}

/** Packs into a temporary directory that's deleted when the process exits. */
function pack(filters: readonly string[]): readonly Packed[] {
  const hook = `--config.pnpmfile=${join(import.meta.dirname, "pnpmfile.mjs")}`;
  const destination = `--pack-destination=${temporaryFolder("pack").path}`;
  const args = [hook, ...filters, "pack", "--json", destination];
  const output = execFileSync("pnpm", args, { cwd: root, encoding: "utf8", maxBuffer: Infinity });
  // pnpm prints an object instead of an array when there's only one package.
  return [JSON.parse(output)].flat();
}

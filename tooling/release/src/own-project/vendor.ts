// Builds and packs our packages into a project, which then installs them without the clone.
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { cpSync, globSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { run } from "@quorate/repo/run";
import { root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { type Project, writeProject } from "./project.ts";
import { type Selection, withFiles } from "./selection.ts";

/** The place of the files in a project. */
export const VENDOR = "vendor/quorate";

type Packed = { readonly name: string; readonly filename: string };

/** Replaces the files in the project, and writes its package.json. Exits if the build fails. */
export async function vendor(
  folder: string,
  project: Project,
  selection: Selection,
): Promise<void> {
  mkdirSync(join(folder, VENDOR), { recursive: true });
  const filters = [...selection.keys()].map((name) => `--filter=${name}`);
  console.log("Building the packages. The first time, this takes up to a minute…");
  const args = ["run", "build", ...filters];
  const exitCode = await run({ program: "turbo", args, output: "onFailure" });
  if (exitCode !== 0) process.exit(exitCode);

  const outdated = new Set(globSync(`${VENDOR}/*quorate-*.tgz`, { cwd: folder }));
  const files = new Map<string, string>();
  for (const { name, filename } of pack(filters)) {
    // Commits share a version. Under the old file name, npm would keep the old content.
    const digest = hash("sha256", readFileSync(filename)).slice(0, 8);
    const file = `${VENDOR}/${basename(filename, ".tgz")}-${digest}.tgz`;
    cpSync(filename, join(folder, file));
    files.set(name, file);
    outdated.delete(file);
  }
  writeProject(folder, withFiles(project, selection, files));
  for (const file of outdated) rmSync(join(folder, file));
}

/** The files exist until this process ends. */
function pack(filters: readonly string[]): readonly Packed[] {
  const hook = `--config.pnpmfile=${join(import.meta.dirname, "pnpmfile.mjs")}`;
  const destination = `--pack-destination=${temporaryFolder("pack").path}`;
  const args = [hook, ...filters, "pack", "--json", destination];
  const output = execFileSync("pnpm", args, { cwd: root, encoding: "utf8", maxBuffer: Infinity });
  // For a single package, pnpm prints no array.
  return [JSON.parse(output)].flat();
}

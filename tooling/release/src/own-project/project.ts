// The folder and the package.json of a user's project.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { type Manifest, root } from "@quorate/repo/workspace";
import { reject } from "create-quorate/workspace";

export type Project = Partial<Manifest>;

/**
 * Returns true for a package that others install beside Quorate. Its `dependencies` and
 * `optionalDependencies` reach its consumers, so they must name nothing of this machine.
 */
export function isAdapter({ peerDependencies = {} }: Project): boolean {
  return "@quorate/contracts" in peerDependencies;
}

/** Returns the absolute path of a folder that the user has named. Rejects one inside the clone. */
export function projectFolder(path: string): string {
  // pnpm runs a script in the root. INIT_CWD is the folder in which the user typed the command.
  const folder = resolve(process.env["INIT_CWD"] ?? ".", path);
  if (`${folder}/`.startsWith(`${root}/`)) {
    reject(
      `${folder} is inside the clone, where a project would be mixed up with the workspace.`,
      "Name a folder outside the clone, such as ../mine.",
    );
  }
  return folder;
}

/** Returns `undefined` if the folder has no package.json. */
export function readProject(folder: string): Project | undefined {
  const path = join(folder, "package.json");
  if (!existsSync(path)) return undefined;
  try {
    return JSON.parse(readFileSync(path, "utf8"));
  } catch (error) {
    return reject(`${path} cannot be read: ${String(error)}.`, "Correct that file.");
  }
}

/** Keeps the indentation of an existing file. */
export function writeProject(folder: string, project: Project): void {
  const path = join(folder, "package.json");
  const before = existsSync(path) ? readFileSync(path, "utf8") : "";
  const indentation = /^[ \t]+/m.exec(before)?.[0] ?? 2;
  writeFileSync(path, `${JSON.stringify(project, undefined, indentation)}\n`);
}

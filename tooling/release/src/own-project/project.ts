// Locates a user's project directory, and reads and writes its package.json.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { type Manifest, root } from "@quorate/repo/workspace";
import { reject } from "create-quorate/workspace";

export type Project = Partial<Manifest>;

/**
 * Returns true if the project is an adapter, meaning a package that other people install alongside
 * Quorate. They'll also get its `dependencies` and `optionalDependencies`, so those must not refer
 * to anything specific to this host.
 */
export function isAdapter({ peerDependencies = {} }: Project): boolean {
  return "@quorate/contracts" in peerDependencies;
}

/** Resolves a directory given by the user to an absolute path. Throws if it's inside this clone. */
export function projectFolder(path: string): string {
  // pnpm runs scripts from the workspace root, so use INIT_CWD to find where the user ran the
  // command.
  const folder = resolve(process.env["INIT_CWD"] ?? ".", path);
  if (`${folder}/`.startsWith(`${root}/`)) {
    reject(
      `"${folder}" is inside the Quorate clone, so the project would be treated as part of its ` +
        "workspace.",
      "Choose a directory outside the clone, such as ../mine.",
    );
  }
  return folder;
}

/** Returns `undefined` if the directory doesn't contain a package.json. */
export function readProject(folder: string): Project | undefined {
  const path = join(folder, "package.json");
  if (!existsSync(path)) return undefined;
  try {
    return JSON.parse(readFileSync(path, "utf8"));
  } catch (error) {
    return reject(`Couldn't read "${path}": ${String(error)}.`, "Fix the file and try again.");
  }
}

/** Writes package.json, preserving the existing file's indentation. */
export function writeProject(folder: string, project: Project): void {
  const path = join(folder, "package.json");
  const before = existsSync(path) ? readFileSync(path, "utf8") : "";
  const indentation = /^[ \t]+/m.exec(before)?.[0] ?? 2;
  writeFileSync(path, `${JSON.stringify(project, undefined, indentation)}\n`);
}
